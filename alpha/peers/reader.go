package peers

import (
	"cmp"
	"context"
	"slices"

	"go.opentelemetry.io/otel/attribute"

	"dragg/alpha/lookup"
	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
	"dragg/query/task"
)

// Reader runs tasks on all predicates. It runs the tasks on predicates of the local group itself. To each other group that serves
// predicates of a batch, it sends one request. All groups are read concurrently.
type Reader struct {
	peers         *Peers
	maxCommitTs   graph.Timestamp // the highest commit in its snapshots
	readOwnWrites bool            // read the pending changes of the transaction, too
	memory        *lookup.Scratch // memory for the results of the local group
	early         *earlyResults   // results that other groups have read ahead
}

// NewReader returns a reader of all groups. Its snapshots contain the commits up to maxCommitTs and, if readOwnWrites is set,
// the pending changes of the transaction itself. memory holds the results of the local group.
func (p *Peers) NewReader(maxCommitTs graph.Timestamp, readOwnWrites bool, memory *lookup.Scratch) Reader {
	return Reader{peers: p, maxCommitTs: maxCommitTs, readOwnWrites: readOwnWrites, memory: memory}
}

var _ task.Runner = (*Reader)(nil)

// Run implements task.Runner.
func (r *Reader) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	if st := r.peers.shard.State(); st.ServesAll(readTs) && !st.HasParts() {
		results, err := r.peers.shard.Reader(r.maxCommitTs, r.readOwnWrites, r.memory).Run(ctx, readTs, batch)
		if err == nil || !r.peers.shard.State().HasParts() { // otherwise, a predicate may have been split while Run waited
			return results, err
		}
	}
	// The group that serves a tablet is certain only after the replica has applied every commit of the snapshot.
	if err := r.peers.shard.WaitTimestamp(ctx, r.maxCommitTs); err != nil {
		return nil, err
	}
	st := r.peers.shard.State()
	if !st.HasParts() {
		return r.route(ctx, readTs, batch)
	}
	d := divider{
		parts: func(p graph.Predicate) []shard.Part { return st.Parts(p, readTs) }, schema: st.Schema(),
		run: func(ctx context.Context, batch []task.Task) ([]task.Result, error) {
			return r.route(ctx, readTs, batch)
		},
	}
	return d.Run(ctx, batch)
}

// groupBatch contains the tasks of a batch that one group runs.
type groupBatch struct {
	group   graph.GroupID
	indexes []int // in the batch
	early   []earlyResult
}

// route runs each task of a batch on the group that serves its predicate.
func (r *Reader) route(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	state, own := r.peers.shard.State(), r.peers.group
	groupOf := func(t *task.Task) graph.GroupID {
		group, _ := state.Route(t.Predicate, readTs)
		return cmp.Or(group, own)
	}
	isLocal := true
	for i := range batch {
		isLocal = isLocal && groupOf(&batch[i]) == own
	}
	if isLocal {
		return r.peers.shard.Reader(r.maxCommitTs, r.readOwnWrites, r.memory).Run(ctx, readTs, batch)
	}
	results := make([]task.Result, len(batch))
	var parts []groupBatch
	for i := range batch {
		if result := r.early.take(readTs, &batch[i]); result != nil {
			results[i] = *result
			continue
		}
		group := groupOf(&batch[i])
		k := slices.IndexFunc(parts, func(p groupBatch) bool { return p.group == group })
		if k < 0 {
			k, parts = len(parts), append(parts, groupBatch{group: group})
		}
		parts[k].indexes = append(parts[k].indexes, i)
	}
	err := r.peers.fanOut(ctx, len(parts), func(ctx context.Context, k int) error { return r.runPart(ctx, readTs, &parts[k], batch, results) })
	for _, p := range parts {
		r.early = r.early.with(p.early)
	}
	return results, err
}

// runPart runs the tasks of one group, and sets their results.
func (r *Reader) runPart(
	ctx context.Context, readTs graph.Timestamp, part *groupBatch, batch []task.Task, results []task.Result,
) (err error) {
	tasks := batch
	if len(part.indexes) < len(batch) {
		tasks = make([]task.Task, len(part.indexes))
		for i, index := range part.indexes {
			tasks[i] = batch[index]
		}
	}
	ctx, end := telemetry.Span(ctx, "read group", attribute.Int("group", int(part.group)), attribute.Int("tasks", len(tasks)))
	defer func() { end(err) }()
	var found []task.Result
	if part.group == r.peers.group {
		found, err = r.peers.shard.Reader(r.maxCommitTs, r.readOwnWrites, r.memory).Run(ctx, readTs, tasks)
	} else {
		found, part.early, err = r.runOnGroup(ctx, readTs, part.group, tasks)
	}
	for i := range found {
		results[part.indexes[i]] = found[i]
	}
	return err
}

// runOnGroup runs tasks on another group.
func (r *Reader) runOnGroup(
	ctx context.Context, readTs graph.Timestamp, group graph.GroupID, tasks []task.Task,
) ([]task.Result, []earlyResult, error) {
	m := &pb.TaskRequest{
		Group: uint32(group), ReadTs: uint64(readTs), MaxCommitTs: uint64(r.maxCommitTs), ReadOwnWrites: r.readOwnWrites,
		Tasks: wire.EncodeTasks(tasks), Packed: true,
	}
	state := r.peers.shard.State()
	ahead := planAhead(tasks, func(p graph.Predicate) bool {
		g, _ := state.Route(p, readTs)
		return g == group && (!state.HasParts() || state.Parts(p, readTs) == nil)
	})
	encodeAhead(m, ahead)
	reply, err := callGroup(ctx, r.peers, group, false, func(ctx context.Context, c pb.PeerClient) (*pb.TaskReply, error) {
		return c.Run(ctx, m)
	})
	if err != nil {
		return nil, nil, err
	}
	if n := len(reply.Results); n < len(tasks) || n > len(tasks)+len(ahead) {
		return nil, nil, fault.New(fault.Internal, "group %d has returned %d results for %d tasks", group, n, len(tasks))
	}
	results, err := wire.DecodeResults(reply.Results)
	if err != nil {
		return nil, nil, err
	}
	return results[:len(tasks)], resultsAhead(readTs, ahead, results, len(tasks)), nil
}
