package adminapi

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"

	"dragg/alpha/access"
	"dragg/alpha/internal/backups"
	"dragg/alpha/jobs"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/graphql/reply"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/raftgroup/raftlog"
)

// Operations executes the operations that concern this node or the whole cluster.
type Operations struct {
	ID         raftlog.Identity
	Zero       cluster.Zero
	Zeros      admin.Operator
	Shard      *shard.Shard
	Txns       *txn.Executor
	Access     *access.Control
	Authorizer *admin.Authorizer
	Auditor    admin.Auditor
	Backups    *backups.Service
	Jobs       *jobs.Queue
	Pool       *rpc.Pool // nil for a node without connections to others
	ShutDown   func()    // stops the process; nil if requests cannot stop it
	// HasAdminToken reports that the node has an administrative token. The caller checks that a request has it.
	HasAdminToken bool
}

// operation is one execution of an operation.
type operation struct {
	*Operations
	operationArgs
	request  *http.Request
	identity access.Identity
	event    audit.Event
	tenant   graph.Namespace // namespace of a guardian who may use the operation only for this namespace; 0 if there is no such restriction
}

// operationArgs are the arguments of all operations.
type operationArgs struct {
	Enable *bool
	Input  operationInput
}

// operationInput has the fields of all inputs. A json.Number can also be sent as text.
type operationInput struct {
	ID           string
	Format       string
	Namespace    json.Number
	Destination  string
	Location     string
	AccessKey    string
	SecretKey    string
	SessionToken string
	Anonymous    bool
	ForceFull    bool
	BackupID     string
	BackupNum    int

	EncryptionKeyFile string
	VaultAddr         string
	RestoreInput      *operationInput
	FromNamespace     json.Number

	NodeID  json.Number
	GroupID json.Number
	Tablet  string
}

// operationRule describes an operation.
type operationRule struct {
	role   admin.Role               // the role that the API for operators requires for the same
	access func(*access.User) error // the check of the user of an access token
	change string                   // name in the audit log; "" for an operation that changes nothing
	run    func(o *operation, ctx context.Context) (any, error)
}

func operationRules() map[string]operationRule {
	guardians, superadmins := (*access.User).RequireGuardian, (*access.User).RequireSuperadmin
	return map[string]operationRule{
		"export":        {admin.Exporter, guardians, "export data", (*operation).export},
		"backup":        {admin.Exporter, superadmins, "start a backup", (*operation).backup},
		"listBackups":   {admin.Exporter, superadmins, "", (*operation).listBackups},
		"task":          {admin.Viewer, guardians, "", (*operation).task},
		"shutdown":      {admin.Manager, superadmins, "shut down the node", (*operation).shutDown},
		"draining":      {admin.Worker, superadmins, "set draining mode", (*operation).setDrainingMode},
		"removeNode":    {admin.Manager, superadmins, "remove node", (*operation).removeNode},
		"moveTablet":    {admin.Worker, superadmins, "move tablet", (*operation).moveTablet},
		"restore":       {admin.Manager, superadmins, "restore a backup", (*operation).restore},
		"restoreTenant": {admin.Manager, superadmins, "restore a namespace", (*operation).restoreTenant},
		"config": {admin.Manager, superadmins, "", unavailable(
			"the configuration of a running node is fixed: restart the node with other flags, such as --memory-limit")},
	}
}

// unavailable returns the function of an operation that requests cannot start.
func unavailable(reason string) func(*operation, context.Context) (any, error) {
	return func(*operation, context.Context) (any, error) { return nil, fault.New(fault.Disabled, "%s", reason) }
}

// For returns the function that executes the operations of a request, whose sender is identity.
func (s *Operations) For(r *http.Request, identity access.Identity) Operate {
	return func(ctx context.Context, name string, args map[string]any) (value any, err error) {
		o, rule := &operation{Operations: s, request: r, identity: identity}, operationRules()[name]
		text, err := json.Marshal(args)
		if err == nil {
			err = json.Unmarshal(text, &o.operationArgs)
		}
		if err != nil {
			return nil, fault.Wrap(fault.Invalid, err)
		}
		run := func() ([]any, error) {
			if err := o.authorize(ctx, rule); err != nil {
				return nil, err
			}
			value, err = rule.run(o, ctx)
			return nil, err
		}
		if o.event = s.Access.Event(o.identity); o.event.User == "" {
			o.event = s.Authorizer.Event(r, "", "")
		}
		if rule.change == "" {
			_, err = run()
			return value, err
		}
		o.event.What, o.event.On = rule.change, o.subject()
		err = s.Auditor.Do(o.event, run)
		return value, err
	}
}

// subject returns the subject of a change for the audit log.
func (o *operation) subject() string {
	switch in := o.Input; {
	case in.Tablet != "":
		return in.Tablet
	case in.NodeID != "":
		return "node " + in.NodeID.String()
	case o.Enable != nil:
		return fmt.Sprint(*o.Enable)
	default:
		return in.Destination
	}
}

// authorize returns an error unless the sender has the role of the rule. With access control, the access token of a user who passes
// the check of the rule also suffices. Without access control, the administrative token of this node suffices.
func (o *operation) authorize(ctx context.Context, rule operationRule) error {
	post := o.request.WithContext(ctx)
	post.Method = http.MethodPost // the check permits every GET
	if err := http.NewCrossOriginProtection().Check(post); err != nil {
		return fault.New(fault.Denied, "web pages of other origins must not administer the cluster: %w", err)
	}
	if IsLink(o.request) && rule.role != admin.Viewer {
		return fault.New(fault.Denied, "send the operation with the method POST: browsers do not always name the origin of other requests")
	}
	isEnabled := o.Shard.State().Access().GetEnabled()
	switch {
	case isEnabled && o.request.Header.Get("X-Dgraph-AccessToken") != "":
		user, err := o.Txns.Authenticate(ctx, o.identity)
		if err != nil {
			return err
		}
		if user != nil {
			o.tenant = user.Namespace
		}
		return rule.access(user)
	case !isEnabled && o.HasAdminToken:
		return o.Txns.CheckToken(ctx, o.identity)
	}
	return o.Authorizer.Authorize(o.request, rule.role)
}

// successPayload returns the value of an operation with a message.
func successPayload(format string, args ...any) reply.Map {
	return reply.Map{"response": reply.Map{"code": "Success", "message": fmt.Sprintf(format, args...)}}
}

// shutDown stops the process after the response.
func (o *operation) shutDown(context.Context) (any, error) {
	if o.ShutDown == nil {
		return nil, fault.New(fault.Disabled, "requests cannot stop this process, because it is not only a server: stop the program itself")
	}
	context.AfterFunc(o.request.Context(), o.ShutDown) // the context ends with the response
	return successPayload("Server is shutting down"), nil
}

// setDrainingMode makes this node refuse the requests of clients, or accept them again. It moves no leaderships or tablets.
func (o *operation) setDrainingMode(context.Context) (any, error) {
	if o.Enable == nil {
		return nil, fault.New(fault.Invalid, "enable: must be true or false")
	}
	o.Txns.Draining.Store(*o.Enable)
	return successPayload("draining mode has been set to %t", *o.Enable), nil
}

func (o *operation) removeNode(ctx context.Context) (any, error) {
	id, err := o.Input.NodeID.Int64()
	if err != nil || id <= 0 {
		return nil, fault.New(fault.Invalid, "nodeId: %q is not the id of a node", o.Input.NodeID)
	}
	group, err := o.group()
	if err != nil {
		return nil, err
	}
	if _, err := o.Zero.RemoveMember(ctx, &pb.RemoveNodeRequest{Id: uint64(id), Group: group}); err != nil {
		return nil, err
	}
	return successPayload("Removed node with group: %d, idx: %d", group, id), nil
}

// moveTablet responds when the move has ended.
func (o *operation) moveTablet(ctx context.Context) (any, error) {
	to, err := o.group()
	if err != nil {
		return nil, err
	}
	p := graph.Predicate{Name: o.Input.Tablet}
	if text := o.Input.Namespace; text != "" {
		n, err := text.Int64()
		if err != nil || n < 0 {
			return nil, fault.New(fault.Invalid, "namespace: %q is not the number of a namespace", text)
		}
		p.Namespace = graph.Namespace(n)
	}
	from, err := admin.MoveTablet(ctx, o.Zeros, p, to)
	if err != nil {
		return nil, err
	}
	return successPayload("Predicate: [%s] moved from group: [%d] to [%d]", p.Name, from, to), nil
}

func (o *operation) group() (uint32, error) {
	n, err := o.Input.GroupID.Int64()
	if err != nil || n < 0 || n > 1<<32-1 {
		return 0, fault.New(fault.Invalid, "groupId: %q is not the number of a group", o.Input.GroupID)
	}
	return uint32(n), nil
}

// IsLink reports whether a browser can send the request because of a link, which must not change anything.
func IsLink(r *http.Request) bool { return r.Method == http.MethodGet || r.Method == http.MethodHead }
