package live

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
)

// flakyServer is a server that fails every other request.
type flakyServer struct {
	sync.Mutex // guards all fields; the reader and the workers call concurrently
	calls      int
	leases     int
	quads      int
	alters     int
}

func (m *flakyServer) away() error {
	if m.calls++; m.calls%2 == 0 {
		return fault.New(fault.Unavailable, "connection refused")
	}
	return nil
}

func (m *flakyServer) Query(_ context.Context, r *api.Request) (*api.Response, error) {
	m.Lock()
	defer m.Unlock()
	if err := m.away(); err != nil {
		return nil, err
	}
	if r.ReadOnly {
		return &api.Response{Json: []byte(`{"schema":[]}`)}, nil
	}
	m.quads++
	return &api.Response{}, nil
}

func (m *flakyServer) Alter(context.Context, *api.Operation) error {
	m.Lock()
	defer m.Unlock()
	if err := m.away(); err != nil {
		return err
	}
	m.alters++
	return nil
}

func (m *flakyServer) LeaseUIDs(_ context.Context, n uint64) (uint64, error) {
	m.Lock()
	defer m.Unlock()
	if err := m.away(); err != nil {
		return 0, err
	}
	m.leases++
	return uint64(m.leases) * n, nil
}

// A load continues after temporary failures of any request.
func TestServerGoesAway(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		t.Helper()
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	rdf := write("x.rdf", "_:a <p> \"1\" .\n_:b <p> \"2\" .\n_:c <p> \"3\" .\n")
	object := write("y.json", `{"q": 1}`)
	text := write("x.schema", "p: string .")
	for first := range 2 {
		m := &flakyServer{calls: first}
		s, err := Run(t.Context(), Config{Paths: []string{rdf, object}, Schema: text, Batch: 1, Concurrency: 1}, m)
		if err != nil || s.Quads != 4 || m.quads != 4 || m.leases != 1 || m.alters != 2 || s.Nodes != 4 {
			t.Errorf("%+v, %d quads, %d leases, %d alters: %v", s, m.quads, m.leases, m.alters, err)
		}
	}
}

// If the server never responds, the load fails after a timeout with the last error.
func TestNoServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		_, err := Run(t.Context(), Config{Paths: []string{t.TempDir()}}, &unavailableClient{})
		if fault.ClassOf(err) != fault.Unavailable || time.Since(start) < startTimeout {
			t.Errorf("after %s: %v", time.Since(start), err)
		}
	})
}

// unavailableClient is a Client that never gets a response.
type unavailableClient struct{ flakyServer }

func (*unavailableClient) Query(context.Context, *api.Request) (*api.Response, error) {
	return nil, fault.New(fault.Unavailable, "connection refused")
}

// slow commits each batch after one second, except for one that it rejects permanently.
type slow struct {
	flakyServer
	committed atomic.Int64
}

func (s *slow) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	if r.ReadOnly {
		return &api.Response{Json: []byte(`{"schema":[]}`)}, nil
	}
	if strings.Contains(string(r.Mutations[0].SetNquads), "never") {
		return nil, fault.New(fault.Denied, "never")
	}
	s.committed.Add(1)
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(time.Second):
		return &api.Response{}, nil
	}
}

// The summary of a failed load includes all committed statements. One worker fails while the others wait for responses.
func TestFailedLoadCountsWhatIsCommitted(t *testing.T) {
	dir := t.TempDir()
	text := strings.Repeat("_:a <p> \"1\" .\n_:b <p> \"2\" .\n_:c <p> \"3\" .\n_:d <p> \"4\" .\n", 3) + "_:e <p> \"never\" .\n"
	files(t, dir, map[string]string{"x.rdf": text})
	synctest.Test(t, func(t *testing.T) {
		server := &slow{}
		s, err := Run(t.Context(), Config{Paths: []string{dir}, Batch: 1, Concurrency: 64}, server)
		if fault.ClassOf(err) != fault.Denied || s.Quads != server.committed.Load() || s.Quads == 0 {
			t.Errorf("%d N-Quads are reported and %d committed: %v", s.Quads, server.committed.Load(), err)
		}
	})
}

// limitedServer refuses requests above its limit, with the same class of error as an overloaded server.
type limitedServer struct {
	flakyServer
	maxBytes int
	largest  atomic.Int64
	stored   atomic.Int64 // number of statements
}

func (s *limitedServer) Query(_ context.Context, r *api.Request) (*api.Response, error) {
	if r.ReadOnly {
		return &api.Response{Json: []byte(`{"schema":[]}`)}, nil
	}
	text := r.Mutations[0].SetNquads
	s.largest.Store(max(s.largest.Load(), int64(len(text))))
	if len(text) > s.maxBytes {
		return nil, fault.New(fault.Exhausted, "received message larger than max")
	}
	s.stored.Add(int64(bytes.Count(text, []byte("\n"))))
	return &api.Response{}, nil
}

// A batch of large values is divided into requests that the server accepts. A value that is too large for any request is reported.
func TestLargeValues(t *testing.T) {
	dir := t.TempDir()
	text := strings.Repeat("_:a <p> \""+strings.Repeat("x", 100_000)+"\" .\n", 200) + "_:a <p> \"" + strings.Repeat("y", 5<<20) + "\" .\n"
	files(t, dir, map[string]string{"x.rdf": text})
	for limit, stored := range map[int]int64{64 << 20: 201, 4 << 20: 200} {
		synctest.Test(t, func(t *testing.T) {
			s := &limitedServer{maxBytes: limit}
			_, err := Run(t.Context(), Config{Paths: []string{dir}, Concurrency: 1}, s)
			var bad *BadLine
			if isRefused := errors.As(err, &bad) && bad.Line == 201; isRefused != (stored == 200) || !isRefused && err != nil {
				t.Errorf("limit %d: %v", limit, err)
			}
			if s.stored.Load() != stored || s.largest.Load() > maxBatchBytes {
				t.Errorf("limit %d: %d statements are stored, the largest request had %d bytes", limit, s.stored.Load(), s.largest.Load())
			}
		})
	}
}

// A statement above the known limit of the server is refused without a request.
func TestKnownLimit(t *testing.T) {
	dir, s := t.TempDir(), &limitedServer{maxBytes: 1000}
	files(t, dir, map[string]string{"x.json": `{"p":"` + strings.Repeat("x", 1000) + `"}`})
	_, err := Run(t.Context(), Config{Paths: []string{dir}, RequestBytes: s.maxBytes}, s)
	if _, isRefused := errors.AsType[*BadLine](err); !isRefused || s.largest.Load() > 0 {
		t.Errorf("%v after a request of %d bytes", err, s.largest.Load())
	}
}
