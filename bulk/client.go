package bulk

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/live"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/posting"
	"dragg/query/task"
	"dragg/schema"
	"dragg/zero"
)

// client implements live.Client and live.QuadWriter.
type client struct {
	node     *alpha.Node
	zero     *zero.Server
	loader   *posting.BulkLoader
	createMu sync.Mutex // held while predicates are created
}

var (
	_ live.Client     = (*client)(nil)
	_ live.QuadWriter = (*client)(nil)
)

// Query implements live.Client.
func (c *client) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	return c.node.Executor().Execute(ctx, access.System(0), r, txn.Options{})
}

// Alter implements live.Client.
func (c *client) Alter(ctx context.Context, op *api.Operation) error {
	return c.node.Executor().Alter(ctx, access.System(0), op)
}

// UploadGraphQL implements live.GraphQLUploader.
func (c *client) UploadGraphQL(ctx context.Context, text string) error {
	return c.node.Server().Loader().UploadGraphQL(ctx, text)
}

// LeaseUIDs implements live.Client.
func (c *client) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	first, err := c.zero.LeaseUIDs(ctx, n)
	return uint64(first), err
}

// ReserveUIDs implements live.UIDReserver.
func (c *client) ReserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	return c.node.Executor().ReserveUIDs(ctx, 0, used)
}

// WriteQuads implements live.QuadWriter.
func (c *client) WriteQuads(ctx context.Context, quads []nquad.Quad) error {
	quads, err := c.commitCRDTs(ctx, quads)
	if err != nil || len(quads) == 0 {
		return err
	}
	for {
		b := mutation.Builder{Schema: c.node.Schema(), Resolver: resolver{}, MaxEdges: 2 * len(quads)} // a further relationship has two edges
		built, err := b.Build(ctx, []mutation.Step{{Set: quads}})
		if err != nil {
			return fault.Wrap(fault.Invalid, err)
		}
		if len(built.NewPredicates) == 0 {
			if err := c.node.Executor().Alterer().PermitValues(ctx, built.Steps); err != nil {
				return err
			}
			return c.add(built.Steps[0])
		}
		if err := c.define(ctx, built.NewPredicates); err != nil {
			return err
		}
	}
}

// commitCRDTs commits the N-Quads of predicates with a CRDT, and returns the others. They need a transaction, because the state that
// sites exchange depends on the earlier writes.
func (c *client) commitCRDTs(ctx context.Context, quads []nquad.Quad) (others []nquad.Quad, err error) {
	now := c.node.Schema()
	if !now.HasCRDTs() {
		return quads, nil
	}
	var text []byte
	for i := range quads {
		if p, ok := now.Predicate(graph.Pred(quads[i].Predicate)); ok && p.CRDT != schema.LastWriterWins {
			text = quads[i].Append(text)
		} else {
			others = append(others, quads[i])
		}
	}
	if len(text) > 0 {
		_, err = c.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: text}}, CommitNow: true})
	}
	return others, err
}

// define creates predicates that the schema lacks.
func (c *client) define(ctx context.Context, all []*schema.Predicate) error {
	c.createMu.Lock()
	defer c.createMu.Unlock()
	var text []byte
	for _, p := range all {
		if _, ok := c.node.Schema().Predicate(p.Name); !ok {
			text = append(p.AppendText(text), '\n')
		}
	}
	if len(text) == 0 {
		return nil
	}
	return c.Alter(ctx, &api.Operation{Schema: string(text)})
}

func (c *client) add(edges []graph.Edge) error {
	byPredicate := map[graph.Predicate][]*graph.Edge{}
	for i := range edges {
		byPredicate[edges[i].Predicate] = append(byPredicate[edges[i].Predicate], &edges[i])
	}
	for name, some := range byPredicate {
		p, inc, err := c.node.TabletCopy(name)
		if err != nil {
			return err
		}
		if err := c.loader.Add(p, inc, some); err != nil {
			return err
		}
	}
	return nil
}

// timestamps returns the first of posting.MaxBulkVersions timestamps that no transaction uses, and that every later reader sees.
func (c *client) timestamps(ctx context.Context, alphas []*alpha.Node) (graph.Timestamp, error) {
	first, _, err := c.zero.Timestamps(ctx, posting.MaxBulkVersions)
	if err != nil {
		return 0, err
	}
	uid, err := c.zero.LeaseUIDs(ctx, 1)
	if err != nil {
		return 0, err
	}
	// Commits advance the timestamp up to which readers see everything. The second commit undoes the first one.
	value := fmt.Appendf(nil, "<%s> <%s> \"bulk\" .", uid, schema.TypePredicate)
	for _, m := range []*api.Mutation{{SetNquads: value}, {DelNquads: value}} {
		if _, err := c.Query(ctx, &api.Request{Mutations: []*api.Mutation{m}, CommitNow: true}); err != nil {
			return 0, err
		}
	}
	for _, a := range alphas { // a query waits until its node has applied both commits
		wait := &api.Request{Query: "schema { type }", ReadOnly: true}
		if _, err := a.Executor().Execute(ctx, access.System(0), wait, txn.Options{}); err != nil {
			return 0, err
		}
	}
	return first, nil
}

// resolver implements mutation.Resolver. All nodes are uids that the load has leased, and there is no data to read.
type resolver struct{}

func (resolver) NewUIDs(context.Context, int) (graph.UID, error) {
	return 0, errors.New("a node has no uid")
}

func (resolver) CheckUID(context.Context, graph.UID) error { return nil }

func (resolver) Read(_ context.Context, batch []task.Task) ([]task.Result, error) {
	return make([]task.Result, len(batch)), nil
}
