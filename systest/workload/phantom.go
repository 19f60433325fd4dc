package workload

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// Phantom runs transactions that search a table and insert, change or delete one of its rows. Each table has its own kind of search. All
// clients use the same table, and continue with the next one after a few commits.
//
// A row has a version in a separate predicate, which its writer reads and replaces. A search does not read it: the validation of that read
// would hide a search that the database does not validate.
type Phantom struct {
	log
	isolation
	tables   []table
	commits  atomic.Int64 // number of acknowledged writes
	versions atomic.Int64 // number of versions that were created
}

// commitsPerTable is the number of commits after which the clients change the table.
const commitsPerTable = 4

// newPhantom returns a workload whose uids are less than 7 × rowDistance above base.
func newPhantom(l log, i isolation, base uint64) *Phantom {
	p := &Phantom{log: l, isolation: i, tables: tables()}
	for n := range p.tables {
		t := &p.tables[n]
		t.predicate, t.base = i.prefix("phantom_"+t.name), base+uint64(n<<tableRows)
	}
	return p
}

// Name implements Workload.
func (p *Phantom) Name() string { return p.name("phantom") }

// Schema implements Workload.
func (p *Phantom) Schema() []string {
	out := []string{p.versionPredicate(0) + ": int .", p.versionPredicate(1) + ": int ."}
	for _, t := range p.tables {
		if t.schema != "" {
			out = append(out, t.predicate+": "+t.schema+" .")
		}
	}
	return out
}

func (p *Phantom) versionPredicate(row int) string {
	return p.prefix(fmt.Sprint("phantom_version", row%2))
}

// Step implements Workload.
func (p *Phantom) Step(ctx context.Context, c *Client) history.Outcome {
	table := &p.tables[int(p.commits.Load())/commitsPerTable%len(p.tables)]
	kinds := []func(*phantomTxn, context.Context) error{
		(*phantomTxn).searchAndWrite, (*phantomTxn).searchAndWrite, (*phantomTxn).searchAndWrite, (*phantomTxn).writeAndSearch,
		(*phantomTxn).upsert, (*phantomTxn).upsert, (*phantomTxn).writeOnly, (*phantomTxn).searchOnly, (*phantomTxn).searchOnly,
	}
	return p.record(c, func(t *depgraph.Txn) error {
		x := &phantomTxn{transaction: p.begin(c), w: p, c: c, table: table, record: t, row: c.RNG.IntN(tableRows)}
		defer discard(ctx, x.Txn)
		err := kinds[c.RNG.IntN(len(kinds))](x, ctx)
		if err == nil && slices.ContainsFunc(t.Ops, func(op depgraph.Op) bool { return op.Does == depgraph.Write }) {
			p.commits.Add(1)
		}
		return err
	})
}

// Final implements Workload. It reads the versions of all rows, which shows the commits with an unknown outcome.
func (p *Phantom) Final(ctx context.Context, c *Client) (err error) {
	for i := 0; i < len(p.tables) && err == nil; i++ {
		p.record(c, func(t *depgraph.Txn) error {
			x := &phantomTxn{transaction: p.begin(c), w: p, c: c, table: &p.tables[i], record: t}
			steps := x.search()
			for row := range tableRows {
				steps = append(steps, x.read(row))
			}
			err = x.do(ctx, &api.Request{}, steps...)
			return err
		})
	}
	return err
}

// Tables returns the recorded operations by the name of their table. Each is a complete history.
func (p *Phantom) Tables() map[string][]*depgraph.Txn {
	out := map[string][]*depgraph.Txn{}
	for _, t := range p.tables {
		out[t.name] = nil
	}
	for _, t := range p.Txns() {
		if len(t.Ops) > 0 {
			name, _, _ := strings.Cut(t.Ops[0].Key, "/")
			out[name] = append(out[name], t)
		}
	}
	return out
}

// Check implements Workload.
func (p *Phantom) Check() (violations []string, summary string) {
	violations, summary = p.check(p.Txns(), depgraph.CheckRegister)
	byTable := p.Tables()
	for _, t := range p.tables {
		committed, failed := Writers(byTable[t.name])
		summary += fmt.Sprintf(", %s %d of %d", t.name, committed, committed+failed)
		violations = append(violations, p.checkCommits("the table "+t.name, byTable[t.name])...)
	}
	return violations, summary
}
