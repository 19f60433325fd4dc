package placement_test

import (
	"fmt"

	"dragg/cluster/placement"
	"dragg/graph"
)

// Group 1 stores all tablets, and group 2 is new.
func ExamplePlan() {
	const gib = 1 << 30
	tablets := []placement.Tablet{
		{Predicate: graph.Pred("name"), Group: 1, Bytes: 4 * gib},
		{Predicate: graph.Pred("film"), Group: 1, Bytes: 3 * gib},
		{Predicate: graph.Pred("genre"), Group: 1, Bytes: 1 * gib},
	}
	groups := placement.Groups{Active: []graph.GroupID{1, 2}}
	for _, m := range placement.Plan(groups, tablets, placement.DefaultPolicy, 10) {
		fmt.Printf("move %s from group %d to group %d\n", m.Predicate, m.From, m.To)
	}
	// Output: move name from group 1 to group 2
}
