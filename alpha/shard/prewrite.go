package shard

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
)

const (
	// maxPrewriteKeys is the maximum number of conflict keys in one log entry of a prewrite. Further entries contain the
	// remaining keys.
	maxPrewriteKeys = 1 << 19
	// maxListChangeBytes limits the changes of one posting list in a prewrite. They must fit in one log entry, and a message
	// between nodes must hold several entries.
	maxListChangeBytes = 48 << 20
)

// WriteSet describes the changes of a transaction in this group. Zero needs it for the decision.
type WriteSet struct {
	Epochs      []uint64 // epochs of the tablets, as known to the writer
	Keys        []uint64 // conflict keys
	KnownGroups []uint32 // all groups that the transaction is known to write to; empty if only this one
	// Marks names the written data, for the validation of other transactions' reads.
	Marks mark.Set
	// Shares is the sum of the shares of all requests of the transaction.
	Shares Shares
	// Lost contains the writes that lost against a concurrent write of another site.
	Lost []posting.LostWrite
	// Decision is set if PrewriteRequest.CommitAsync has requested the decision.
	Decision *Decision

	changes *posting.Pending // only in the result of Apply, which leaves the work of Marks to the leader; see withMarks
}

// Decision is Zero's reply to a commit request, or the error of the request.
type Decision struct {
	Reply *pb.CommitReply
	Err   error
}

// CommitAsync requests the decision on a transaction with write set w, and does not wait for it. It calls callback once, later.
// It returns false if it made no request.
type CommitAsync func(w WriteSet, callback func(*pb.CommitReply, error)) bool

// requestDecision requests the decision on a transaction, given the result of its last prewrite. It is a continuation for Proposer.
func (c CommitAsync) requestDecision(st *State, result any, complete func(result any)) bool {
	w, ok := result.(WriteSet)
	w = st.withMarks(w)
	return ok && c(w, func(reply *pb.CommitReply, err error) {
		w.Decision = &Decision{Reply: reply, Err: err}
		complete(w)
	})
}

// PrewriteRequest holds edges that a transaction writes.
type PrewriteRequest struct {
	StartTs graph.Timestamp
	// MaxCommitTs is the highest commit that the snapshot at StartTs may contain. Only changes that depend on stored data wait
	// until this replica has applied it.
	MaxCommitTs graph.Timestamp
	Steps       [][]graph.Edge // applied in this order
	// TabletTs is the timestamp of the newest tablet change that the writer knows. This replica first waits until it has
	// applied that change.
	TabletTs graph.Timestamp
	// SchemaTs is the timestamp up to which the writer knew the schema and the data when it searched for duplicates. If it is 0, the
	// edges need no such search.
	SchemaTs graph.Timestamp
	// Keys contains conflict keys in addition to those of the edges.
	Keys []uint64
	// Groups lists all groups that the request writes to, if there are several. Each group stores the list, because a client
	// that misses the response does not know it.
	Groups []uint32
	// Share is the share of this group in the request; see Shares.
	Share uint64
	// Final marks the transaction's last prewrite in this group. The commit request follows.
	Final bool
	// Claim delays other writes of the same data until this transaction has committed, but not longer than maxClaim.
	Claim bool
	// SeenTs is set for a merge of another site's changes. That site has seen the commits of this site up to SeenTs.
	SeenTs graph.Timestamp
	// CommitAsync requests the decision as soon as all changes are pending, which avoids a switch to another goroutine. Set it
	// only for a transaction that ends with this request and writes to no other group. If it is nil, the caller requests the
	// decision.
	CommitAsync CommitAsync
}

// Prewrite derives the changes of the edges, on top of the transaction's earlier changes, and replicates them. They stay
// pending until the decision. This group must serve every predicate of the edges. Prewrite returns the write set of the
// request. If Final is set, it returns the write set of the whole transaction in this group. If CommitAsync is set, it also
// returns the decision.
//
// An error of class fault.Aborted means that the schema has changed or the transaction has ended. After any error the caller
// must abort the transaction, because a part of the changes may be pending.
func (s *Writer) Prewrite(ctx context.Context, w PrewriteRequest) (WriteSet, error) {
	startTs := w.StartTs
	if err := s.WaitTimestamp(ctx, w.TabletTs); err != nil {
		return WriteSet{}, err
	}
	if err := s.waitFences(ctx, w.Steps); err != nil {
		return WriteSet{}, err
	}
	s.pending.locks.lock(startTs)
	defer s.pending.locks.unlock(startTs)
	if err := s.horizon.enter(startTs); err != nil {
		return WriteSet{}, err
	}
	defer s.horizon.leave(startTs)
	if err := s.pending.admit(&w, 0); err != nil {
		return WriteSet{}, err
	}
	if err := s.CheckFreeSpace(0); err != nil {
		return WriteSet{}, err
	}
	changes, writeSet, err := s.derive(&w, func() error { return s.WaitTimestamp(ctx, w.MaxCommitTs) })
	if err != nil {
		return WriteSet{}, err
	}
	keys := writeSet.Keys
	if w.Claim {
		s.claims.set(startTs, keys)
	} else if err := s.claims.wait(ctx, keys); err != nil {
		return WriteSet{}, err
	}
	bytes := int64(changes.Bytes() + keyBytes(keys))
	if err := s.pending.admit(&w, int(bytes)); err != nil {
		return WriteSet{}, err
	}
	defer s.pending.proposingBytes.Add(-bytes)
	s.pending.proposingBytes.Add(bytes)
	if err := s.CheckFreeSpace(0); err != nil {
		return WriteSet{}, err
	}
	parts := changes.Split(s.cfg.Sizes.EntryBytes)
	if w.Final && len(parts) == 0 {
		s.pending.addShare(startTs, w.Share, 0)
		all, _, err := s.CloseTxn(ctx, startTs, 0)
		all.Lost = writeSet.Lost
		return all, err
	}
	for len(parts) < (len(keys)+maxPrewriteKeys-1)/maxPrewriteKeys {
		parts = append(parts, nil) // an entry without changes, for the remaining conflict keys
	}
	if len(parts) > 1 && len(w.Groups) == 0 {
		w.Groups = []uint32{uint32(s.cfg.Group)} // shows a later leader that the request may be incomplete
	}
	for i, part := range parts {
		mine := keys[:min(len(keys), maxPrewriteKeys)]
		keys = keys[len(mine):]
		p := &pb.Prewrite{StartTs: uint64(startTs), Pending: part.AppendBinary(nil), Epochs: writeSet.Epochs, Keys: mine, Groups: w.Groups}
		if len(p.Pending) > maxListChangeBytes {
			return WriteSet{}, fault.New(fault.Invalid, "the values of one node and predicate have %d bytes in this mutation, the limit is %d",
				len(p.Pending), maxListChangeBytes)
		}
		var requestCommit CommitAsync
		if i == len(parts)-1 {
			p.Final, requestCommit = w.Final, w.CommitAsync
		}
		all, err := s.proposePrewrite(ctx, &pb.GroupEntry{Prewrite: p, Format: w.format()}, requestCommit)
		if err != nil {
			return WriteSet{}, err
		}
		if w.Final {
			all.Lost = writeSet.Lost
			writeSet = all
		}
	}
	if !w.Final {
		writeSet.changes = changes
	}
	writeSet = s.State().withMarks(writeSet)
	if writeSet.Decision == nil { // otherwise the transaction has ended
		end := time.Now()
		if w.isMerge() {
			end = end.Add(mergePause)
		}
		s.pending.useUntil(startTs, end)
		s.pending.addShare(startTs, w.Share, len(parts))
		writeSet.Shares = s.pending.sharesOf(startTs)
	}
	return writeSet, nil
}

// mergePause is the time for which a merge may write to other groups before it counts as idle in this one.
const mergePause = time.Minute

// isMerge reports whether the prewrite belongs to a merge of another site's changes.
func (w *PrewriteRequest) isMerge() bool { return w.SeenTs != 0 || w.format() == fsm.SiteFormat }

// format returns the log format that the prewrite needs. 0 is the oldest format.
func (w *PrewriteRequest) format() uint32 {
	for _, edges := range w.Steps {
		if slices.ContainsFunc(edges, func(e graph.Edge) bool { return e.Stamp != (graph.Stamp{}) }) {
			return fsm.SiteFormat
		}
	}
	return 0
}

// waitFences waits until no predicate of the edges is fenced. A fence lasts a few seconds at most.
func (s *Shard) waitFences(ctx context.Context, steps [][]graph.Edge) error {
	for _, edges := range steps {
		var last graph.Predicate
		for i := range edges {
			p := edges[i].Predicate
			if p == last {
				continue
			}
			last = p
			if t := s.State().tablets[p]; t == nil || !t.isFenced() {
				continue
			}
			err := s.waitUntil(ctx, func() bool {
				t := s.State().tablets[p]
				return t == nil || !t.isFenced()
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// derive derives the changes of all steps. Each step sees the changes of the steps before it. It calls ready before it reads
// stored data.
func (s *Shard) derive(r *PrewriteRequest, ready func() error) (*posting.Pending, WriteSet, error) {
	startTs := r.StartTs
	if err := s.gate.enter(); err != nil {
		return nil, WriteSet{}, err
	}
	defer s.gate.leave()
	s.clients.begun.Add(1)
	defer s.clients.ended.Add(1)
	ownChanges, state, err := s.readerState(startTs)
	if err != nil {
		return nil, WriteSet{}, err
	}
	if err := state.checkSchemaTs(r); err != nil {
		return nil, WriteSet{}, err
	}
	changes, writeSet := (*posting.Pending)(nil), WriteSet{Keys: slices.Clone(r.Keys)}
	for _, edges := range r.Steps {
		view := s.store.View(startTs, ownChanges)
		view.DeferReads(ready)
		step, err := s.deriveStep(state, view, edges, r.SeenTs, &writeSet)
		view.Close()
		if err != nil {
			return nil, WriteSet{}, err
		}
		if ownChanges, err = ownChanges.Merge(step); err != nil {
			return nil, WriteSet{}, err
		}
		if changes, err = changes.Merge(step); err != nil {
			return nil, WriteSet{}, err
		}
	}
	if state.site != nil && r.format() != fsm.SiteFormat {
		if err := checkMergeable(ownChanges, maxListChangeBytes-maxListChangeBytes/8); err != nil {
			return nil, WriteSet{}, err
		}
	}
	slices.Sort(writeSet.Keys)
	writeSet.Keys = slices.Compact(writeSet.Keys)
	return changes, writeSet, nil
}

// checkMergeable returns an error if a transaction changes one posting list by more than maxBytes. Other sites merge all its mutations in
// one prewrite, which adds stamps and must not exceed maxListChangeBytes.
func checkMergeable(txn *posting.Pending, maxBytes int) error {
	if txn.Bytes() <= maxBytes {
		return nil
	}
	for _, rec := range txn.All() {
		if len(rec) > maxBytes {
			return fault.New(fault.Invalid, "the values of one node and predicate have %d bytes in this transaction, and other sites can "+
				"receive %d: write them in several transactions", len(rec), maxBytes)
		}
	}
	return nil
}

// deriveStep derives the changes of one step, and adds its epochs and conflict keys to writeSet.
func (s *Shard) deriveStep(
	state *State, view *posting.View, edges []graph.Edge, seenTs graph.Timestamp, writeSet *WriteSet,
) (*posting.Pending, error) {
	parts, err := state.byTablet(edges, view.ReadTs())
	if err != nil {
		return nil, err
	}
	d := posting.NewDeriver(view, len(edges))
	d.Site = graph.SiteID(state.site.GetId())
	d.SeenTs = graph.MaxTimestamp // until this site has joined, it has no commits of its own
	if joinedTs := graph.Timestamp(state.site.GetJoinedTs()); joinedTs != 0 {
		d.SeenTs = max(seenTs, joinedTs) // up to joinedTs, it only has commits that all sites had before
	}
	writeSet.Epochs = slices.Grow(writeSet.Epochs, len(parts))
	for _, part := range parts {
		if err := checkVectorLengths(view, part.t, part.edges); err != nil {
			return nil, err
		}
		d.Base, d.DefinedTs = graph.Timestamp(part.t.source.Tablet.Base), graph.Timestamp(part.t.source.Ts)
		err := d.Add(part.t.def, part.t.incarnation(), part.edges)
		if errors.Is(err, posting.ErrDiscarded) {
			return nil, fault.New(fault.Invalid, "%w: the site that has sent the changes was away for longer than the history is kept. "+
				"Remove it with dragg site remove --lost, and add it again with an empty directory and a new id", err)
		}
		if err != nil {
			return nil, fault.Wrap(fault.Invalid, err)
		}
		if e := part.t.source.Tablet.Epoch; !slices.Contains(writeSet.Epochs, e) {
			writeSet.Epochs = append(writeSet.Epochs, e)
		}
	}
	derived := d.Derived()
	writeSet.Keys = slices.Grow(writeSet.Keys, len(derived.Conflicts))
	for _, k := range derived.Conflicts {
		writeSet.Keys = append(writeSet.Keys, uint64(k))
	}
	for _, l := range derived.Lost {
		l.Edge.Predicate.Name = schema.PredicateOf(l.Edge.Predicate.Name) // resolvers and users know no parts
		writeSet.Lost = append(writeSet.Lost, l)
	}
	return derived.Pending, nil
}

// proposePrewrite replicates a prewrite and returns the transaction's write set in this group. If requestCommit is not nil, it requests
// the decision.
func (s *Writer) proposePrewrite(ctx context.Context, e *pb.GroupEntry, requestCommit CommitAsync) (WriteSet, error) {
	var continuation func(result any, complete func(result any)) bool
	if requestCommit != nil {
		continuation = func(result any, complete func(any)) bool {
			return requestCommit.requestDecision(s.State(), result, complete)
		}
	}
	res, err := s.proposeWithContinuation(ctx, e, continuation)
	if err != nil {
		return WriteSet{}, err
	}
	return res.(WriteSet), nil
}

// CheckFreeSpace returns an error of class fault.Exhausted if the disk lacks space for bytes, in addition to the accepted
// changes that are not stored yet.
func (s *Shard) CheckFreeSpace(bytes int64) error {
	_, pendingBytes := s.pending.size()
	if err := s.cfg.CheckFreeSpace(bytes + int64(pendingBytes) + s.pending.proposingBytes.Load()); err != nil {
		return fault.New(fault.Exhausted, "the disk of this server is full, free space before writing again: %w", err)
	}
	return nil
}

// part holds the edges of one tablet.
type part struct {
	t     *tablet
	edges []graph.Edge
}

// linearSearchParts is the number of tablets up to which byTablet searches them linearly.
const linearSearchParts = 16

// byTablet groups edges by tablet, ordered by incarnation. The edges of a tablet keep their order. It returns an error if a
// transaction that started at ts must not write to one of the tablets.
func (st *State) byTablet(edges []graph.Edge, ts graph.Timestamp) ([]part, error) {
	parts := make([]part, 0, min(len(edges), linearSearchParts))
	var indexOf map[*tablet]int // used above linearSearchParts
	find := func(t *tablet) int {
		if indexOf != nil {
			if i, ok := indexOf[t]; ok {
				return i
			}
			return -1
		}
		return slices.IndexFunc(parts, func(x part) bool { return x.t == t })
	}
	for len(edges) > 0 {
		name, n := edges[0].Predicate, 1
		for n < len(edges) && edges[n].Predicate == name {
			n++
		}
		t, ok := st.tablets[name]
		isElsewhere := func(e graph.Edge) bool { return st.partOf(name, e.Subject) != name }
		if !ok || t.isFenced() || ts < t.servedSince() || st.HasParts() && slices.ContainsFunc(edges[:n], isElsewhere) {
			return nil, fault.New(fault.Aborted, "predicate %s has moved to another group. Please retry", name)
		}
		if i := find(t); i >= 0 {
			parts[i].edges = append(parts[i].edges, edges[:n]...)
		} else {
			parts = append(parts, part{t, edges[:n:n]})
			switch {
			case indexOf != nil:
				indexOf[t] = len(parts) - 1
			case len(parts) > linearSearchParts:
				indexOf = map[*tablet]int{}
				for i := range parts {
					indexOf[parts[i].t] = i
				}
			}
		}
		edges = edges[n:]
	}
	slices.SortFunc(parts, func(a, b part) int { return cmp.Compare(a.t.incarnation(), b.t.incarnation()) })
	return parts, nil
}
