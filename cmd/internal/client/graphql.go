package client

import (
	"context"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/graphql/propose"
	"dragg/internal/fault"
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
	return propose.ForDatabase(func(text string) ([]byte, error) {
		r, err := c.Dgraph.Query(ctx, &api.Request{Query: text, ReadOnly: true})
		return r.GetJson(), fault.FromGRPC(err)
	})
}
