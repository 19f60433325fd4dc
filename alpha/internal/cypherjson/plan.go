package cypherjson

import (
	"encoding/json"
	"math"
	"slices"

	"dragg/alpha/internal/cypher"
)

// step is an operator of a plan.
type step struct {
	Operator      string   `json:"operator"`
	Details       string   `json:"details"`
	EstimatedRows *float64 `json:"estimated_rows,omitempty"`
	Cost          *cost    `json:"cost,omitempty"`
	Plans         [][]step `json:"plans,omitempty"` // the plans that the step runs
}

type cost struct {
	Rows   int64 `json:"rows"`
	Lists  int64 `json:"lists"`
	Rounds int64 `json:"rounds"`
	TimeNs int64 `json:"time_ns"`
}

// Plan returns the plan of a statement as a list of its steps, in the order in which rows pass them.
func Plan(s *cypher.Summary) ([]byte, error) { return json.Marshal(stepsUpTo(s.Plan, s.IsProfile)) }

func stepsUpTo(last *cypher.Step, withCosts bool) (steps []step) {
	for last != nil {
		s := step{Operator: last.Operator, Details: last.Details}
		if last.EstimatedRows >= 0 {
			s.EstimatedRows = new(math.Round(min(last.EstimatedRows, 1e18)))
		}
		if withCosts {
			s.Cost = &cost{Rows: last.Rows, Lists: last.Lists, Rounds: last.Rounds, TimeNs: last.Time.Nanoseconds()}
		}
		inputs := last.Inputs
		last = nil
		if len(inputs) > 0 && s.Operator != "Union" { // a union has no previous step, only its branches
			last, inputs = inputs[0], inputs[1:]
		}
		for _, inner := range inputs {
			s.Plans = append(s.Plans, stepsUpTo(inner, withCosts))
		}
		steps = append(steps, s)
	}
	slices.Reverse(steps)
	return steps
}
