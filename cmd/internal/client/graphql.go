package client

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/graphql/propose"
	"dragg/internal/fault"
	"dragg/schema"
)

// GraphQL returns the command for GraphQL schemas.
func GraphQL() *cobra.Command {
	cmd := &cobra.Command{Use: "graphql", Short: "Work with GraphQL schemas"}
	cmd.AddCommand(generateGraphQL())
	return cmd
}

func generateGraphQL() *cobra.Command {
	dst := &Target{}
	cmd := &cobra.Command{
		Use: "generate", Short: "Propose a GraphQL schema for the existing data", Args: cobra.NoArgs,
		Long: "Propose a GraphQL schema for the types of the existing data. The command changes nothing. It reads samples of the data to find\n" +
			"the types at the end of edges. Edit the result, and upload it to /admin/schema.",
		Example: "  dragg graphql generate > schema.graphql\n" +
			"  curl localhost:8080/admin/schema --data-binary @schema.graphql",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return WithClient(cmd.Context(), dst, false, func(c *Client) error {
				text, err := proposeGraphQL(cmd.Context(), c)
				if err != nil {
					return err
				}
				_, err = fmt.Fprintln(cmd.OutOrStdout(), text)
				return err
			})
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	return cli.Configurable(cmd)
}

func proposeGraphQL(ctx context.Context, c *Client) (string, error) {
	s := &graphQLSamples{ctx: ctx, client: c}
	raw, err := s.query("schema {}")
	if err != nil {
		return "", err
	}
	definitions, err := schema.ParseJSON(raw)
	if err != nil {
		return "", err
	}
	return propose.Schema(definitions, s)
}

// graphQLSamples reads samples of the data in a cluster.
type graphQLSamples struct {
	ctx    context.Context //nolint:containedctx // lives no longer than the command
	client *Client
}

func (s *graphQLSamples) query(text string) ([]byte, error) {
	r, err := s.client.Dgraph.Query(s.ctx, &api.Request{Query: text, ReadOnly: true})
	return r.GetJson(), fault.FromGRPC(err)
}

// maxSamples is the maximum number of graph nodes in a sample.
const maxSamples = 200

// Targets implements propose.Samples.
func (s *graphQLSamples) Targets(typeName, predicate string) ([]string, error) {
	name := "<" + predicate + ">"
	if predicate[0] == '~' {
		name = "~<" + predicate[1:] + ">"
	}
	raw, err := s.query(fmt.Sprintf(
		"{ q(func: type(<%s>), first: %d) @filter(has(%s)) { edges: %[3]s (first: 5) { types: dgraph.type } } }", typeName, maxSamples, name))
	if err != nil {
		return nil, err
	}
	type node struct{ Types []string }
	var found struct {
		Q []struct{ Edges json.RawMessage }
	}
	if err := json.Unmarshal(raw, &found); err != nil {
		return nil, err
	}
	var types []string
	for _, q := range found.Q {
		var list []node
		if json.Unmarshal(q.Edges, &list) != nil { // a single edge is no list
			list = make([]node, 1)
			if err := json.Unmarshal(q.Edges, &list[0]); err != nil {
				return nil, err
			}
		}
		for _, n := range list {
			for _, t := range n.Types {
				if !slices.Contains(types, t) {
					types = append(types, t)
				}
			}
		}
	}
	return types, nil
}

// maxLanguages is the maximum number of fields for the languages of a predicate.
const maxLanguages = 3

// Languages implements propose.Samples.
func (s *graphQLSamples) Languages(predicate string) ([]string, error) {
	raw, err := s.query(fmt.Sprintf("{ q(func: has(<%s>@.), first: %d) { <%[1]s>@* } }", predicate, maxSamples))
	if err != nil {
		return nil, err
	}
	var found struct{ Q []map[string]any }
	if err := json.Unmarshal(raw, &found); err != nil {
		return nil, err
	}
	counts := map[string]int{}
	for _, node := range found.Q {
		for key := range node {
			_, lang, _ := strings.Cut(strings.TrimPrefix(key, predicate), "@")
			counts[lang]++
		}
	}
	if len(counts) == 0 {
		return []string{""}, nil
	}
	languages := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(counts[b]-counts[a], strings.Compare(a, b))
	})
	return languages[:min(maxLanguages, len(languages))], nil
}

// Shape implements propose.Samples.
func (s *graphQLSamples) Shape(predicate string) (string, error) {
	raw, err := s.query(fmt.Sprintf("{ q(func: has(<%s>), first: 1) { shape: <%[1]s> } }", predicate))
	if err != nil {
		return "", err
	}
	var found struct {
		Q []struct{ Shape struct{ Type string } }
	}
	if err := json.Unmarshal(raw, &found); err != nil || len(found.Q) == 0 {
		return "", nil //nolint:nilerr // without a shape, the proposal contains the default type
	}
	return found.Q[0].Shape.Type, nil
}
