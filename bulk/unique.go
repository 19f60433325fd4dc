package bulk

import (
	"context"
	"errors"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
)

// The directives @unique of types can only be checked when all lists are written. So the load removes them before, and adds them again as a
// schema change.

// removeRules removes the directives @unique of all types. It returns the complete definitions of these types, or "" if there are none.
func (c *client) removeRules(ctx context.Context) (string, error) {
	var with, without []byte
	for _, t := range c.node.Schema().Types() {
		if plain := *t; len(t.Unique) > 0 {
			plain.Unique = nil
			if len(t.Named) > 0 { // a new definition would keep the constraints that have names
				if err := c.Alter(ctx, &api.Operation{DropOp: api.Operation_TYPE, DropValue: t.Name}); err != nil {
					return "", err
				}
			}
			with, without = append(t.AppendText(with), '\n'), append(plain.AppendText(without), '\n')
		}
	}
	if with == nil {
		return "", nil
	}
	return string(with), c.Alter(ctx, &api.Operation{Schema: string(without)})
}

// ErrLacksUnique reports a load that is complete, except for the directives @unique of types.
var ErrLacksUnique = errors.New("the database contains all data, but its types lack @unique")

// addRules starts the nodes of the complete database, and defines the types.
func addRules(ctx context.Context, cfg Config, types string) (err error) {
	n, err := restartNodes(ctx, cfg)
	defer func() { err = errors.Join(err, n.Stop()) }()
	if err != nil {
		return err
	}
	if err := n.Alphas[0].Executor().Alter(ctx, access.System(0), &api.Operation{Schema: types}); err != nil {
		return fmt.Errorf("%w: %w", ErrLacksUnique, err)
	}
	return nil
}
