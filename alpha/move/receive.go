package move

import (
	"context"
	"log/slog"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"golang.org/x/sync/errgroup"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/posting"
	"dragg/protos/pb"
)

// Destination is the replica that receives the tablet. shard.Shard implements it.
type Destination interface {
	Incoming() []shard.IncomingTablet
	Watermark() graph.Timestamp
	WaitTimestamp(ctx context.Context, ts graph.Timestamp) error
	WaitSeq(ctx context.Context, seq uint64) error
	ProposeChunk(ctx context.Context, chunk *pb.TabletChunk) error
	Digest(ctx context.Context, part shard.CopyRange) (posting.Digest, error)
}

// Source is the group that a tablet moves from. Any of its replicas may respond. For a join, it is the destination itself.
type Source interface {
	// Copy calls visit for the chunks of the range part in order. The last chunk has an empty field Next.
	Copy(ctx context.Context, from graph.GroupID, part shard.CopyRange, visit func(*pb.CopyChunk) error) error
	Digest(ctx context.Context, from graph.GroupID, part shard.CopyRange) (posting.Digest, error)
}

// Zero executes the steps of a move. cluster.Zero implements it.
type Zero interface {
	Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error)
}

// Config has the participants of a move.
type Config struct {
	Group       graph.GroupID // the destination group
	Destination Destination
	Source      Source
	Zero        Zero
	// OldestSnapshot returns the oldest timestamp at which the group can be read. At the cutover, Zero retires the earlier copies of the
	// tablet that no reader at or above it needs.
	OldestSnapshot func() graph.Timestamp
	// Throttle blocks until the given number of bytes may be received.
	Throttle func(ctx context.Context, bytes int) error
	Now      func() time.Time
	// IsConcurrent lets both groups compute their digests at the same time. Otherwise, Receive starts no goroutines.
	IsConcurrent bool
	// OnProgress receives the progress of the move.
	OnProgress func(Progress)
	Logger     *slog.Logger
}

// Progress is the progress of a move, for operators.
type Progress struct {
	Move    uint64
	Step    string // "copy", "catch up", "cutover"
	Bytes   int64  // bytes received in this attempt
	Changes uint64 // number of changes that both groups have according to their digests
	// Fenced is the time for which this attempt blocked writes, as measured by this leader; 0 while the fence exists.
	Fenced time.Duration
}

const (
	// The fence begins after a round of copying that took less than maxFinalRound. The round during the fence, while writers wait, takes
	// about as long.
	maxFinalRound = 250 * time.Millisecond
	// maxRounds limits the rounds of copying before the fence, in case that the tablet is written faster than it is copied.
	maxRounds = 20
)

// ErrMoveEnded reports that the move was completed or canceled.
var ErrMoveEnded = fault.New(fault.Aborted, "the move has ended")

// receiver receives one tablet.
type receiver struct {
	Config
	incoming   shard.IncomingTablet
	progress   Progress
	comparedTs graph.Timestamp
	source     posting.Digest // digest of everything up to comparedTs at the source
	target     posting.Digest // digest of everything up to comparedTs at the destination
}

// Receive continues the move of one tablet to this group from its current state. After an error of class fault.Aborted the move
// has ended or will end soon; after any other error the caller may retry.
func Receive(ctx context.Context, cfg Config, incoming shard.IncomingTablet) (err error) {
	ctx, end := telemetry.RootSpan(ctx, "receive tablet", attribute.String("predicate", incoming.Predicate.String()))
	defer func() { end(err) }()
	start := cfg.Now()
	m := &receiver{Config: cfg, incoming: incoming, progress: Progress{Move: incoming.Move.Id}}
	lg := cfg.Logger.With("predicate", incoming.Predicate.String(), "move", incoming.Move.Id, "from", incoming.From)
	lg.Info("receiving a tablet", "attempt", incoming.Move.FenceAttempts)
	if incoming.Move.Fence == 0 {
		if err := m.catchUp(ctx); err != nil {
			return m.abortIfHopeless(ctx, err)
		}
	}
	m.report("cutover")
	fenced, err := m.Zero.Move(ctx, m.step(pb.MoveKind_MOVE_FENCE))
	if err != nil {
		return err
	}
	fencedAt := m.Now()
	defer func() { m.progress.Fenced = m.Now().Sub(fencedAt); m.report(m.progress.Step) }()
	if err := m.copyUpTo(ctx, graph.Timestamp(fenced.Tablet.Move.GetFence())); err != nil {
		return m.abortIfHopeless(ctx, err)
	}
	last := m.step(pb.MoveKind_MOVE_CUTOVER)
	last.Source, last.Destination, last.Epoch = EncodeDigest(m.source), EncodeDigest(m.target), fenced.Tablet.Epoch
	last.OldestSnapshot = uint64(m.OldestSnapshot())
	done, err := m.Zero.Move(ctx, last)
	if err != nil {
		return err
	}
	if done.Tablet.Incarnation != incoming.Move.Id {
		lg.Error("the tablet was not moved: its copy differs from the source", "source", m.source, "target", m.target)
	} else {
		lg.Info("received a tablet", "changes", m.target.Changes, "bytes", m.progress.Bytes,
			"duration", m.Now().Sub(start).Round(time.Millisecond), "fenced", m.Now().Sub(fencedAt).Round(time.Millisecond))
	}
	return m.Destination.WaitSeq(ctx, done.Seqs[uint32(m.Group)])
}

// abortIfHopeless aborts the move if a group does not have the tablet as of the move's base; see shard.Copy. A later move has a newer base.
func (m *receiver) abortIfHopeless(ctx context.Context, err error) error {
	if fault.ClassOf(err) != fault.Conflict {
		return err
	}
	abort := m.step(pb.MoveKind_MOVE_ABORT)
	abort.Outcome, abort.Reason = pb.MoveOutcome_ENDED_BASE_TOO_OLD, err.Error()
	if _, err := m.Zero.Move(ctx, abort); err != nil {
		return err
	}
	return ErrMoveEnded
}

func (m *receiver) step(kind pb.MoveKind) *pb.MoveStep {
	return &pb.MoveStep{
		Namespace: uint64(m.incoming.Predicate.Namespace), Predicate: m.incoming.Predicate.Name, Id: m.incoming.Move.Id, Kind: kind,
	}
}

func (m *receiver) report(step string) {
	m.progress.Step, m.progress.Changes = step, m.target.Changes
	m.OnProgress(m.progress)
}

// catchUp copies changes in rounds until a round is short enough for a fence.
func (m *receiver) catchUp(ctx context.Context) error {
	m.report("copy")
	for range maxRounds {
		start := m.Now()
		if err := m.copyUpTo(ctx, max(m.Destination.Watermark(), graph.Timestamp(m.incoming.Move.Base))); err != nil {
			return err
		}
		if m.Now().Sub(start) < maxFinalRound {
			return nil
		}
		m.report("catch up")
	}
	m.Logger.Warn("a tablet is written as fast as it is copied; fencing it anyway", "predicate", m.incoming.Predicate.String())
	return nil
}

// copies returns the copies that the move creates: one, or two if it splits the tablet.
func (m *receiver) copies() []uint64 {
	id := m.incoming.Move.Id
	if m.incoming.Move.SplitAt != 0 {
		return []uint64{id, id + 1}
	}
	return []uint64{id}
}

// copyUpTo copies the changes that were committed up to a timestamp, and compares the copies with the source.
func (m *receiver) copyUpTo(ctx context.Context, maxTs graph.Timestamp) error {
	if err := m.Destination.WaitTimestamp(ctx, maxTs); err != nil {
		return err
	}
	for _, id := range m.copies() {
		for {
			complete, err := m.copyRound(ctx, id, maxTs)
			if err != nil {
				return err
			}
			if complete {
				break
			}
		}
	}
	return m.compare(ctx, maxTs)
}

// copyRound copies the changes up to a timestamp, or the rest of an earlier round that was interrupted. complete reports that all
// changes up to maxTs are in the copy.
func (m *receiver) copyRound(ctx context.Context, id uint64, maxTs graph.Timestamp) (complete bool, err error) {
	incoming, err := m.status(id)
	if err != nil || incoming.CompleteTs >= maxTs {
		return true, err
	}
	part := shard.CopyRange{
		Predicate: incoming.Predicate, Copy: id, Since: incoming.CompleteTs, Upto: maxTs, From: incoming.Next,
		IsJoinSource: m.incoming.Move.JoinAt != 0,
	}
	if incoming.RoundTs != 0 {
		part.Upto = incoming.RoundTs
	}
	from := part.From
	err = m.Source.Copy(ctx, incoming.From, part, func(chunk *pb.CopyChunk) error {
		if err := m.Throttle(ctx, len(chunk.Changes)); err != nil {
			return err
		}
		err := m.Destination.ProposeChunk(ctx, &pb.TabletChunk{
			Namespace: uint64(part.Predicate.Namespace), Predicate: part.Predicate.Name, Move: part.Copy, Since: uint64(part.Since),
			Upto: uint64(part.Upto), Changes: chunk.Changes, Count: chunk.Count, From: from, Next: chunk.Next,
		})
		from = chunk.Next
		m.progress.Bytes += int64(len(chunk.Changes))
		m.report(m.progress.Step)
		return err
	})
	return part.Upto == maxTs, err
}

// status returns the current state of a copy, or ErrMoveEnded.
func (m *receiver) status(id uint64) (shard.IncomingTablet, error) {
	for _, incoming := range m.Destination.Incoming() {
		if incoming.Copy == id {
			return incoming, nil
		}
	}
	return shard.IncomingTablet{}, ErrMoveEnded
}

// compare extends the digests of both groups by the changes since the last comparison, up to maxTs.
func (m *receiver) compare(ctx context.Context, maxTs graph.Timestamp) error {
	if maxTs <= m.comparedTs {
		return nil
	}
	for _, id := range m.copies() {
		incoming, err := m.status(id)
		if err != nil {
			return err
		}
		part := shard.CopyRange{Predicate: incoming.Predicate, Copy: id, Since: m.comparedTs, Upto: maxTs}
		localDigest, remoteDigest, err := m.digests(ctx, part)
		if err != nil {
			return err
		}
		m.source.AddDigest(remoteDigest)
		m.target.AddDigest(localDigest)
	}
	m.comparedTs = maxTs
	return nil
}

// digests returns the digests of a part of a copy in both groups.
func (m *receiver) digests(ctx context.Context, part shard.CopyRange) (local, remote posting.Digest, err error) {
	ofSource := part
	ofSource.IsJoinSource = m.incoming.Move.JoinAt != 0
	if !m.IsConcurrent {
		if local, err = m.Destination.Digest(ctx, part); err == nil {
			remote, err = m.Source.Digest(ctx, m.incoming.From, ofSource)
		}
		return local, remote, err
	}
	both, ctx := errgroup.WithContext(ctx)
	both.Go(func() (err error) {
		local, err = m.Destination.Digest(ctx, part)
		return err
	})
	both.Go(func() (err error) {
		remote, err = m.Source.Digest(ctx, m.incoming.From, ofSource)
		return err
	})
	err = both.Wait()
	return local, remote, err
}

// EncodeDigest encodes a digest as a message.
func EncodeDigest(d posting.Digest) *pb.Digest {
	return &pb.Digest{Changes: d.Changes, High: d.High, Low: d.Low}
}

// DecodeDigest is the inverse of EncodeDigest.
func DecodeDigest(d *pb.Digest) posting.Digest {
	return posting.Digest{Changes: d.GetChanges(), High: d.GetHigh(), Low: d.GetLow()}
}
