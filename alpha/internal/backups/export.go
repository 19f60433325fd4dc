package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/backup"
	"dragg/load/convert"
)

// ExportRequest describes an export.
type ExportRequest struct {
	To         Location // without a text for Service.ExportDir
	JSON       bool
	Namespaces []graph.Namespace
	Sender     access.Identity
	Tenant     graph.Namespace // namespace of a sender who is no operator, otherwise 0
}

// NewExport returns the job that writes an export. It refuses to write plain files of encrypted data to a directory that the sender has not
// chosen, and lets no tenant choose one.
func (s *Service) NewExport(r ExportRequest) (Job, error) {
	switch {
	case r.Tenant != 0 && r.To.Text != "":
		return nil, fault.New(fault.Denied, "destination: guardians of namespace %d can export only to the directory of the server: "+
			"omit the destination", r.Tenant)
	case r.Tenant != 0 && s.IsEncrypted:
		return nil, fault.New(fault.Disabled, "this server encrypts its data, but exports are not encrypted: request the export from a "+
			"guardian of namespace 0")
	case s.IsEncrypted && !filepath.IsAbs(r.To.Text): // even an export to a bucket has files in ExportDir at first
		return nil, fault.New(fault.Disabled, "destination: this server encrypts its data, but exports are not encrypted: "+
			"specify the full path of a directory for plain files")
	case r.Tenant != 0:
		r.To.Text = filepath.Join(s.ExportDir, fmt.Sprintf("namespace-%d", r.Tenant)) // apart from the exports of operators
	case r.To.Text == "":
		r.To.Text = s.ExportDir
	default:
		if err := r.To.check(); err != nil {
			return nil, err
		}
	}
	// The rule of access.User.RequireSecrets, which also applies to operators, who are no users.
	control := s.Shard.State().Access()
	withPasswords := r.Tenant == 0 && (control == nil || control.Enabled)
	e := &Export{
		JSON: r.JSON, Namespaces: r.Namespaces, Destination: r.To.Text, Credentials: r.To.Credentials, Dir: s.ExportDir,
		Node: fmt.Sprintf("%s-%d", s.ID.Cluster, s.ID.Node), Source: s.ExportSource(r.Sender, withPasswords), Logger: s.Logger,
	}
	return e.Run, nil
}

// Export writes one snapshot of the database to files. They have the same names as in an export of Dgraph.
type Export struct {
	// JSON selects JSON for the data; the default is RDF.
	JSON bool
	// Namespaces are the exported namespaces. If there are several, each has its own directory.
	Namespaces []graph.Namespace
	// Destination is a directory, or the location of a bucket.
	Destination string
	Credentials backup.Credentials
	// Dir is a local directory. It holds the files of an export to a bucket until they are uploaded.
	Dir string
	// Node identifies this node among the nodes of all clusters, because they may have the same destination.
	Node   string
	Source Source
	Logger *slog.Logger
}

// Source is the database that is exported.
type Source interface {
	// Query runs a query on all data of a namespace. It reads the snapshot at startTs or, if startTs is 0, a new one, and returns the
	// timestamp of the snapshot. It fails if data of the snapshot was dropped, or if the response has more than maxBytes. If maxBytes is 0,
	// only the limit of the server applies.
	Query(ctx context.Context, ns graph.Namespace, text string, startTs uint64, maxBytes int) (json []byte, ts uint64, err error)
	// GraphQL returns the GraphQL schema of a namespace, or "" if there is none.
	GraphQL(ns graph.Namespace) string
	// Retain makes the cluster keep new snapshots until Release is called.
	Retain(ctx context.Context) error
	// Release must be called after Retain, even if Retain has failed.
	Release(ctx context.Context)
	// CheckSpace returns an error if the node itself needs the space that a file of the given size in dir would use.
	CheckSpace(dir string, bytes int64) error
}

// Run writes the files. Their directory gets its final name when they are complete.
func (e *Export) Run(ctx context.Context) (err error) {
	defer e.Source.Release(ctx)
	if err := e.Source.Retain(ctx); err != nil {
		return err
	}
	toBucket, dir := strings.Contains(e.Destination, "://"), e.Destination
	if toBucket {
		dir = e.Dir
	}
	incomplete := filepath.Join(dir, "incomplete-"+e.Node)
	if err := os.RemoveAll(incomplete); err != nil { // from a process that was killed
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(incomplete)) }()
	ts := uint64(0)
	var files []string
	for _, ns := range e.Namespaces {
		below := ""
		if len(e.Namespaces) > 1 {
			below = fmt.Sprintf("namespace-%d", ns)
		}
		names, err := e.writeNamespace(ctx, ns, filepath.Join(incomplete, below), &ts)
		if err != nil {
			return err
		}
		for _, name := range names {
			files = append(files, filepath.Join(below, name))
		}
	}
	name := fmt.Sprintf("dgraph.r%d.u%s", ts, time.Now().UTC().Format("0102.1504"))
	if toBucket {
		for _, f := range files {
			object := name + "/" + filepath.ToSlash(f)
			if err := backup.Upload(ctx, e.Destination, e.Credentials, object, filepath.Join(incomplete, f)); err != nil {
				return err
			}
		}
	} else if err := os.Rename(incomplete, filepath.Join(dir, name)); err != nil {
		return err
	}
	e.Logger.Info("export complete", "destination", e.Destination, "directory", name, "files", files)
	return nil
}

// writeNamespace writes the files of a namespace to dir, and returns their names. ts is the timestamp of the snapshot; if it is 0, the
// first query sets it.
func (e *Export) writeNamespace(ctx context.Context, ns graph.Namespace, dir string, ts *uint64) ([]string, error) {
	const schema, graphQL = "g01.schema.gz", "g01.gql_schema.gz"
	data := "g01.rdf.gz"
	if e.JSON {
		data = "g01.json.gz"
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	query := func(ctx context.Context, text string, maxBytes int) (json []byte, err error) {
		if err := e.Source.CheckSpace(dir, int64(maxBytes)); err != nil {
			return nil, err
		}
		json, *ts, err = e.Source.Query(ctx, ns, text, *ts, maxBytes)
		return json, err
	}
	// The GraphQL schema is first, so that the queries after it fail if it was dropped together with the data.
	err := convert.WriteFile(filepath.Join(dir, graphQL), func(w io.Writer) error {
		_, err := io.WriteString(w, e.Source.GraphQL(ns))
		return err
	})
	if err == nil {
		_, err = convert.WriteFiles(filepath.Join(dir, data), filepath.Join(dir, schema), func(o *convert.Output) (string, error) {
			text, err := convert.Dgraph(ctx, query, o)
			for name := range o.Omitted {
				e.Logger.Warn("the export leaves out passwords, because its sender may not read them", "namespace", ns, "predicate", name)
			}
			for _, notice := range o.Notices {
				e.Logger.Warn("the export changes the schema, so that it can be loaded", "namespace", ns, "change", notice)
			}
			return text, err
		})
	}
	return []string{data, schema, graphQL}, err
}
