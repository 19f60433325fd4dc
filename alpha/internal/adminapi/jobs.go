package adminapi

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"dragg/alpha/internal/backups"
	"dragg/alpha/jobs"
	"dragg/graph"
	"dragg/graphql/reply"
	"dragg/internal/fault"
	"dragg/load/backup"
	"dragg/protos/pb"
)

// location returns a location with the credentials of the input.
func (i *operationInput) location(field, text string) backups.Location {
	return backups.Location{Field: field, Text: text, Credentials: backup.Credentials{
		AccessKey: i.AccessKey, SecretKey: i.SecretKey, SessionToken: i.SessionToken, Anonymous: i.Anonymous,
	}}
}

// queue queues a job unless err is set, and returns the value of the operation.
func (o *operation) queue(kind jobs.Kind, job backups.Job, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	id, err := o.Jobs.Add(kind, o.tenant, job)
	if err != nil {
		return nil, err
	}
	if kind == jobs.KindRestore {
		return reply.Map{"code": "Success", "message": fmt.Sprintf("restore started with task ID %s", id)}, nil
	}
	value := successPayload("%s queued with ID %s", kind, id)
	value["taskId"] = id.String()
	return value, nil
}

func (o *operation) backup(context.Context) (any, error) {
	job, err := o.Backups.NewBackup(o.Input.location("destination", o.Input.Destination), o.Input.ForceFull, o.event)
	return o.queue(jobs.KindBackup, job, err)
}

func (o *operation) restore(ctx context.Context) (any, error) {
	return o.startRestore(ctx, &o.Input, nil)
}

// restoreTenant restores the data of one namespace into namespace 0.
func (o *operation) restoreTenant(ctx context.Context) (any, error) {
	ns, err := strconv.ParseUint(o.Input.FromNamespace.String(), 0, 64)
	if err != nil {
		return nil, fault.New(fault.Invalid, "fromNamespace: %q is not the id of a namespace", o.Input.FromNamespace)
	}
	return o.startRestore(ctx, o.Input.RestoreInput, &backup.Selection{Namespace: graph.Namespace(ns)})
}

// listBackups returns the backups of a destination. They have no groups, because each contains the whole cluster.
func (o *operation) listBackups(ctx context.Context) (any, error) {
	store, err := o.Input.location("location", o.Input.Location).Open()
	if err != nil {
		return nil, err
	}
	all, err := backup.List(ctx, store)
	if err != nil {
		return nil, err
	}
	list := make([]any, len(all))
	for i, b := range all {
		kind := "incremental"
		if b.IsFull() {
			kind = "full"
		}
		list[i] = reply.Map{
			"backupId": b.Series, "backupNum": b.Number, "encrypted": b.IsEncrypted, "path": b.Path, "since": uint64(b.Upto), "type": kind,
		}
	}
	return list, nil
}

// startRestore starts to restore a backup, or only a part of it.
func (o *operation) startRestore(ctx context.Context, in *operationInput, only *backup.Selection) (any, error) {
	if in.VaultAddr != "" {
		return nil, fault.New(fault.Invalid, "vaultAddr: Dragg reads keys only from files: specify encryptionKeyFile")
	}
	job, err := o.Backups.NewRestore(ctx, backups.RestoreRequest{
		From: in.location("location", in.Location), Series: in.BackupID, Number: in.BackupNum, Only: only, KeyFile: in.EncryptionKeyFile,
	})
	return o.queue(jobs.KindRestore, job, err)
}

func (o *operation) export(context.Context) (any, error) {
	format := strings.ToLower(o.Input.Format)
	if format != "" && format != "rdf" && format != "json" {
		return nil, fault.New(fault.Invalid, "format: must be rdf or json, not %q", o.Input.Format)
	}
	namespaces, err := o.namespaces()
	if err != nil {
		return nil, err
	}
	job, err := o.Backups.NewExport(backups.ExportRequest{
		To: o.Input.location("destination", o.Input.Destination), JSON: format == "json", Namespaces: namespaces, Sender: o.identity,
		Tenant: o.tenant,
	})
	return o.queue(jobs.KindExport, job, err)
}

// namespaces returns the namespaces that the input selects. A negative number selects all. The default is the namespace of the tenant, or 0
// for operators.
func (o *operation) namespaces() ([]graph.Namespace, error) {
	n, err := int64(o.tenant), error(nil)
	if text := o.Input.Namespace; text != "" {
		if n, err = text.Int64(); err != nil {
			return nil, fault.New(fault.Invalid, "namespace: %q is not a number", text)
		}
	}
	if o.tenant != 0 && n != int64(o.tenant) {
		return nil, fault.New(fault.Denied, "namespace: guardians of namespace %d can export only this namespace", o.tenant)
	}
	existing := []graph.Namespace{0}
	for _, a := range o.Shard.State().Access().GetNamespaces() {
		if a.Id != 0 {
			existing = append(existing, graph.Namespace(a.Id))
		}
	}
	if n < 0 {
		return existing, nil
	}
	for _, ns := range existing {
		if int64(ns) == n {
			return []graph.Namespace{ns}, nil
		}
	}
	return nil, fault.New(fault.NotFound, "namespace: there is no namespace %d", n)
}

// task returns the status of an export, a backup or a restore. A tenant sees only its own exports.
func (o *operation) task(ctx context.Context) (any, error) {
	id, err := jobs.ParseID(o.Input.ID)
	if err != nil {
		return nil, err
	}
	j, err := o.findJob(ctx, id)
	if err != nil {
		return nil, err
	}
	isHidden := o.tenant != 0 && j.Owner != uint64(o.tenant)
	if j.Kind == "" || isHidden { // without a kind, the node has restarted
		return reply.Map{"kind": "Unknown", "status": "Unknown"}, nil
	}
	return reply.Map{
		"kind": j.Kind, "status": j.Status, "lastUpdated": time.UnixMilli(j.UpdatedMs).UTC().Format(time.RFC3339Nano),
	}, nil
}

// findTimeout limits the wait for another node.
const findTimeout = time.Second

// findJob requests the status of a job from the node that runs it.
func (o *operation) findJob(ctx context.Context, id jobs.ID) (*pb.JobReply, error) {
	r := &pb.JobRequest{Id: uint64(id)}
	if id.Node() == o.ID.Node {
		return jobs.NewService(o.Jobs).Find(ctx, r)
	}
	for _, m := range o.Shard.State().Members() {
		if m.Id != id.Node() || m.Group == 0 || o.Pool == nil {
			continue
		}
		ctx, cancel := context.WithTimeout(ctx, findTimeout)
		defer cancel()
		conn, err := o.Pool.Conn(m.Address)
		if err != nil {
			return nil, err
		}
		j, err := pb.NewJobsClient(conn).Find(ctx, r)
		return j, fault.FromGRPC(err)
	}
	return nil, fault.New(fault.NotFound, "id: the Alpha of this task, node %d, is not in the cluster", id.Node())
}
