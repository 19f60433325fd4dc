package zero

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// Zero splits a predicate only if every node can apply the log entries of split predicates. Otherwise, the nodes of the older version
// would stop in the middle of an upgrade.
func TestSplitDuringUpgrade(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		z := all[leader]
		report := func(group, format uint32) {
			if err := z.Report(t.Context(), &pb.GroupReport{Group: group, LogFormat: format}); err != nil {
				t.Fatal(err)
			}
		}
		for group := uint32(1); group <= 2; group++ {
			if _, err := z.JoinAlpha(t.Context(), &pb.JoinRequest{Address: fmt.Sprint("alpha", group), Group: group, Nonce: uint64(group)}); err != nil {
				t.Fatal(err)
			}
			report(group, fsm.LogFormat)
		}
		claim(t, z, "name")
		split := func() error {
			_, err := z.Move(t.Context(), &pb.MoveStep{Predicate: "name", Kind: pb.MoveKind_MOVE_BEGIN, To: 2, SplitAt: 100})
			return err
		}
		refused := func(what string) {
			t.Helper()
			if err := split(); fault.ClassOf(err) != fault.Disabled {
				t.Errorf("split with %s: error %v", what, err)
			}
		}

		report(2, fsm.UnreportedFormat)
		refused("an old Alpha")
		report(2, fsm.LogFormat)

		other := leader%3 + 1
		all[other].kill()
		await.Until(t, "the last message", func() bool { return slices.Contains(z.members.unresponsiveZeros(), other) })
		z.group.RecordLogFormat(other, 0)
		refused("an old Zero")
		_, err := z.RemoveMember(t.Context(), &pb.RemoveNodeRequest{Id: 2, Group: 2})
		if fault.ClassOf(err) != fault.Conflict || !strings.Contains(err.Error(), "older version") {
			t.Errorf("removal of a group with an old Zero: error %v", err)
		}
		w.start(other)
		await.Until(t, "the split", func() bool { return split() == nil })
	})
}
