package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

func moveTablet() *cobra.Command {
	o, want, background := &Operation{}, admin.MoveRequest{}, false
	cmd := &cobra.Command{
		Use: "move PREDICATE GROUP", Short: "Move a predicate to another group without interrupting its use", Args: cobra.ExactArgs(2),
		Long: "Reads continue during the move. Writes are blocked for a moment at its end. The command waits for the end of the move.\n" +
			"Ctrl-C ends only the wait; dragg cluster cancel-move cancels the move.",
		RunE: func(cmd *cobra.Command, args []string) error {
			group, err := numberOf("GROUP", args[1])
			if err != nil {
				return err
			}
			if want.Group = uint32(group); uint64(want.Group) != group {
				return fmt.Errorf("GROUP: %d is not a valid group", group)
			}
			path := "/v1/tablets/" + url.PathEscape(args[0]) + "/move"
			var op admin.Operation
			if background {
				if show, err := o.call(cmd.Context(), http.MethodPost, path, want, &op); !show {
					return err
				}
				_, err = fmt.Fprintf(o.out, "Move %s has started; dragg cluster operations %s shows its outcome.\n", op.ID, op.ID)
				return err
			}
			return o.startAndWait(cmd, http.MethodPost, path, want)
		},
	}
	cmd.Flags().Uint64Var(&want.Namespace, "namespace", 0, "namespace of the predicate")
	cmd.Flags().BoolVar(&background, "background", false, "return without waiting for the end of the move")
	return o.add(cmd)
}

func splitTablet() *cobra.Command {
	o, want := &Operation{}, admin.SplitRequest{}
	cmd := &cobra.Command{
		Use: "split PREDICATE UID GROUP", Short: "Divide a predicate over two groups without interrupting its use", Args: cobra.ExactArgs(3),
		Long: "The graph nodes from UID on get a part of their own, which another group stores. The others stay where they are. Queries and\n" +
			"mutations use the predicate as before. A part can be moved and split like a predicate; dragg cluster tablets shows its name.",
		Example: "  dragg cluster split friend 0x4e21 2",
		RunE: func(cmd *cobra.Command, args []string) error {
			group, err := numberOf("GROUP", args[2])
			if err != nil {
				return err
			}
			if want.At, want.Group = args[1], uint32(group); uint64(want.Group) != group {
				return fmt.Errorf("GROUP: %d is not a valid group", group)
			}
			return o.split(cmd.Context(), args[0], want, cmd.ErrOrStderr())
		},
	}
	cmd.Flags().Uint64Var(&want.Namespace, "namespace", 0, "namespace of the predicate")
	return o.add(cmd)
}

// split splits a tablet. The cluster moves both parts to the destination group, so split then moves the first part back to the group of
// the tablet.
func (o *Operation) split(ctx context.Context, name string, want admin.SplitRequest, progress io.Writer) error {
	path := "/v1/tablets/" + url.PathEscape(name)
	var op admin.Operation
	raw, err := o.Send(ctx, http.MethodPost, path+"/split", want)
	if err == nil {
		err = o.Read(raw, &op)
	}
	if err != nil {
		return err
	}
	quiet := *o
	quiet.out = io.Discard
	w := moveWatcher{Operation: &quiet, progress: progress}
	if err := w.wait(ctx, op); err != nil {
		return err
	}
	if err := w.moveBack(ctx, path, admin.MoveRequest{Group: op.From, Namespace: want.Namespace}); err != nil {
		return fmt.Errorf("%s is split, but both parts are in group %d: %w; move the first part later with dragg cluster move %[1]s %[4]d",
			name, want.Group, err, op.From)
	}
	_, err = fmt.Fprintf(o.out, "The graph nodes of %s from %s on are in group %d now.\n", name, want.At, want.Group)
	return err
}

// maxBaseWait is the time for which a split waits until the other sites no longer need the history from before it.
const maxBaseWait = 2 * time.Minute

// moveBack moves the first part of a split tablet. After a split, the parts may get new counts. They can move when these are complete, and
// when no other site needs an earlier snapshot.
func (w *moveWatcher) moveBack(ctx context.Context, path string, back admin.MoveRequest) error {
	var firstFailure time.Time
	for delay := watchInterval; ; {
		var op admin.Operation
		raw, err := w.Send(ctx, http.MethodPost, path+"/move", back)
		if err == nil {
			err = w.Read(raw, &op)
		}
		if err == nil {
			err = w.wait(ctx, op)
		}
		var refused apiError
		switch {
		case errors.As(err, &refused) && refused.Code == "conflict": // the parts still get an index
		case !errors.Is(err, errBaseTooOld):
			return err
		case firstFailure.IsZero():
			firstFailure = time.Now()
		case time.Since(firstFailure) > maxBaseWait:
			return fmt.Errorf("a site or follower still needs the history from before the split (%w)", err)
		default:
			if err := w.checkSites(ctx); err != nil {
				return err
			}
			delay = min(2*delay, 10*watchInterval)
		}
		if err := sleep.For(ctx, delay); err != nil {
			return err
		}
	}
}

// checkSites returns an error if the exchange with another site fails.
func (w *moveWatcher) checkSites(ctx context.Context) error {
	var s admin.Sites
	raw, err := w.Send(ctx, http.MethodGet, "/v1/topology", nil)
	if err == nil {
		err = w.Read(raw, &s)
	}
	for _, p := range s.Progress {
		if p.Error != "" {
			return fmt.Errorf("site %s needs the history from before the split until its exchange works again (%s)", p.Site, p.Error)
		}
	}
	return err
}

// moveWatcher waits for a move and prints its progress.
type moveWatcher struct {
	*Operation
	progress    io.Writer // receives the progress, which is not part of the command's output
	lastMessage string
}

const (
	// watchInterval is the time between two requests for the state of a move.
	watchInterval = 300 * time.Millisecond
	// watchTimeout is the time for which such requests may fail before the command fails. An election may take seconds.
	watchTimeout = 30 * time.Second
)

// wait waits until an operation has ended, and prints its outcome. If no Zero responds, it tries again for up to watchTimeout.
func (w *moveWatcher) wait(ctx context.Context, op admin.Operation) error {
	answered := time.Now()
	ticker := time.NewTicker(watchInterval)
	defer ticker.Stop()
	path := "/v1/operations/" + url.PathEscape(op.ID)
	for {
		raw, err := w.Send(ctx, http.MethodGet, path, nil)
		if err == nil {
			answered = time.Now()
			err = w.Read(raw, &op)
		}
		switch {
		case err != nil && (!isTransient(err) || time.Since(answered) > watchTimeout):
			return err
		case err == nil && op.State != admin.StateRunning:
			return w.printResult(op, raw)
		case err == nil:
			w.printProgress(ctx, op)
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s %s continues; dragg cluster operations %s shows its outcome: %w", op.Kind, op.ID, op.ID, ctx.Err())
		case <-ticker.C:
		}
	}
}

// errBaseTooOld is the error of a move that succeeds if it begins again.
var errBaseTooOld = errors.New("try again")

// isTransient reports whether a retry may succeed.
func isTransient(err error) bool {
	var r apiError
	return !errors.As(err, &r) || r.Code == "unavailable"
}

// printResult prints the outcome of an operation. It returns an error if the operation failed.
func (w *moveWatcher) printResult(op admin.Operation, raw []byte) error {
	if w.asJSON {
		if err := cli.PrintJSON(w.out, raw); err != nil {
			return err
		}
	}
	if op.Kind == "join" {
		return w.printJoin(op)
	}
	if op.Outcome == admin.OutcomeName(pb.MoveOutcome_ENDED_BASE_TOO_OLD) {
		return fmt.Errorf("predicate %s stays in group %d: %s: %w", op.Predicate, op.From, op.Reason, errBaseTooOld)
	}
	if op.State != admin.StateDone {
		return fmt.Errorf("predicate %s stays in group %d: %s (%s)", op.Predicate, op.From, op.Reason, op.Outcome)
	}
	if w.asJSON {
		return nil
	}
	took := ""
	if d, ok := durationBetween(op.StartedAt, op.EndedAt); ok {
		took = " in " + d.String()
	}
	_, err := fmt.Fprintf(w.out, "Predicate %s moved from group %d to group %d%s.\n", op.Predicate, op.From, op.To, took)
	return err
}

func durationBetween(began, ended string) (time.Duration, bool) {
	from, err1 := time.Parse(time.RFC3339Nano, began)
	to, err2 := time.Parse(time.RFC3339Nano, ended)
	return to.Sub(from).Round(time.Millisecond), err1 == nil && err2 == nil
}

// printProgress prints the progress of a move if it has changed.
func (w *moveWatcher) printProgress(ctx context.Context, op admin.Operation) {
	if op.Kind == "join" {
		w.printLine(op.Reason)
		return
	}
	raw, err := w.Send(ctx, http.MethodGet, "/v1/moves", nil)
	var all admin.Moves
	if err != nil || w.Read(raw, &all) != nil {
		return // the next call requests the progress again
	}
	for _, m := range all.Moves {
		if fmt.Sprint(m.ID) == op.ID {
			w.printLine(fmt.Sprintf("%s: %s received", cmp.Or(m.Step, m.Phase), formatBytes(m.Bytes)))
		}
	}
}

// printLine prints a line of the progress, unless it equals the last one.
func (w *moveWatcher) printLine(line string) {
	if line == w.lastMessage {
		return
	}
	w.lastMessage = line
	if _, err := fmt.Fprintln(w.progress, line); err != nil {
		return // the output is closed, which does not matter
	}
}

func showMoves(ctx context.Context, o *Operation) error {
	var a admin.Moves
	if show, err := o.call(ctx, http.MethodGet, "/v1/moves", nil, &a); !show {
		return err
	}
	var rows [][]any
	for _, m := range a.Moves {
		rows = append(rows, []any{m.ID, m.Predicate, m.From, m.To, m.Phase, m.Step, formatBytes(m.Bytes), m.Tries, m.Since})
	}
	return o.printTable("MOVE PREDICATE FROM TO PHASE STEP RECEIVED TRIES SINCE", rows)
}

func cancelMove() *cobra.Command {
	o, reason := &Operation{}, ""
	cmd := &cobra.Command{
		Use: "cancel-move MOVE", Short: "Cancel a move, so that the predicate stays in its group", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := numberOf("MOVE", args[0])
			if err != nil {
				return err
			}
			var op admin.Operation
			path := fmt.Sprintf("/v1/moves/%d", id)
			if reason != "" {
				path += "?reason=" + url.QueryEscape(reason)
			}
			if show, err := o.call(cmd.Context(), http.MethodDelete, path, nil, &op); !show {
				return err
			}
			_, err = fmt.Fprintf(o.out, "Move %s was cancelled. Predicate %s stays in group %d.\n", op.ID, op.Predicate, op.From)
			return err
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "reason shown by dragg cluster operations")
	return o.add(cmd)
}

func operations() *cobra.Command {
	o := &Operation{}
	return o.add(&cobra.Command{
		Use: "operations [ID]", Short: "Show moves, drains and joins, with their outcomes", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			var a admin.Operations
			if len(args) == 0 {
				if show, err := o.call(cmd.Context(), http.MethodGet, "/v1/operations", nil, &a); !show {
					return err
				}
				return o.operations(a.Operations)
			}
			var one admin.Operation
			if show, err := o.call(cmd.Context(), http.MethodGet, "/v1/operations/"+url.PathEscape(args[0]), nil, &one); !show {
				return err
			}
			return o.operations([]admin.Operation{one})
		},
	})
}

func (o *Operation) operations(all []admin.Operation) error {
	var rows [][]any
	for _, op := range all {
		what := fmt.Sprintf("node %d of group %d", op.Node, op.From)
		switch {
		case op.Kind == "join":
			what = fmt.Sprintf("%s in group %d", op.Predicate, op.To)
		case op.Kind == "move" && op.From == op.To:
			what = fmt.Sprintf("%s and its next part in group %d", op.Predicate, op.To)
		case op.Kind == "move":
			what = fmt.Sprintf("%s: %d to %d", op.Predicate, op.From, op.To)
		}
		took := ""
		if d, ok := durationBetween(op.StartedAt, op.EndedAt); ok {
			took = d.String()
		}
		rows = append(rows, []any{op.ID, op.Kind, what, op.State, took, op.Reason})
	}
	return o.printTable("ID KIND OBJECT STATE DURATION REASON", rows)
}

// startAndWait sends a request that starts an operation, and shows its progress until it ends.
func (o *Operation) startAndWait(cmd *cobra.Command, method, path string, body any) error {
	raw, err := o.Send(cmd.Context(), method, path, body)
	if err != nil {
		return err
	}
	var op admin.Operation
	if err := o.Read(raw, &op); err != nil {
		return err
	}
	w := moveWatcher{Operation: o, progress: cmd.ErrOrStderr()}
	return w.wait(cmd.Context(), op)
}
