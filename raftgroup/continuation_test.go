package raftgroup

import (
	"context"
	"encoding/binary"
	"errors"
	"testing"

	"dragg/internal/fault"
	"dragg/internal/simtime"
)

// A continuation can complete its proposal later. Only the proposer waits for this; other proposals are applied in the
// meantime.
func TestProposeWithContinuation(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		g, stop := startGroup(t, t.TempDir(), openSum(&sumDisk{}), 1<<20)
		type waiting struct {
			result   any
			complete func(any)
		}
		five := binary.BigEndian.AppendUint64(nil, 5)
		applied, ended := make(chan waiting, 1), make(chan any, 1)
		takeOver := func(result any, complete func(any)) bool {
			applied <- waiting{result, complete}
			return true
		}
		begin := func(ctx context.Context) {
			go func() { // this goroutine ends when the proposal is complete
				res, err := g.ProposeWithContinuation(ctx, five, takeOver)
				if err != nil {
					res = err
				}
				ended <- res
			}()
		}

		begin(t.Context())
		w := <-applied
		if sum := add(t, g, 3); w.result != uint64(5) || sum != 8 {
			t.Errorf("the proposal returned %v and the next one %d, want 5 and 8", w.result, sum)
		}
		select {
		case got := <-ended:
			t.Errorf("the proposal returned %v before it was settled", got)
		default:
		}
		w.complete("later")
		if got := <-ended; got != "later" {
			t.Errorf("the proposal returned %v, want \"later\"", got)
		}

		res, err := g.ProposeWithContinuation(t.Context(), five, func(any, func(any)) bool { return false })
		if res != uint64(13) || err != nil {
			t.Errorf("proposal whose continuation returned false: result %v, error %v, want 13", res, err)
		}

		ctx, cancel := context.WithCancel(t.Context())
		begin(ctx)
		w = <-applied
		cancel()
		if err, _ := (<-ended).(error); fault.ClassOf(err) != fault.Unknown {
			t.Errorf("canceled proposal: error %v, want class Unknown", err)
		}
		w.complete("too late") // completing a proposal whose caller no longer waits must not block

		begin(t.Context())
		w = <-applied
		if err := stop(); err != nil {
			t.Fatal(err)
		}
		w.complete("after the end")
		if got := <-ended; got != "after the end" {
			t.Errorf("proposal applied before the group stopped: result %v", got)
		}
		if _, err := g.ProposeWithContinuation(t.Context(), five, takeOver); !errors.Is(err, ErrNotLeader) || len(applied) > 0 {
			t.Errorf("proposal after the group stopped: error %v, want ErrNotLeader", err)
		}
	})
}
