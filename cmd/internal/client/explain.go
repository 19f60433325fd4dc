package client

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/query/plan"
)

// withRequestFlag adds an option to the metadata of a request if enabled is set. word is debug, explain or profile.
func withRequestFlag(ctx context.Context, word string, enabled bool) context.Context {
	if !enabled {
		return ctx
	}
	return metadata.AppendToOutgoingContext(ctx, word, "true")
}

// printPlan prints the plan in a response as a tree. word is the key of the plan in the response headers.
func printPlan(out io.Writer, resp *api.Response, word string) error {
	list := resp.Hdrs[word].GetValue()
	if len(list) == 0 {
		return fmt.Errorf("response has no %s data: the server may be older than this command", word)
	}
	var steps []*plan.Step
	if err := json.Unmarshal([]byte(list[0]), &steps); err != nil {
		return fmt.Errorf("cannot parse the plan: %w", err)
	}
	var b strings.Builder
	for _, s := range steps {
		writeStep(&b, s, "", "")
	}
	_, err := io.WriteString(out, b.String())
	return err
}

// writeStep prints a step of a plan and its children. first is the prefix of the step's own line, and rest the prefix of all
// lines below it.
func writeStep(b *strings.Builder, s *plan.Step, first, rest string) {
	fmt.Fprintf(b, "%s%s: %s", first, s.Name, s.Operation)
	if s.Filter != "" {
		fmt.Fprintf(b, "  filter %s", s.Filter)
	}
	if len(s.After) > 0 {
		fmt.Fprintf(b, "  after %s", strings.Join(s.After, ", "))
	}
	if c := s.Cost; c != nil {
		fmt.Fprintf(b, "  [%d rows, %d lists, %d cached, %d rounds, %v]", c.Rows, c.Lists, c.CacheHits, c.Rounds, c.Time.Round(time.Microsecond))
	}
	b.WriteByte('\n')
	below := "│ "
	if len(s.Steps) == 0 {
		below = "  "
	}
	for _, n := range s.Notes {
		fmt.Fprintf(b, "%s%s(%s)\n", rest, below, n)
	}
	for i, c := range s.Steps {
		if i == len(s.Steps)-1 {
			writeStep(b, c, rest+"└ ", rest+"  ")
			continue
		}
		writeStep(b, c, rest+"├ ", rest+"│ ")
	}
}
