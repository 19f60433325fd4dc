package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/systest/depgraph"
)

// phantomTxn is one transaction of Phantom.
type phantomTxn struct {
	*transaction
	w       *Phantom
	c       *Client
	table   *table
	record  *depgraph.Txn
	row     int   // the row that it may write
	version int64 // the version of that row, after it was read
}

// queryStep is a read or a search that was not sent yet.
type queryStep struct {
	op    depgraph.Op
	block string
}

// searchAndWrite reads in one or two requests, and then writes.
func (x *phantomTxn) searchAndWrite(ctx context.Context) error {
	steps := append(x.search(), x.read(x.row))
	x.c.RNG.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	for part := range slices.Chunk(steps, 1+x.c.RNG.IntN(2)) {
		if err := x.do(ctx, &api.Request{}, part...); err != nil {
			return err
		}
	}
	x.linger(ctx)
	return x.finish(ctx, &api.Request{Mutations: []*api.Mutation{x.write()}})
}

// writeAndSearch searches in the last request, after its write.
func (x *phantomTxn) writeAndSearch(ctx context.Context) error {
	if err := x.do(ctx, &api.Request{}, x.read(x.row)); err != nil {
		return err
	}
	if err := x.do(ctx, &api.Request{Mutations: []*api.Mutation{x.write()}}); err != nil {
		return err
	}
	if err := x.do(ctx, &api.Request{}, x.search()...); err != nil {
		return err
	}
	x.linger(ctx)
	return x.Commit(ctx)
}

// writeOnly writes under snapshot isolation. It is serializable nevertheless, because it reads only the row that it writes. Serializable
// transactions must notice its write.
func (x *phantomTxn) writeOnly(ctx context.Context) error {
	x.route.level = ""
	if err := x.do(ctx, &api.Request{}, x.read(x.row)); err != nil {
		return err
	}
	return x.finish(ctx, &api.Request{Mutations: []*api.Mutation{x.write()}})
}

// upsert searches and writes in a single request, if the row still has the version that an earlier transaction has read.
func (x *phantomTxn) upsert(ctx context.Context) error {
	earlier := *x
	earlier.transaction, earlier.record = isolation{}.begin(x.c), &depgraph.Txn{}
	if err := earlier.do(ctx, &api.Request{}, x.read(x.row)); err != nil {
		return err
	}
	x.version = earlier.version
	filter := fmt.Sprintf("eq(%s, %d)", x.w.versionPredicate(x.row), x.version)
	if x.version == 0 {
		filter = fmt.Sprintf("not has(%s)", x.w.versionPredicate(x.row))
	}
	x.record.Ops = earlier.record.Ops // the read that the condition implies, if the response is lost
	m := x.write()
	m.Cond = "@if(eq(len(v), 1))"
	req := &api.Request{Mutations: []*api.Mutation{m}}
	req.Query = fmt.Sprintf("v as var(func: uid(%s)) @filter(%s)", x.table.uid(x.row, 0), filter)
	err := x.finish(ctx, req, append(x.search(), x.read(x.row))...)
	if ops := x.record.Ops; len(ops) > 2 { // the response has arrived; its query ran before the write
		x.record.Ops = ops[2:]
		if x.version == earlier.version {
			x.record.Ops = append(x.record.Ops, ops[1])
		}
	}
	return err
}

// searchOnly searches twice and does not write. Its second request may have a mutation whose condition is false.
func (x *phantomTxn) searchOnly(ctx context.Context) error {
	if err := x.do(ctx, &api.Request{}, x.search()...); err != nil {
		return err
	}
	x.linger(ctx)
	if x.c.RNG.IntN(2) == 0 {
		if err := x.do(ctx, &api.Request{}, x.search()...); err != nil {
			return err
		}
		return x.end(ctx)
	}
	uid := x.table.uid(x.row, 0)
	m := mutation(false, `<%s> <%s> "-1" .`, uid, x.w.versionPredicate(x.row))
	m.Cond = neverTrue
	req := &api.Request{Query: fmt.Sprintf("v as var(func: uid(%s))", uid), Mutations: []*api.Mutation{m}}
	return notCommitted(x.finish(ctx, req, x.search()...))
}

// linger keeps one in a hundred transactions open for a random time, so that failovers and moves fall between its requests.
func (x *phantomTxn) linger(ctx context.Context) {
	if x.c.MaxLinger == 0 || x.c.RNG.IntN(100) > 0 {
		return
	}
	select {
	case <-time.After(time.Duration(x.c.RNG.Int64N(int64(x.c.MaxLinger)))):
	case <-ctx.Done():
	}
}

// read returns the step that reads the version of a row.
func (x *phantomTxn) read(row int) queryStep {
	block := fmt.Sprintf("(func: uid(%s)) { v: %s }", x.table.uid(row, 0), x.w.versionPredicate(row))
	return queryStep{depgraph.Op{Does: depgraph.Read, Key: x.table.key(row)}, block}
}

// search returns a random search. If the table has none, it returns the reads of two other rows.
func (x *phantomTxn) search() []queryStep {
	if x.table.search == "" {
		others := x.c.RNG.Perm(tableRows - 1)
		return []queryStep{x.read((x.row + 1 + others[0]) % tableRows), x.read((x.row + 1 + others[1]) % tableRows)}
	}
	low := 1 + x.c.RNG.IntN(maxState)
	return []queryStep{x.table.searchFor(low, low+x.c.RNG.IntN(maxState-low+1))}
}

// state returns the state in which the transaction has read its row.
func (x *phantomTxn) state() int { return int(x.version % (maxState + 1)) }

// otherState returns a random state that the row does not have.
func (x *phantomTxn) otherState() int {
	return (x.state() + 1 + x.c.RNG.IntN(maxState)) % (maxState + 1)
}

// write records a change of the row to a random state, and returns its mutation.
func (x *phantomTxn) write() *api.Mutation { return x.writeState(x.otherState()) }

func (x *phantomTxn) writeState(next int) *api.Mutation {
	version := x.w.versions.Add(1)*(maxState+1) + int64(next)
	x.record.Ops = append(x.record.Ops, depgraph.Op{Does: depgraph.Write, Key: x.table.key(x.row), Value: version, State: next})
	m := mutation(false, "<%s> <%s> \"%d\" .\n%s", x.table.uid(x.row, 0), x.w.versionPredicate(x.row), version,
		strings.Join(x.table.quads(x.row, next), "\n"))
	m.DelNquads = []byte(strings.Join(x.table.deletions(x.c, x.row, x.state(), next), "\n"))
	return m
}

// finish sends the last request, and commits either with it or in a separate call.
func (x *phantomTxn) finish(ctx context.Context, req *api.Request, steps ...queryStep) error {
	req.CommitNow = x.c.RNG.IntN(2) == 0
	if err := x.do(ctx, req, steps...); err != nil || req.CommitNow {
		return err
	}
	return x.Commit(ctx)
}

// do sends a request and records the results of the steps. req.Query may contain a further block.
func (x *phantomTxn) do(ctx context.Context, req *api.Request, steps ...queryStep) error {
	for i, s := range steps {
		req.Query += fmt.Sprintf(" q%d%s", i, s.block)
	}
	if req.Query != "" {
		req.Query = "{ " + req.Query + " }"
	}
	resp, err := x.Do(ctx, req)
	if err == nil && len(steps) > 0 {
		err = x.recordResults(resp.Json, steps)
	}
	if req.CommitNow {
		return err
	}
	return notCommitted(err)
}

func (x *phantomTxn) recordResults(response []byte, steps []queryStep) error {
	var results map[string]json.RawMessage
	if err := json.Unmarshal(response, &results); err != nil {
		return err
	}
	for i, s := range steps {
		var err error
		if result := results[fmt.Sprint("q", i)]; s.op.Does == depgraph.Search {
			s.op.Found, err = x.table.found(result)
		} else {
			var nodes []struct{ V int64 }
			if err = json.Unmarshal(result, &nodes); len(nodes) > 0 {
				s.op.Value = nodes[0].V
			}
		}
		if err != nil {
			return fmt.Errorf("result of %s: %w", s.block, err)
		}
		if s.op.Key == x.table.key(x.row) {
			x.version = s.op.Value
		}
		x.record.Ops = append(x.record.Ops, s.op)
	}
	return nil
}
