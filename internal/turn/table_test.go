package turn

import (
	"slices"
	"testing"
	"time"

	"dragg/protos/pb"
)

func TestTurnPassesWithItsGroups(t *testing.T) {
	var table Table
	now := time.Now()
	table.End(10, 0, []uint32{1})
	table.Take(10, 7, now)
	reply, free := table.Take(10, 8, now)
	if reply.State != pb.TurnState_BUSY {
		t.Fatalf("got %v during another turn, want BUSY", reply)
	}
	if table.End(10, 8, nil) || table.Close(10, 8, nil) || table.Close(10, 0, []uint32{1}) {
		t.Error("a request without the turn has ended it, or has committed")
	}
	table.End(10, 7, []uint32{2, 1})
	<-free
	if reply, _ := table.Take(10, 8, now); reply.State != pb.TurnState_GRANTED || !slices.Equal(reply.Groups, []uint32{1, 2}) {
		t.Errorf("got %v, want the turn with groups 1 and 2", reply)
	}
}

func TestTurnIsAbandonedWithoutRenewal(t *testing.T) {
	var table Table
	now := time.Now()
	table.Take(10, 7, now)
	table.Renew(10, 7, now.Add(Lifetime))
	for after, want := range map[time.Duration]pb.TurnState{2 * Lifetime: pb.TurnState_BUSY, 3 * Lifetime: pb.TurnState_ABANDONED} {
		if reply, _ := table.Take(10, 8, now.Add(after)); reply.State != want {
			t.Errorf("after %v: got %v, want %v", after, reply.State, want)
		}
	}
}

// A commit whose outcome is unknown may still be decided, so the transaction accepts no further writes.
func TestTransactionStaysClosed(t *testing.T) {
	var table Table
	table.Take(10, 7, time.Now())
	if !table.Close(10, 7, []uint32{3}) {
		t.Fatal("the holder of the turn may not commit")
	}
	table.End(10, 7, nil)
	if reply, _ := table.Take(10, 8, time.Now()); !reply.IsClosed || !slices.Equal(reply.Groups, []uint32{3}) {
		t.Errorf("got %v, want a closed transaction with group 3", reply)
	}
}

func TestCommitOfAnOlderAlphaNeedsAllGroups(t *testing.T) {
	var table Table
	table.End(10, 0, []uint32{1, 2})
	if table.Close(10, 0, []uint32{2}) || !table.Close(10, 0, []uint32{2, 1}) {
		t.Error("want a commit with both groups only")
	}
}

func TestTableReportsMissingHistory(t *testing.T) {
	var table Table
	table.Take(10, 7, time.Now())
	table.Reset(20)
	table.AddOlderAlpha(30)
	if table.Close(10, 7, nil) || table.End(10, 7, nil) {
		t.Error("a turn of an earlier term is still valid")
	}
	old, _ := table.Take(19, 1, time.Now())
	mixed, _ := table.Take(30, 1, time.Now())
	known, _ := table.Take(31, 1, time.Now())
	got := []bool{old.IsInherited, mixed.IsInherited, mixed.HasOlderAlphas, known.HasOlderAlphas}
	if want := []bool{true, false, true, false}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
