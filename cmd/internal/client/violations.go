package client

import (
	"context"
	"fmt"
	"io"
	"strings"

	"dragg/graphql/model"
	"dragg/load/convert"
)

// listViolations prints the violations of @unique in one snapshot, and the directives that have no effect. It returns an error if there
// are any.
func (c *Client) listViolations(ctx context.Context, out io.Writer) error {
	query, n := c.Snapshot(), 0
	report := func(text string) {
		n++
		_, _ = fmt.Fprintln(out, text) // the command fails in any case
	}
	stored, err := convert.Violations(ctx, query, report)
	if err != nil {
		return err
	}
	text, err := convert.GraphQLSchema(ctx, query)
	if err != nil {
		return err
	}
	if strings.TrimSpace(text) != "" {
		m, errs := model.ParseStored(text)
		if len(errs) > 0 {
			return fmt.Errorf("reading the GraphQL schema: %w", errs)
		}
		for _, directive := range m.Unenforced(stored) {
			report(directive + " is only in the GraphQL schema, and has no effect: upload that schema again")
		}
	}
	if n > 0 {
		return fmt.Errorf("violations: %d; correct the data or the schema", n)
	}
	_, err = fmt.Fprintln(out, "No data violates @unique.")
	return err
}
