package cypher

import (
	"strings"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/transaction"
)

// maxDetails is the maximum length of the details of a step in bytes.
const maxDetails = 1 << 10

// explain returns the last step of a plan. costs may be nil. hidesEstimates omits the estimates, if they are only assumptions.
func explain(c *compiled, costs []exec.Cost, hidesEstimates bool) *Step {
	result := &Step{Operator: "Result", Details: strings.Join(c.Columns, ", "), EstimatedRows: 1, Rows: 1}
	setCosts := func(s *Step, id int) {
		if costs != nil {
			s.Rows, s.Rounds, s.Lists, s.Time = costs[id].Rows, costs[id].Rounds, costs[id].Lists, costs[id].Time
		}
		if hidesEstimates {
			s.EstimatedRows = -1
		}
	}
	// Several steps can run the same inner plan. Only the first one shows it, because each level of nesting would multiply the copies.
	isShown := map[*exec.Plan]bool{}
	var last func(p *exec.Plan) []*Step
	last = func(p *exec.Plan) (previous []*Step) {
		if isShown[p] {
			return nil
		}
		isShown[p] = true
		for _, step := range p.Steps {
			s := &Step{Operator: step.Name, Details: transaction.Shorten(step.Details(), maxDetails), EstimatedRows: step.EstimatedRows}
			s.Inputs = previous
			for _, inner := range step.Inner {
				s.Inputs = append(s.Inputs, last(inner)...)
			}
			setCosts(s, step.ID)
			previous = []*Step{s}
		}
		return previous
	}
	result.Inputs = last(c.Root)
	setCosts(result, 0)
	if len(result.Inputs) > 0 {
		result.Rows, result.EstimatedRows = result.Inputs[0].Rows, result.Inputs[0].EstimatedRows
	}
	return result
}
