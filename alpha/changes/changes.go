// Package changes merges the history of all groups into one stream of transactions.
//
// The stored versions are the change log: nothing is written twice. A follower has a position, which is a commit timestamp. For each
// interval after it, every group returns what the commits of the interval changed, and the results are merged by commit timestamp. So
// any Alpha can continue a stream that another one has begun.
package changes

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/sleep"
	"dragg/internal/storedname"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/storage"
)

// Filter selects the changes of a stream. Changes of users, user groups, permissions and internal predicates are never selected.
type Filter struct {
	Namespace  graph.Namespace
	Predicates []string // with their companions, see also storedname.Covers; empty for all
	Types      []string // types of the changed graph nodes; empty for all
}

func (f *Filter) matches(namespace uint64, predicate string) bool {
	of, _ := schema.Accompanied(predicate)
	return !schema.IsAccessControl(predicate) && !schema.IsInternal(predicate) && graph.Namespace(namespace) == f.Namespace &&
		(len(f.Predicates) == 0 || slices.Contains(f.Predicates, predicate) || storedname.Covers(f.Predicates, of))
}

// Source reads the history of all groups.
type Source struct {
	Peers *peers.Peers
	Shard *shard.Shard
	Guard storage.Guard // keeps the store open while the history is read
	// Deprecated: Use Guard.
	StoreMu *sync.RWMutex
	// Gaps refuses a history that lacks the dropped predicates of removed groups. It may be nil.
	Gaps *Gaps
	// MaxBytes limits the changes that one interval holds in memory. Default 32 MiB.
	MaxBytes int
	// Memory is the memory budget of a client, or nil for no budget. A stream that receives none continues with small intervals.
	Memory Memory
}

// Memory reserves memory for the intervals of one stream.
type Memory interface {
	Grow(bytes int64) error
	Release()
}

// Interval selects the transactions of a stream by their commit timestamps.
type Interval struct {
	After graph.Timestamp // exclusive; 0 for the newest commit
	Once  bool            // end the stream instead of waiting for further transactions
	Upto  graph.Timestamp // inclusive end if Once is set; 0 for the newest commit
}

const (
	pollInterval = 20 * time.Millisecond // delay between two checks for new commits
	idleInterval = 10 * time.Second      // time without selected transactions after which the stream reports its position
	// smallInterval is the maximum size of the changes that need no reserved memory. At the end of the history, intervals are rarely larger.
	smallInterval = 256 << 10
)

// Follow calls send for each transaction and schema change of an interval, in the order of the commits. It ends with the
// interval, with ctx or if send fails. Periodically, it calls send with an empty transaction, which only advances the position.
//
// An error of class fault.Aborted means that the history no longer contains the interval.
func (s *Source) Follow(ctx context.Context, interval Interval, f Filter, send func(*pb.Transaction) error) error {
	if err := s.Shard.WaitTimestamp(ctx, interval.Upto); err != nil {
		return err
	}
	endTs, lastSent := cmp.Or(interval.Upto, s.Shard.Watermark()), time.Now()
	sinceTs := cmp.Or(interval.After, endTs)
	maxBytes := s.reserve(false)
	for {
		newestTs := s.Shard.Watermark()
		if interval.Once {
			newestTs = endTs
		}
		if newestTs <= sinceTs {
			if interval.Once {
				return nil
			}
			if err := sleep.For(ctx, pollInterval); err != nil {
				return err
			}
			continue
		}
		startTime := time.Now()
		txns, maxTs, err := s.read(ctx, sinceTs, newestTs, shard.ChangeOptions{MaxBytes: maxBytes})
		if err != nil {
			return err
		}
		if err := s.reserveExcess(txns, maxBytes); err != nil {
			return err
		}
		if txns, err = s.withTypes(ctx, txns, &f, maxTs); err != nil {
			return err
		}
		readTime := time.Since(startTime)
		n := 0
		for _, t := range txns {
			if t := f.apply(t); t != nil {
				n++
				if err := send(t); err != nil {
					return err
				}
			}
		}
		if n > 0 {
			lastSent = time.Now()
		} else if time.Since(lastSent) > idleInterval || maxTs == newestTs && interval.Once {
			if err := send(&pb.Transaction{CommitTs: uint64(maxTs)}); err != nil {
				return err
			}
			lastSent = time.Now()
		}
		sinceTs, maxBytes = maxTs, s.reserve(maxTs < newestTs)
		if maxTs == newestTs && !interval.Once { // limits the load: reading takes at most a fifth of the time
			if err := sleep.For(ctx, max(pollInterval, 4*readTime)); err != nil {
				return err
			}
		}
	}
}

// Enter returns an error if the node is not ready or stops. Otherwise, the store stays open until the caller calls Leave.
func (s *Source) Enter() error {
	if !s.Peers.Ready() || !s.Guard.Or(s.StoreMu).Enter() {
		return peers.ErrNotReady
	}
	return nil
}

// Leave ends a use of the store that Enter has permitted.
func (s *Source) Leave() { s.Guard.Or(s.StoreMu).Leave() }

func (s *Source) maxBytes() int { return cmp.Or(s.MaxBytes, 32<<20) }

// reserve reserves memory for the next interval instead of the last one, and returns its maximum size. Only a stream that is behind needs
// large intervals.
func (s *Source) reserve(isBehind bool) int {
	if s.Memory == nil {
		return s.maxBytes()
	}
	s.Memory.Release()
	if isBehind && s.Memory.Grow(int64(s.maxBytes())) == nil {
		return s.maxBytes()
	}
	return min(smallInterval, s.maxBytes())
}

// reserveExcess reserves the memory by which an interval exceeds its maximum size. This is possible because it contains at least one
// transaction.
func (s *Source) reserveExcess(txns []*pb.Transaction, maxBytes int) error {
	if s.Memory == nil {
		return nil
	}
	excess := -maxBytes
	for _, t := range txns {
		excess += proto.Size(t)
	}
	if excess <= 0 {
		return nil
	}
	return s.Memory.Grow(int64(excess))
}

// read returns the transactions and schema changes above sinceTs, up to maxTs, in order. If the changes exceed o.MaxBytes, it
// returns only the oldest. The result is complete up to the returned timestamp.
func (s *Source) read(
	ctx context.Context, sinceTs, maxTs graph.Timestamp, o shard.ChangeOptions,
) ([]*pb.Transaction, graph.Timestamp, error) {
	if err := s.Enter(); err != nil {
		return nil, 0, err
	}
	defer s.Leave()
	groups := s.Peers.AllGroups()
	if err := s.Shard.State().CheckHistory(sinceTs, groups); err != nil {
		return nil, 0, err
	}
	if err := s.Gaps.check(ctx, sinceTs, s.Shard.State().Members()); err != nil {
		return nil, 0, err
	}
	parts := make([]peers.GroupChanges, len(groups))
	o.MaxBytes /= len(groups)
	eg, groupCtx := errgroup.WithContext(ctx)
	for i, g := range groups {
		eg.Go(func() (err error) {
			parts[i], err = s.Peers.Changes(groupCtx, graph.GroupID(g), sinceTs, maxTs, o)
			return err
		})
	}
	if err := eg.Wait(); err != nil {
		return nil, 0, err
	}
	for _, p := range parts {
		maxTs = min(maxTs, p.Upto)
	}
	if o.Writes { // other sites receive the definitions separately
		return merge(parts, nil, maxTs), maxTs, nil
	}
	definitions, err := s.Peers.SchemaChanges(ctx, sinceTs, maxTs)
	if err != nil {
		return nil, 0, err
	}
	return merge(parts, definitions, maxTs), maxTs, nil
}

// merge combines the changes of all groups and of the schema, up to maxTs, into transactions. They are in the order of the
// commits.
func merge(parts []peers.GroupChanges, definitions []*pb.SchemaChange, maxTs graph.Timestamp) (out []*pb.Transaction) {
	byTs := map[uint64]*pb.Transaction{}
	txnAt := func(ts uint64) *pb.Transaction {
		t := byTs[ts]
		if t == nil {
			t = &pb.Transaction{CommitTs: ts}
			byTs[ts] = t
			out = append(out, t)
		}
		return t
	}
	for _, d := range definitions {
		t := txnAt(d.Ts)
		t.Schema = append(t.Schema, d)
	}
	for _, part := range parts {
		for _, c := range part.Changes {
			if graph.Timestamp(c.CommitTs) <= maxTs {
				t := txnAt(c.CommitTs)
				t.Changes = append(t.Changes, c)
			}
		}
	}
	slices.SortFunc(out, func(a, b *pb.Transaction) int { return int(int64(a.CommitTs) - int64(b.CommitTs)) })
	return out
}

// apply returns the part of a transaction that the filter selects, or nil if there is none.
func (f *Filter) apply(t *pb.Transaction) *pb.Transaction {
	t.Changes = slices.DeleteFunc(t.Changes, func(c *pb.Change) bool { return !f.matches(c.Namespace, c.Predicate) })
	t.Schema = slices.DeleteFunc(t.Schema, func(c *pb.SchemaChange) bool {
		return schema.IsOfSystem(c.Predicate+c.Type) || !f.matches(c.Namespace, c.Predicate) && c.Type == "" ||
			graph.Namespace(c.Namespace) != f.Namespace
	})
	if len(t.Changes)+len(t.Schema) == 0 {
		return nil
	}
	for _, c := range t.Changes { // followers learn that a password has changed, but do not receive its hash
		for _, o := range []*pb.Object{c.Before, c.After} {
			if o.GetType() == types.Password.String() {
				o.Text = ""
			}
		}
	}
	return t
}

// Writes returns the last write of each value and edge by the commits above sinceTs, up to maxTs, as edges with stamps. If there
// are too many, it returns only those of the oldest commits, and the timestamp up to which they are complete.
func (s *Source) Writes(ctx context.Context, sinceTs, maxTs graph.Timestamp) ([]*pb.Edge, graph.Timestamp, error) {
	all, maxTs, err := s.read(ctx, sinceTs, maxTs, shard.ChangeOptions{MaxBytes: s.maxBytes(), Writes: true})
	if err != nil {
		return nil, 0, err
	}
	definitions := s.Shard.State().Schema()
	type element struct {
		predicate graph.Predicate
		subject   uint64
		id        uint64
	}
	newest := map[element]graph.Stamp{}
	var out []*pb.Edge
	for i := len(all) - 1; i >= 0; i-- {
		list := all[i].Changes
		for j := len(list) - 1; j >= 0; j-- { // within a commit, deletions precede the sets that replace them
			c := list[j]
			e, err := wire.DecodeEdge(c.Edge)
			if err != nil {
				return nil, 0, err
			}
			p, ok := definitions.Predicate(e.Predicate)
			if !ok {
				continue // the predicate was dropped
			}
			// A later commit has a smaller stamp only if the two writes had different values under an earlier type.
			id := element{e.Predicate, c.Uid, posting.MergedElement(p, &e)}
			if newest[id].Before(e.Stamp) {
				newest[id] = e.Stamp
				c.Edge.Subject, c.Edge.Namespace, c.Edge.Predicate = c.Uid, c.Namespace, c.Predicate
				out = append(out, c.Edge)
			}
		}
	}
	return out, maxTs, nil
}
