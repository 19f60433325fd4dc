package client

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/txn"
)

// cypherStep is a step in the plan of a Cypher statement.
type cypherStep struct {
	Operator, Details string
	EstimatedRows     json.Number `json:"estimated_rows"`
	Cost              struct {
		Rows, Lists, Rounds int
		Time                time.Duration `json:"time_ns"`
	}
	Plans [][]cypherStep
}

// planText returns the plan in the response to a statement as a table, or "" if it has none. Rows pass the steps from top to bottom.
func planText(resp *api.Response) (string, error) {
	header, text := []string{"step", "estimated rows"}, txn.PlanHeader(resp, txn.ProfileWord)
	isProfile := text != nil
	if isProfile {
		header = append(header, "rows", "lists", "rounds", "time")
	} else if text = txn.PlanHeader(resp, txn.ExplainWord); text == nil {
		return "", nil
	}
	var steps []cypherStep
	if err := json.Unmarshal(text, &steps); err != nil {
		return "", fmt.Errorf("cannot parse the plan: %w", err)
	}
	var b strings.Builder
	writeTable(&b, append(header, "details"), planRows(steps, "", "", isProfile), func(i int) bool { return i > 0 && i < len(header) })
	return b.String(), nil
}

// planRows returns the rows for steps and the plans that they run. first is the prefix of the first row, and rest that of the others.
func planRows(steps []cypherStep, first, rest string, isProfile bool) (rows [][]string) {
	for _, s := range steps {
		row := []string{first + s.Operator, s.EstimatedRows.String()}
		if isProfile {
			c := s.Cost
			row = append(row, strconv.Itoa(c.Rows), strconv.Itoa(c.Lists), strconv.Itoa(c.Rounds), c.Time.Round(time.Microsecond).String())
		}
		rows, first = append(rows, append(row, s.Details)), rest
		for i, inner := range s.Plans {
			if i == len(s.Plans)-1 {
				rows = append(rows, planRows(inner, rest+"└ ", rest+"  ", isProfile)...)
			} else {
				rows = append(rows, planRows(inner, rest+"├ ", rest+"│ ", isProfile)...)
			}
		}
	}
	return rows
}
