package backup

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/protos/pb"
)

// stageWriter writes the pieces of one attempt of a restore, and skips those that an earlier attempt has written.
//
// It divides the pieces into stages. The target records the stage that is being written, and its newest commit before that. A stage has
// either data or one piece of definitions, so writing it again has the same result. The number of a stage consists of its section, which
// is a file or the indexes of a backup, and its position in the section.
type stageWriter struct {
	cfg        Config
	isRecorded bool            // the target records the progress
	step       *pb.RestoreStep // names the restore and the current stage
	section    uint64
	bytes      int  // size of the current stage
	isClosed   bool // the next piece begins a new stage

	first uint64          // stage at which an earlier attempt was interrupted
	since graph.Timestamp // the target's newest commit before that stage; 0 once the later commits are checked
	held  content         // pieces of that stage, which wait for the check

	writers errgroup.Group
	cancel  context.CancelCauseFunc // ends the attempt if a concurrent write fails
}

const (
	restoreWriters = 4        // pieces of a full backup that are written concurrently
	stageBytes     = 32 << 20 // size at which a stage ends
	sectionShift   = 32       // position of the section in the number of a stage
	// stageFormat must change with the division into stages, so that no program continues at the stage of another division.
	stageFormat = 1
)

func newStageWriter(cfg Config, s *survey, cancel context.CancelCauseFunc) *stageWriter {
	digest := sha256.Sum256(fmt.Appendf(s.digest.Sum(nil), "%d", stageFormat))
	if only := cfg.Only; only != nil {
		digest = sha256.Sum256(fmt.Appendf(digest[:], "%d %d %q", only.Namespace, only.Into, slices.Sorted(slices.Values(only.Predicates))))
	}
	w := &stageWriter{cfg: cfg, cancel: cancel, step: &pb.RestoreStep{
		Moment: uint64(s.at), Digest: binary.BigEndian.Uint64(digest[:]), Run: binary.BigEndian.Uint64([]byte(rand.Text())),
	}}
	w.writers.SetLimit(restoreWriters)
	return w
}

// targetPolicy returns the policy for continuing after an interruption. It gives up after about half a minute without progress.
func targetPolicy() retry.Policy {
	return retry.Policy{Delay: 200 * time.Millisecond, MaxDelay: 5 * time.Second, Attempts: maxInterruptions + 1, If: isInterruption}
}

func isInterruption(err error) bool {
	return err != nil && retry.Classes(fault.Unavailable, fault.Unknown)(err)
}

// stepOf returns the step of a request in the current stage, or nil if the target records no progress.
func (w *stageWriter) stepOf(kind pb.RestoreStepKind) *pb.RestoreStep {
	if !w.isRecorded && kind != pb.RestoreStepKind_RESTORE_BEGIN {
		return nil
	}
	step := proto.CloneOf(w.step)
	step.Kind = kind
	return step
}

// begin asks the target where the restore continues. first has the beginning of the full backup.
func (w *stageWriter) begin(ctx context.Context, first *pb.BackupPart) error {
	target, ok := w.cfg.Target.(ResumableTarget)
	if !ok {
		return nil
	}
	first.Step = w.stepOf(pb.RestoreStepKind_RESTORE_BEGIN)
	reply, err := target.BeginRestore(ctx, first)
	if err != nil {
		return err
	}
	w.isRecorded, w.first, w.since = reply.IsRecorded, reply.Stage, graph.Timestamp(reply.Since)
	if w.since != 0 {
		w.cfg.Logger.Info("continuing an interrupted restore")
	}
	return nil
}

// nextSection begins a section, and reports whether an earlier attempt has written all of it.
func (w *stageWriter) nextSection() (isWritten bool) {
	w.section++
	return w.section < w.first>>sectionShift
}

// write writes a piece. If isConcurrent is set, it may return earlier, and the piece may overtake the other such pieces.
func (w *stageWriter) write(ctx context.Context, piece *pb.BackupPart, isConcurrent bool) (err error) {
	hasDefinitions := slices.ContainsFunc(piece.Transactions, func(t *pb.Transaction) bool { return len(t.Schema) > 0 })
	if hasDefinitions || w.isClosed || w.step.Stage>>sectionShift != w.section {
		if err := w.beginStage(ctx, max(w.step.Stage+1, w.section<<sectionShift)); err != nil {
			return err
		}
	}
	w.bytes += sizeOf(piece)
	w.isClosed = hasDefinitions || w.bytes >= stageBytes
	if piece.Begin != nil && w.isRecorded {
		piece.Begin.After = max(piece.Begin.After, 1) // marks a continuation, because the target has made its checks in begin
	}
	piece.Step = w.stepOf(pb.RestoreStepKind_RESTORE_WRITE)
	switch {
	case w.step.Stage < w.first:
		return nil
	case w.since != 0:
		w.held, err = w.held.with(piece)
		return err
	case !isConcurrent:
		w.wait()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return w.send(ctx, piece)
	}
	w.writers.Go(func() error {
		if err := w.send(ctx, piece); err != nil {
			w.cancel(err)
		}
		return nil
	})
	return ctx.Err()
}

// beginStage finishes the current stage, and lets the target record the next one.
func (w *stageWriter) beginStage(ctx context.Context, stage uint64) error {
	if stage <= w.first {
		w.step.Stage, w.bytes = stage, 0
		return nil
	}
	if err := w.finishStage(ctx); err != nil {
		return err
	}
	w.step.Stage, w.bytes = stage, 0
	if !w.isRecorded {
		return nil
	}
	return w.send(ctx, &pb.BackupPart{Step: w.stepOf(pb.RestoreStepKind_RESTORE_STAGE)})
}

// finishStage returns when the target has all pieces of the current stage.
func (w *stageWriter) finishStage(ctx context.Context) error {
	if w.since != 0 {
		if err := checkOwnCommits(ctx, w.cfg, w.since, w.held); err != nil {
			return err
		}
		if err := w.held.each(func(piece *pb.BackupPart) error { return w.send(ctx, piece) }); err != nil {
			return err
		}
		w.since, w.held = 0, nil
	}
	w.wait()
	return ctx.Err()
}

// wait waits for the concurrent writes. Their errors end the context of the attempt.
func (w *stageWriter) wait() { _ = w.writers.Wait() }

func (w *stageWriter) send(ctx context.Context, piece *pb.BackupPart) error {
	if len(piece.Blocks) > 0 && !w.cfg.Blocks {
		return writeExpanded(piece, func(smaller *pb.BackupPart) error { return w.send(ctx, smaller) })
	}
	err := w.cfg.Target.Write(ctx, piece)
	if size := proto.Size(piece); fault.ClassOf(err) == fault.Exhausted && size > 1<<20 {
		return fmt.Errorf("writing a value of %d bytes, for which the Alphas may need a higher --limit-request-size: %w", size, err)
	}
	return err
}

// end writes the state of access control, unless it is nil, and lets the target forget the restore.
func (w *stageWriter) end(ctx context.Context, a *pb.Access) error {
	switch {
	case !w.isRecorded && a == nil:
		return nil
	case !w.isRecorded:
		return w.send(ctx, &pb.BackupPart{Access: a})
	}
	wasInterrupted := false
	err := targetPolicy().Do(ctx, func(attempt *retry.Attempt) error {
		wasInterrupted = attempt.Failures > 0
		return w.send(ctx, &pb.BackupPart{Access: a, Step: w.stepOf(pb.RestoreStepKind_RESTORE_END)})
	})
	if err != nil && wasInterrupted && a != nil {
		return fmt.Errorf("all data is restored, but the outcome of restoring access control is unknown. If the cluster now asks for a "+
			"login, the restore is complete; otherwise, repeat it: %w", err)
	}
	return err
}
