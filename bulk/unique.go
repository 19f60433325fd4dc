package bulk

import (
	"context"
	"errors"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/embedded/nodes"
)

// The directives @unique of types can only be checked when all lists are written. So the load removes them before, and adds them again as a
// schema change.

// removeRules removes the directives @unique of all types. It returns the complete definitions of these types, or "" if there are none.
func (c *client) removeRules(ctx context.Context) (string, error) {
	var with, without []byte
	for _, t := range c.node.Schema().Types() {
		if plain := *t; len(t.Unique) > 0 {
			plain.Unique = nil
			with, without = append(t.AppendText(with), '\n'), append(plain.AppendText(without), '\n')
		}
	}
	if with == nil {
		return "", nil
	}
	return string(with), c.Alter(ctx, &api.Operation{Schema: string(without)})
}

// addRules starts the nodes of the complete database, and defines the types.
func addRules(ctx context.Context, cfg Config, types string) (err error) {
	cfg.Zero.Metrics, cfg.Alpha.Metrics = nil, nil // these registries contain the metrics of the first start, and refuse them again
	n, err := startNodes(ctx, cfg)
	defer func() { err = errors.Join(err, n.Stop()) }()
	if err != nil {
		return err
	}
	for _, a := range cfg.MoreGroups {
		a.MemoryBytes, a.Metrics = a.MemoryBytes/int64(len(cfg.MoreGroups)), nil
		if err := n.AddGroup(ctx, a); err != nil {
			return err
		}
	}
	if err := n.Alphas[0].Executor().Alter(ctx, access.System(0), &api.Operation{Schema: types}); err != nil {
		return fmt.Errorf("the database contains all data, but its types lack @unique: %w", err)
	}
	return nil
}

// startNodes starts the Zero and the first Alpha. The caller must call Stop, also after an error.
func startNodes(ctx context.Context, cfg Config) (*nodes.Nodes, error) {
	var addresses []string
	for _, a := range cfg.MoreGroups {
		addresses = append(addresses, a.Address)
	}
	cfg.Zero.RebalanceInterval = -1 // a tablet must stay where its lists are written
	return nodes.Start(ctx, cfg.Zero, cfg.Alpha, addresses...)
}
