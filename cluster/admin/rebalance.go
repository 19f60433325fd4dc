package admin

import (
	"net/http"
	"strings"

	"dragg/cluster/placement"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Policy configures the automatic moves that rebalance the groups.
type Policy struct {
	Off        bool   `json:"off"`
	IntervalMs uint64 `json:"interval_ms"` // time between two moves; shorter after a small move
	MinGain    uint32 `json:"min_gain"`    // minimum improvement in thousandths; see placement.Policy
	MinBytes   int64  `json:"min_bytes"`   // minimum difference between the sizes of two groups
	Split      bool   `json:"split"`       // a predicate with most of the data of its group may be split
}

func policyOf(s *pb.ZeroState) Policy {
	p := s.Policy
	return Policy{Off: p.GetOff(), IntervalMs: p.GetIntervalMs(), MinGain: p.GetMinGain(), MinBytes: p.GetMinBytes(), Split: p.GetSplit()}
}

// setPolicy changes the fields of the policy that the request contains, and keeps the others.
func (v *V1) setPolicy(r *http.Request) (any, error) {
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	body := withOldFields(policyOf(st))
	if err := readBody(r, &body); err != nil {
		return nil, err
	}
	p, usesOldName := body.policy(policyOf(st))
	if usesOldName {
		v.oldPolicyWarning.Do(func() {
			v.auditor.Logger.Warn("deprecated name; use its successor", "name", "least_gain, least_bytes", "successor", "min_gain, min_bytes")
		})
	}
	if err := v.zeros.SetPolicy(r.Context(), &pb.RebalancePolicy{
		Off: p.Off, IntervalMs: p.IntervalMs, MinGain: p.MinGain, MinBytes: p.MinBytes, Split: p.Split,
	}); err != nil {
		return nil, err
	}
	return p, nil
}

// PlannedMove is a move that would rebalance the groups.
type PlannedMove struct {
	Namespace uint64 `json:"namespace"`
	Predicate string `json:"predicate"`
	From      uint32 `json:"from"`
	To        uint32 `json:"to"`
	Bytes     int64  `json:"bytes"`
	Gain      int    `json:"gain"` // improvement, in thousandths of the total data and load
	Reason    string `json:"reason"`
}

// RebalancePlan is the response of GET /v1/rebalance/plan. It lists the moves that would follow one after the other if sizes
// and load did not change.
type RebalancePlan struct {
	Off     bool          `json:"off"`     // automatic moves are disabled by the policy
	Blocked []string      `json:"blocked"` // reasons why the first move cannot start now
	Moves   []PlannedMove `json:"moves"`
}

// planLimit is the maximum number of moves in a RebalancePlan.
const planLimit = 100

func planOf(s *pb.ZeroState) RebalancePlan {
	out := RebalancePlan{Off: s.Policy.GetOff(), Blocked: append([]string{}, placement.BlockingReasons(s)...), Moves: []PlannedMove{}}
	for _, m := range plan(s, planLimit) {
		out.Moves = append(out.Moves, PlannedMove{
			Namespace: uint64(m.Predicate.Namespace), Predicate: m.Predicate.Name, From: uint32(m.From), To: uint32(m.To),
			Bytes: m.Bytes, Gain: m.Gain, Reason: m.Reason,
		})
	}
	return out
}

func plan(s *pb.ZeroState, limit int) []placement.Move {
	return placement.Plan(placement.BalancedGroups(s), placement.TabletsOf(s), placement.PolicyOf(s.Policy), limit)
}

// runPlan starts the first move of the plan. It does so even if automatic moves are disabled, or if the last move was recent.
func (v *V1) runPlan(r *http.Request) (any, error) {
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	if obstacles := placement.BlockingReasons(st); len(obstacles) > 0 {
		return nil, fault.New(fault.Conflict, "no tablet can be moved now: %s", strings.Join(obstacles, "; "))
	}
	moves := plan(st, 1)
	if len(moves) == 0 {
		return nil, fault.New(fault.Conflict, "no move reaches the minimum gain of the policy; see GET /v1/rebalance/policy")
	}
	return v.beginMove(r, moves[0].Predicate, uint32(moves[0].To), uint64(moves[0].SplitAt))
}
