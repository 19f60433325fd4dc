package adapter

import "testing"

// A mark belongs to the adapter with the same node and cluster. One of an earlier release belongs to any adapter that the graph knows.
func TestOwnerOfMark(t *testing.T) {
	own, fresh := owner{"0x1", "a"}, owner{"", "a"}
	for _, c := range []struct {
		owner     owner
		mark      string
		isForeign bool
	}{
		{own, "5.1 0x1@a", false},
		{own, "5.1 0x1@", false},
		{own, "5.1", false},
		{own, "5.1 0x1@b", true}, // the graph is a restored copy
		{own, "5.1 0x2@a", true}, // another namespace, or a name that the database spells in the same way
		{fresh, "0.0 0x1@a", true},
		{fresh, "5.1", true},
		{fresh, "", false},
		{fresh, unclaimedMark, false},
		{fresh, "check.3", false},
	} {
		if err := c.owner.check(c.mark); (err != nil) != c.isForeign {
			t.Errorf("%+v: %v", c, err)
		}
	}
	if got := own.mark(5, 10); got != "5.10 0x1@a" || !isOlder("5.9", got) || !isOlder(got, "6.0") || isOlder(got, got) {
		t.Errorf("the mark %s has the wrong text or order", got)
	}
}
