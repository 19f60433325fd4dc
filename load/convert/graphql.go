package convert

import (
	"context"
	"encoding/json"
	"fmt"
)

// GraphQLSchema returns the GraphQL schema of a cluster with the API of Dgraph. It returns "" if there is none that the user may read.
func GraphQLSchema(ctx context.Context, query QueryFunc) (string, error) {
	raw, err := withRetries(query)(ctx, "{ q(func: has(dgraph.graphql.schema), first: 1) { text: dgraph.graphql.schema } }", 0)
	var result struct{ Q []struct{ Text string } }
	if err == nil {
		err = json.Unmarshal(raw, &result)
	}
	if err != nil {
		return "", fmt.Errorf("reading the GraphQL schema: %w", err)
	}
	if len(result.Q) == 0 {
		return "", nil
	}
	return result.Q[0].Text, nil
}
