package server

import (
	"fmt"
	"testing"

	"dragg/protos/pb"
)

// A group has an outage if it lacks a majority of its voters. Learners and joining members count on neither side.
func TestOutagesCountVoters(t *testing.T) {
	st := &pb.ZeroState{}
	// A letter is a voter, learner or joining member; a capital one responds.
	for group, members := range []string{"Vvv", "VVv", "Vv", "Vjl", "vLJ", "VVVvv"} {
		for i, letter := range members {
			m := &pb.Member{Id: uint64(i + 1), Group: uint32(group), Learner: letter == 'l' || letter == 'L'}
			st.Members = append(st.Members, m)
			if letter == 'j' || letter == 'J' {
				st.Joining = append(st.Joining, m)
			}
			if letter >= 'a' {
				st.Unresponsive = append(st.Unresponsive, m)
			}
		}
	}
	if got, want := fmt.Sprint(outagesOf(st)), "[{0 3 [2 3]} {2 2 [2]} {4 1 [1]}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
