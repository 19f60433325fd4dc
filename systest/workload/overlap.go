package workload

import (
	"cmp"
	"context"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
)

// Overlap runs a transaction of each of two clients in every table. Both search before either writes, and each write changes the result of
// the other search. So they form a cycle if both commit. The second one may be aborted; every other failure is an error.
func (p *Phantom) Overlap(ctx context.Context, a, b *Client) error {
	for i := range p.tables {
		var pair [2]*phantomTxn
		for n, c := range []*Client{a, b} {
			pair[n] = &phantomTxn{transaction: p.begin(c), w: p, c: c, table: &p.tables[i], record: p.rec.Begin(c.Process), row: n}
		}
		if err := p.overlap(ctx, pair); err != nil {
			return fmt.Errorf("table %s: %w", p.tables[i].name, err)
		}
	}
	return nil
}

func (p *Phantom) overlap(ctx context.Context, pair [2]*phantomTxn) error {
	var next [2]int
	for n, x := range pair {
		if err := x.do(ctx, &api.Request{}, x.read(x.row)); err != nil {
			return err
		}
		if next[n] = x.otherState(); x.table.form&hasAll != 0 && x.state() != 0 {
			next[n] = 0 // a change would stay in the result
		}
	}
	for n, x := range pair {
		other := pair[1-n]
		state := cmp.Or(other.state(), next[1-n]) // the other row leaves the result, or enters it
		if x.c.RNG.IntN(2) == 0 {
			state = cmp.Or(next[1-n], state)
		}
		step := x.table.searchFor(state, state)
		if x.table.search == "" {
			step = x.read(other.row)
		}
		if err := x.do(ctx, &api.Request{}, step); err != nil {
			return err
		}
	}
	for n, x := range pair {
		err := x.finish(ctx, &api.Request{Mutations: []*api.Mutation{x.writeState(next[n])}})
		p.rec.End(x.record, x.c.Errors.classify(err))
		if code, _ := codeOf(err); err != nil && (n == 0 || code != codes.Aborted && code != codes.FailedPrecondition) {
			return err
		}
	}
	return nil
}
