package live

import (
	"compress/gzip"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// database simulates a server and stores the written triples.
type database struct {
	mu      sync.Mutex
	triples map[string]bool              // guarded by mu
	known   map[string]*schema.Predicate // existing predicates; guarded by mu
	alters  []string                     // guarded by mu
	next    uint64                       // next uid; guarded by mu
	commits int                          // guarded by mu
	// reject returns an error for a statement that the server rejects.
	reject func(q *nquad.Quad) error
	// beforeCommit and afterCommit, if not nil, are called before and after each commit. An error becomes the response.
	beforeCommit, afterCommit func(commit int) error
}

func newDatabase() *database {
	return &database{triples: map[string]bool{}, known: map[string]*schema.Predicate{}, next: 1}
}

// Query implements Client.
func (d *database) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if r.Query != "" {
		var entries []string
		for _, p := range d.known {
			entries = append(entries, fmt.Sprintf(`{"predicate":%q,"type":%q,"list":%t}`, p.Name.Name, p.Type, p.List))
		}
		return &api.Response{Json: []byte(`{"schema":[` + strings.Join(entries, ",") + `]}`)}, nil
	}
	d.commits++
	if d.beforeCommit != nil {
		if err := d.beforeCommit(d.commits); err != nil {
			return nil, err
		}
	}
	quads, err := nquad.ReadRDF(r.Mutations[0].SetNquads)
	if err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	for i := range quads {
		if d.reject != nil {
			if err := d.reject(&quads[i]); err != nil {
				return nil, fault.Wrap(fault.Invalid, err)
			}
		}
	}
	for i := range quads {
		q := &quads[i]
		object := q.Object.Name
		if q.HasValue() {
			object = q.Value.Text()
		}
		d.triples[q.Subject.Name+" "+q.Predicate+" "+object] = true
	}
	if d.afterCommit != nil {
		if err := d.afterCommit(d.commits); err != nil {
			return nil, err
		}
	}
	return &api.Response{}, nil
}

// Alter implements Client.
func (d *database) Alter(_ context.Context, op *api.Operation) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if strings.TrimSpace(op.Schema) == "" || strings.Contains(op.Schema, "refused") {
		return fault.New(fault.Invalid, "this schema is refused")
	}
	d.alters = append(d.alters, strings.TrimSpace(op.Schema))
	update, err := schema.Parse(op.Schema)
	for _, p := range update.Predicates {
		d.known[p.Name.Name] = p
	}
	return err
}

// LeaseUIDs implements Client.
func (d *database) LeaseUIDs(_ context.Context, n uint64) (uint64, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	first := d.next
	d.next += n
	return first, nil
}

// graph returns the triples with the names of graph nodes instead of uids. duplicated lists the names that belong to more than one
// graph node.
func (d *database) graph() (triples, duplicated []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	names, nodes := map[string]string{}, map[string]int{}
	for t := range d.triples {
		if f := strings.SplitN(t, " ", 3); f[1] == "name" {
			names[f[0]] = f[2]
			if nodes[f[2]]++; nodes[f[2]] == 2 {
				duplicated = append(duplicated, f[2])
			}
		}
	}
	for t := range d.triples {
		f := strings.SplitN(t, " ", 3)
		for _, i := range []int{0, 2} {
			if name, ok := names[f[i]]; ok {
				f[i] = name
			}
		}
		triples = append(triples, strings.Join(f, " "))
	}
	slices.Sort(triples)
	return triples, duplicated
}

// files writes files to a directory. It compresses them if the name ends in .gz or the text starts with GZ.
func files(t testing.TB, dir string, texts map[string]string) {
	t.Helper()
	for name, text := range texts {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		f, err := os.Create(path)
		if err != nil {
			t.Fatal(err)
		}
		text, packed := strings.CutPrefix(text, "GZ")
		if packed || strings.HasSuffix(name, ".gz") {
			z := gzip.NewWriter(f)
			if _, err := z.Write([]byte(text)); err != nil {
				t.Fatal(err)
			}
			if err := z.Close(); err != nil {
				t.Fatal(err)
			}
		} else if _, err := f.WriteString(text); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
