package adaptertest

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"

	"dragg/adapter"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Open returns a new connection to the database under test, as a new process would have it. described is the result of Mapping.Described.
// If the result has a method Close, with or without a context, it is called after its use.
type Open func(name string, described []adapter.Table) (adapter.Database, error)

// Pair is a graph, a database, and an adapter between them that runs in the test's process.
type Pair struct {
	// Mapping is used by the next call of Start.
	Mapping *adapter.Mapping
	Client  adapter.Client

	t     testing.TB
	graph grpc.ClientConnInterface
	open  Open
	stop  func() // nil if the adapter does not run
}

// NewPair returns a pair with the proposed mapping of all tables. graph is a connection to an Alpha, such as that of package
// systest/embedded or of dragg up.
func NewPair(t testing.TB, graph grpc.ClientConnInterface, name string, open Open) *Pair {
	t.Helper()
	p := &Pair{Client: client{api.NewDgraphClient(graph)}, t: t, graph: graph, open: open, Mapping: &adapter.Mapping{Name: name}}
	t.Cleanup(p.Stop)
	p.Propose()
	return p
}

// Propose replaces the mapping by the proposed one of the present tables.
func (p *Pair) Propose() {
	p.t.Helper()
	p.Mapping = &adapter.Mapping{Name: p.Mapping.Name}
	c, done := p.Config()
	defer done()
	tables, err := c.Database.Tables(p.t.Context())
	if err != nil {
		p.t.Fatal(err)
	}
	p.Mapping, _ = adapter.Propose(p.Mapping.Name, "test", tables)
}

// Config returns a configuration with a new connection to the database, and the function that closes it.
func (p *Pair) Config() (c adapter.Config, done func()) {
	p.t.Helper()
	db, err := p.open(p.Mapping.Name, p.Mapping.Described())
	if err != nil {
		p.t.Fatal(err)
	}
	cfg := adapter.Config{
		Client: p.Client, Changes: pb.NewChangeStreamClient(p.graph), Database: db, Mapping: p.Mapping,
		Logger: slog.New(slog.NewTextHandler(p.t.Output(), nil)),
	}
	return cfg, func() {
		switch db := db.(type) {
		case interface{ Close(context.Context) error }:
			_ = db.Close(context.WithoutCancel(p.t.Context())) // the server may have been killed
		case io.Closer:
			_ = db.Close()
		}
	}
}

// Start starts the adapter, and waits until its first copy is complete.
func (p *Pair) Start() {
	p.t.Helper()
	c, done := p.Config()
	ctx, cancel := context.WithCancel(p.t.Context())
	ended := make(chan struct{})
	var failure error
	go func() {
		defer close(ended)
		if err := adapter.Run(ctx, c); ctx.Err() == nil {
			failure = fmt.Errorf("the adapter has ended: %w", err)
		}
	}()
	p.stop = func() {
		cancel()
		<-ended
		if done(); failure != nil {
			p.t.Error(failure)
		}
	}
	await.Until(p.t, "the first copy", func() bool {
		select {
		case <-ended:
			p.t.FailNow() // the cleanup reports the error
		default:
		}
		s := p.Status()
		return s.Position != "" && !s.IsStopped
	})
}

// Stop interrupts the adapter wherever it is, as Ctrl-C would.
func (p *Pair) Stop() {
	if p.stop != nil {
		p.stop()
		p.stop = nil
	}
}

// Status returns the status of the adapter.
func (p *Pair) Status() adapter.Status {
	p.t.Helper()
	all, err := adapter.Statuses(p.t.Context(), p.Client)
	if err != nil {
		p.t.Fatal(err)
	}
	if i := slices.IndexFunc(all, func(s adapter.Status) bool { return s.Name == p.Mapping.Name }); i >= 0 {
		return all[i]
	}
	return adapter.Status{}
}

// Mutate commits a transaction in the graph. query defines the variables of the N-Quads in set and del, as in `a as var(func: eq(t.id,
// 1))`.
func (p *Pair) Mutate(query, set, del string) {
	p.t.Helper()
	if err := p.mutate(query, set, del); err != nil {
		p.t.Fatalf("%v\n%s\n%s\n%s", err, query, set, del)
	}
}

func (p *Pair) mutate(query, set, del string) error {
	r := &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(set), DelNquads: []byte(del)}}, CommitNow: true}
	if query != "" {
		r.Query = "{ " + query + " }"
	}
	for {
		if _, err := p.Client.Query(p.t.Context(), r); fault.ClassOf(err) != fault.Aborted {
			return err
		}
	}
}

// Await waits until a query of the graph returns the JSON want.
func (p *Pair) Await(query, want string) {
	p.t.Helper()
	await.Until(p.t, query, func() error {
		r, err := p.Client.Query(p.t.Context(), &api.Request{Query: query, ReadOnly: true})
		if err == nil && string(r.Json) != want {
			err = fmt.Errorf("got  %.2000s\nwant %.2000s", r.Json, want)
		}
		return err
	})
}

// AwaitSetAside waits until exactly the given rows are set aside, each as "table key by", and returns them.
func (p *Pair) AwaitSetAside(want ...string) (found []adapter.Refusal) {
	p.t.Helper()
	await.Until(p.t, "the rows that are set aside", func() error {
		found = p.Status().SetAside
		var got []string
		for _, r := range found {
			got = append(got, r.Table+" "+r.Key+" "+r.By)
		}
		if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
			return fmt.Errorf("got %+v, want %q", found, want)
		}
		return nil
	})
	return found
}

// Verify runs adapter.Verify, and returns the differences, each as "table key: description".
func (p *Pair) Verify(repair bool) (differences []string) {
	p.t.Helper()
	c, done := p.Config()
	defer done()
	v, err := adapter.Verify(p.t.Context(), c, repair, func(d adapter.Difference) {
		differences = append(differences, fmt.Sprintf("%s %s: %s", d.Table, d.Key, d))
	})
	if err != nil || repair && v.Remaining > v.Keyless {
		p.t.Fatalf("%v: %+v\n%q\n%+v", err, v, differences, p.Status())
	}
	slices.Sort(differences)
	return differences
}

// AwaitEqual waits until Verify finds no difference.
func (p *Pair) AwaitEqual() {
	p.t.Helper()
	await.Until(p.t, "equal rows", func() error {
		if differences := p.Verify(false); len(differences) > 0 {
			return fmt.Errorf("%.2000q", differences)
		}
		return nil
	})
}

// client implements adapter.Client and adapter.ClusterClient.
type client struct{ api api.DgraphClient }

func (c client) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	resp, err := c.api.Query(ctx, r)
	return resp, fault.FromGRPC(err)
}

func (c client) Alter(ctx context.Context, op *api.Operation) error {
	_, err := c.api.Alter(ctx, op)
	return fault.FromGRPC(err)
}

func (c client) ClusterID(ctx context.Context) (string, error) {
	var header metadata.MD
	_, err := c.api.CheckVersion(ctx, &api.Check{}, grpc.Header(&header))
	return strings.Join(header.Get("cluster"), ""), fault.FromGRPC(err)
}

func (c client) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	r, err := c.api.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: n, LeaseType: api.LeaseType_UID})
	return r.GetStart(), fault.FromGRPC(err)
}
