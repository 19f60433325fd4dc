package server

import (
	"bytes"
	"context"
	"encoding/json"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/live"
)

const (
	// maxImportBytes is the maximum size of the text of an imported file.
	maxImportBytes = 256 << 20
	// maxImportBudgets is the memory that an import may need, in budgets for requests. The budget is a quarter of the memory limit.
	maxImportBudgets = 4
	// maxImportSkipped is the number of skipped records that a response lists, and maxSkippedBytes the size of the text of each.
	maxImportSkipped = 10_000
	maxSkippedBytes  = 16 << 10
	// maxUserLease is the number of uids that an import leases at a time for a user who is no guardian.
	maxUserLease = 10_000
)

// httpImport serves /import, which loads the file in the body with the permissions of the sender. Each line of the response is a JSON
// object: the plan, the progress, a note, a skipped record, and at the end the summary or the errors.
func (s *Server) httpImport(w http.ResponseWriter, r *http.Request) {
	p := &urlParams{r: r}
	name, isDryRun := path.Base("/"+p.text("name")), p.flag("dryRun")
	body, memory, err := s.readRequest(r)
	defer memory.Release()
	if err == nil {
		err = p.err
	}
	if err != nil {
		refuse(w, err)
		return
	}
	if name == "/" || !fs.ValidPath(name) {
		name = "file"
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(s.cfg.Context, cancel)()
	var mu sync.Mutex
	send := func(kind string, v any) {
		mu.Lock()
		defer mu.Unlock()
		w.Header().Set("Content-Type", "application/x-ndjson")
		if json.NewEncoder(w).Encode(map[string]any{kind: v}) != nil || http.NewResponseController(w).Flush() != nil {
			cancel() // the client has disconnected
		}
	}
	counts := func(s live.Summary) map[string]int64 {
		return map[string]int64{"quads": s.Quads, "records": s.Records, "loaded": s.Loaded, "skipped": s.Skipped}
	}
	skipped, reserved := 0, memory.Bytes()
	hooks := live.Hooks{
		ReserveMemory: func(n int64) error {
			// The budget admits any request that is alone, but a small compressed file can need more than all memory.
			if limit := maxImportBudgets * s.txns.RequestMemory().Limit(); n > limit {
				return fault.New(fault.Invalid, "the file needs more than the %d MiB of --memory-limit: load it with dragg live", limit>>20)
			}
			return memory.GrowTo(reserved + n)
		},
		OnProgress: func(s live.Summary) { send("progress", counts(s)) },
		OnNote:     func(text string) { send("note", text) },
		OnPlan: func(plan *live.Plan) error {
			file := strings.Join(plan.Files, "\n") // an archive or a workbook has several
			send("plan", map[string]any{"file": file, "predicates": plan.New, "notes": plan.Notes, "records": plan.Records})
			return nil
		},
		OnSkip: func(b *live.BadLine) {
			if skipped++; skipped <= maxImportSkipped {
				send("skipped", map[string]string{"text": b.Text[:min(len(b.Text), maxSkippedBytes)], "reason": fault.Truncate(b.Error())})
			}
		},
	}
	summary, err := live.Run(ctx, live.Config{
		Files: upload{bytes.NewReader(body), name, body}, Paths: []string{name}, Hooks: hooks, DryRun: isDryRun, SkipErrors: true,
		Reading:      live.Reading{Table: live.Table{Type: p.text("type"), EdgeColumn: p.text("edgeColumn")}, MaxFileBytes: maxImportBytes},
		RequestBytes: s.cfg.RequestBytes, ProgressInterval: 200 * time.Millisecond,
	}, userLoader{s, identityOf(r), s.checkAdminToken(r.Header.Get("X-Dgraph-AuthToken")) == nil})
	if err != nil {
		refuse(w, err)
		return
	}
	send("summary", counts(summary))
}

// upload is a file system with one file in memory. It is also that file, and its description.
type upload struct {
	*bytes.Reader
	name    string
	content []byte
}

func (u upload) Open(name string) (fs.File, error) {
	if name != u.name {
		return nil, fs.ErrNotExist
	}
	return upload{bytes.NewReader(u.content), u.name, u.content}, nil
}

func (u upload) Stat() (fs.FileInfo, error) { return u, nil }
func (u upload) Name() string               { return u.name }
func (upload) Close() error                 { return nil }
func (upload) Mode() fs.FileMode            { return 0o400 }
func (upload) ModTime() time.Time           { return time.Time{} }
func (upload) IsDir() bool                  { return false }
func (upload) Sys() any                     { return nil }

// userLoader is a live.Client with the permissions of a user.
type userLoader struct {
	server   *Server
	identity access.Identity
	mayAlter bool // whether the sender has the administrative token, if the server has one
}

func (l userLoader) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	return l.server.txns.Execute(ctx, l.identity, r, txn.Options{Isolation: txn.SnapshotIsolation})
}

func (l userLoader) Alter(ctx context.Context, op *api.Operation) error {
	return l.Define(ctx, op.Schema)
}

func (l userLoader) Define(ctx context.Context, text string) error {
	return l.server.define(ctx, l.identity, text, l.mayAlter)
}

func (l userLoader) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	allowed := checked
	if n > maxUserLease {
		allowed = guardians
	}
	if _, err := l.server.require(ctx, l.identity, allowed); err != nil {
		return 0, err
	}
	first, err := l.server.cfg.Zero.LeaseUIDs(ctx, n)
	return uint64(first), err
}

// ReserveUIDs has no effect for a user who is no guardian, and can therefore write only to uids that exist.
func (l userLoader) ReserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	user, err := l.server.require(ctx, l.identity, checked)
	if err != nil || !user.IsGuardian() {
		return err
	}
	return l.server.txns.ReserveUIDs(ctx, namespaceOf(user), used)
}

// define adds definitions for a load, and records that in the audit log.
func (s *Server) define(ctx context.Context, identity access.Identity, text string, mayAlter bool) error {
	action, subject := alteration(&api.Operation{Schema: text})
	return s.audit(identity, action, subject, func() error { return s.txns.Define(ctx, identity, text, mayAlter) })
}
