package model

import (
	"slices"
	"strings"
	"testing"
)

// scenario is a model with bounds. Its name is a definition for the preprocessor.
type scenario struct {
	file, name string
	goals      string // events that must be reachable, so that the properties do not hold just because nothing happens
}

var scenarios = []scenario{
	{"txn.pml", "LOST_MESSAGES", "commit abort conflict repeated_request read_of_commit"},
	{"txn.pml", "LATE_WRITE", "commit abort conflict"},
	{"txn.pml", "FAILOVER", "commit_across_failover conflict read_of_commit"},
	{"txn.pml", "REELECTION", "commit_across_failover late_proposal repeated_request read_of_commit"},
	{"txn.pml", "MOVE", "cutover stale_epoch commit_after_cutover read_of_moved_copy read_at_destination"},
	{"txn.pml", "LIFTED_FENCE", "lifted_fence refused_cutover cutover read_at_destination"},
	{"txn.pml", "MOVE_AND_FAILOVER", "cutover_after_failover abort commit_across_failover read_at_destination"},
	{"txn.pml", "WRITE_SKEW", "serializable_commit read_conflict untracked reads_at_former_leader"},
	{"txn.pml", "REPEATED_VALIDATION", "serializable_commit read_conflict untracked repeated_request abort"},
	{"txn.pml", "MIXED_ISOLATION", "serializable_commit read_conflict untracked late_proposal commit_across_failover"},
	{"txn.pml", "VALIDATED_MOVE", "serializable_commit read_conflict cutover_after_failover commit_after_cutover"},
	{"txn.pml", "SEAL", "serializable_commit sealed read_conflict untracked"},
	{"txn.pml", "CARELESS_CLIENT", "commit_of_all_mutations conflict refusal"},
	{"txn.pml", "CARELESS_FAILOVER", "commit_of_all_mutations commit_across_failover repeated_commit repeated_request abort"},
	{"txn.pml", "HALF_MUTATION", "commit_of_all_mutations commit_across_failover incomplete_shares repeated_commit"},
	{"lease.pml", "HOME_FAILOVER", "commit lease_ended handover_after_delay early_handover commit_at_new_home"},
	{"lease.pml", "FOUR_SITES", "commit lease_ended handover_after_delay commit_at_new_home"},
	{"lease.pml", "PLANNED_CHANGE", "commit early_handover commit_at_new_home"},
}

// quick has the scenarios and switches that every run of the tests checks. Each takes a second or two, mostly for its compilation.
var quick = []string{"LATE_WRITE", "CARELESS_CLIENT", "HALF_MUTATION", "NO_GROUPS_AT_ZERO"}

// violation is a switch of the preprocessor with which a scenario must violate a property.
type violation struct{ name, scenario, property string }

// safeguards has a switch for each safeguard, which removes it.
var safeguards = []violation{
	{"NO_PREWRITE_WAIT", "LOST_MESSAGES", "ATOMICITY"},
	{"NO_CLOSE", "LATE_WRITE", "FIRST_COMMIT_WINS"},
	{"NO_CONFLICT_KEYS", "LOST_MESSAGES", "FIRST_COMMIT_WINS"},
	{"NO_OUTCOMES", "LOST_MESSAGES", "DURABILITY"},
	{"NO_LOG_BEFORE_RESPONSE", "FAILOVER", "DURABILITY"},
	{"NO_SEQUENCE_CHECK", "LOST_MESSAGES", "DURABILITY"},
	{"NO_WATERMARK_LIMIT", "LOST_MESSAGES", "STRONG_SNAPSHOTS"},
	{"NO_WATERMARK_WAIT", "LOST_MESSAGES", "ATOMICITY"},
	{"NO_ALLOCATED_COMMITS", "LOST_MESSAGES", "STRONG_SNAPSHOTS"},
	{"NO_LEADER_CONFIRMATION", "FAILOVER", "STRONG_SNAPSHOTS"},
	{"NO_TIMESTAMP_LEASE", "FAILOVER", "STRONG_SNAPSHOTS"},
	{"NO_COMMIT_ORDER", "REELECTION", "STRONG_SNAPSHOTS"},
	{"NO_EPOCH_CHECK", "MOVE", "DURABILITY"},
	{"NO_FINAL_ROUND", "MOVE", "DURABILITY"},
	{"NO_SOURCE_WAIT", "MOVE", "DURABILITY"},
	{"NO_OWNER_CHECK", "MOVE", "STRONG_SNAPSHOTS"},
	{"NO_CUTOVER_EPOCH", "LIFTED_FENCE", "DURABILITY"},
	{"NO_VALIDATION", "WRITE_SKEW", "SERIALIZABILITY"},
	{"NO_MARKS_OF_ALL", "MIXED_ISOLATION", "SERIALIZABILITY"},
	{"NO_TRACKING_BOUND", "WRITE_SKEW", "SERIALIZABILITY"},
	{"NO_TABLE_AGE", "MIXED_ISOLATION", "SERIALIZABILITY"},
	{"NO_TERM_CHECK", "WRITE_SKEW", "SERIALIZABILITY"},
	{"NO_LEASE_LIMIT", "WRITE_SKEW", "SERIALIZABILITY"},
	{"NO_EVICTION_FLOOR", "WRITE_SKEW", "SERIALIZABILITY"},
	{"NO_READS_FOR_RETRY", "REPEATED_VALIDATION", "SERIALIZABILITY"},
	{"NO_SEALS", "SEAL", "SEALED_MARKS"},
	{"NO_SEAL_TRACKING", "SEAL", "SEALED_MARKS"},
	{"NO_GROUPS_AT_ZERO", "CARELESS_CLIENT", "WHOLE_TRANSACTIONS"},
	{"NO_TURN_WAIT", "CARELESS_CLIENT", "ORDERED_MUTATIONS"},
	{"NO_TURN_CHECK", "CARELESS_CLIENT", "WHOLE_TRANSACTIONS"},
	{"NO_CLOSED_TURNS", "CARELESS_CLIENT", "WHOLE_TRANSACTIONS"},
	{"NO_TURN_CONFIRMATION", "CARELESS_FAILOVER", "ORDERED_MUTATIONS"},
	{"NO_ALL_GROUPS", "CARELESS_FAILOVER", "WHOLE_TRANSACTIONS"},
	{"NO_SHARES", "HALF_MUTATION", "WHOLE_TRANSACTIONS"},
	{"NO_LEASE", "HOME_FAILOVER", "SINGLE_HOME"},
	{"NO_LEASE_END", "HOME_FAILOVER", "SINGLE_HOME"},
	{"NO_TOPOLOGY_CHECK", "HOME_FAILOVER", "SINGLE_HOME"},
	{"NO_REPEATED_HANDOVER", "PLANNED_CHANGE", "SINGLE_HOME"},
	{"NO_VERSION_CHECK", "HOME_FAILOVER", "SINGLE_HOME"},
	{"NO_EARLY_TIMESTAMP", "HOME_FAILOVER", "SINGLE_HOME"},
	{"NO_MAJORITY", "FOUR_SITES", "SINGLE_HOME"},
	{"NO_HANDOVER_DELAY", "HOME_FAILOVER", "SINGLE_HOME"},
	{"NO_MARGIN", "HOME_FAILOVER", "SINGLE_HOME"},
}

// All properties hold in all states of each scenario, its goals are reachable, and the page has its number of states.
func TestPropertiesHold(t *testing.T) {
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			requireSpin(t, s.name)
			t.Parallel()
			out := runSearch(t, s, maxDepth)
			if !out.hasPassed() {
				t.Fatalf("the search has failed or is incomplete; docs/models.md explains how to print a counterexample:\n%s", out)
			}
			for goal := range strings.FieldsSeq(s.goals) {
				if !out.hasReached(goal) {
					t.Errorf("no run reaches %s", goal)
				}
			}
			// The page rounds the number.
			if got, want := out.states(), statesOnPage(t, s.name); got < want-want/20 || got > want+want/20 {
				t.Errorf("the scenario has %d states, but docs/models.md states %d", got, want)
			}
		})
	}
}

// Without one of its safeguards, a model violates the expected property. The search checks no other one.
func TestRemovalsViolateProperties(t *testing.T) {
	for _, v := range safeguards {
		t.Run(v.name, func(t *testing.T) {
			requireSpin(t, v.name)
			t.Parallel()
			i := slices.IndexFunc(scenarios, func(s scenario) bool { return s.name == v.scenario })
			if i < 0 {
				t.Fatalf("there is no scenario %s", v.scenario)
			}
			if out := runSearch(t, scenarios[i], maxDepth, v.name, "CHECK="+v.property); !out.hasViolation() {
				t.Errorf("%s does not violate %s:\n%s", v.scenario, v.property, out)
			}
		})
	}
}

// A search that reaches its depth limit does not pass, although it finds no error.
func TestIncompleteSearchFails(t *testing.T) {
	requireSpin(t, "HOME_FAILOVER")
	out := runSearch(t, scenario{file: "lease.pml", name: "HOME_FAILOVER"}, 10)
	if out.hasPassed() || out.hasViolation() || out.states() == 0 {
		t.Errorf("the search must be incomplete, without a violation:\n%s", out)
	}
}
