package admin

import (
	"net/http"
	"slices"
	"strings"

	"dragg/cluster/placement"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Policy configures the automatic moves that rebalance the groups.
type Policy struct {
	Off        bool   `json:"off"`
	IntervalMs uint64 `json:"interval_ms"` // time between two moves between the same groups; shorter after a small move
	MinGain    uint32 `json:"min_gain"`    // minimum improvement in thousandths; see placement.Policy
	MinBytes   int64  `json:"min_bytes"`   // minimum difference between the sizes of two groups
	Split      bool   `json:"split"`       // a predicate with most of the data of its group may be split
	Together   bool   `json:"together"`    // predicates that are used or declared together are placed in one group
	MaxMoves   uint32 `json:"max_moves"`   // maximum number of groups that receive tablets at the same time
}

func policyOf(s *pb.ZeroState) Policy {
	p := s.Policy
	return Policy{
		Off: p.GetOff(), IntervalMs: p.GetIntervalMs(), MinGain: p.GetMinGain(), MinBytes: p.GetMinBytes(), Split: p.GetSplit(),
		Together: !p.GetApart(), MaxMoves: uint32(placement.MaxMovesOf(p)),
	}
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
	if p.MaxMoves == 0 {
		return nil, fault.New(fault.Invalid, "max_moves: must be at least 1; off disables automatic moves")
	}
	next := &pb.RebalancePolicy{
		Off: p.Off, IntervalMs: p.IntervalMs, MinGain: p.MinGain, MinBytes: p.MinBytes, Split: p.Split, Apart: !p.Together,
	}
	if p.MaxMoves != placement.DefaultMaxMoves {
		next.MaxMoves = p.MaxMoves
	}
	if err := v.zeros.SetPolicy(r.Context(), next); err != nil {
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
	Cause     string `json:"cause"`    // balance, gather, drain, pin or join
	SplitAt   string `json:"split_at"` // the first uid of the new part if the move splits the tablet; otherwise ""
}

// RebalancePlan is the response of GET /v1/rebalance/plan. It lists the moves that would follow one after the other if sizes
// and load did not change.
type RebalancePlan struct {
	Off     bool          `json:"off"`     // automatic moves are disabled by the policy
	Blocked []string      `json:"blocked"` // reasons why no move can start now
	Moves   []PlannedMove `json:"moves"`
	// Notes explains the moves that the plan omits. It is not empty if Moves is.
	Notes []string `json:"notes"`
	// Waiting contains the reasons why the rebalancer does not start all moves yet. POST /v1/rebalance/run ignores them.
	Waiting []string `json:"waiting"`
}

func planOf(s *pb.ZeroState) RebalancePlan {
	out, _ := plan(s)
	return out
}

// plan returns the plan, and those of its moves that can start now.
func plan(s *pb.ZeroState) (RebalancePlan, []placement.Move) {
	moves, notes := placement.ClusterOf(s).Plan(placement.MaxPlanMoves)
	startable, blocked := placement.Startable(s, moves, func(placement.Move) bool { return true }), placement.Obstacles(s)
	if len(startable) == 0 {
		blocked = placement.BlockingReasons(s)
	}
	out := RebalancePlan{
		Off: s.Policy.GetOff(), Blocked: append([]string{}, blocked...), Moves: []PlannedMove{}, Notes: append([]string{}, notes...),
		Waiting: []string{},
	}
	if len(moves) > 0 {
		out.Waiting = append(out.Waiting, s.Waiting...)
	}
	for _, m := range moves {
		one := PlannedMove{
			Namespace: uint64(m.Predicate.Namespace), Predicate: m.Predicate.Name, From: uint32(m.From), To: uint32(m.To),
			Bytes: m.Bytes, Gain: m.Gain, Reason: m.Reason, Cause: m.Cause.String(),
		}
		if m.SplitAt != 0 {
			one.SplitAt = m.SplitAt.String()
		}
		out.Moves = append(out.Moves, one)
	}
	return out, startable
}

// runPlan starts the first move of the plan that can start now, and those that belong to it. It does so even if automatic moves are
// disabled, or if the last move was recent.
func (v *V1) runPlan(r *http.Request) (any, error) {
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	p, moves := plan(st)
	switch {
	case len(p.Blocked) > 0:
		return nil, fault.New(fault.Conflict, "no tablet can be moved now: %s", strings.Join(p.Blocked, "; "))
	case len(moves) == 0:
		return nil, fault.New(fault.Conflict, "no move reaches the minimum gain of the policy: %s; see GET /v1/rebalance/policy",
			strings.Join(p.Notes, "; "))
	}
	if n := slices.IndexFunc(moves[1:], func(m placement.Move) bool { return !m.WithPrevious }); n >= 0 {
		moves = moves[:1+n]
	}
	first, err := v.beginMove(r, moves[0].Step())
	for i := 1; i < len(moves) && err == nil; i++ {
		_, err = v.beginMove(r, moves[i].Step())
	}
	return first, err
}
