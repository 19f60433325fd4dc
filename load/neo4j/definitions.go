package neo4j

import (
	"context"
	"fmt"
	"slices"

	driver "github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/internal/fault"
)

// definition is an index or a constraint of the source.
type definition struct{ kind, name, statement string }

// readDefinitions returns the constraints, and the indexes that do not come with a constraint or with every database.
func (c *copier) readDefinitions(ctx context.Context) (all []definition, _ error) {
	for _, show := range [][2]string{{"constraint", "SHOW CONSTRAINTS YIELD *"}, {"index", "SHOW INDEXES YIELD *"}} {
		err := c.source.each(ctx, show[1], func(r *driver.Record) error {
			row := r.AsMap()
			statement, _ := row["createStatement"].(string)
			d := definition{show[0], fmt.Sprint(row["name"]), statement}
			if row["type"] != "LOOKUP" && !slices.ContainsFunc(all, func(other definition) bool { return other.name == d.name }) {
				all = append(all, d)
			}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("%s at the source: %w; the import needs Neo4j 4.4 or later, and a user who may run this", show[1], err)
		}
	}
	return all, nil
}

// createDefinitions creates the indexes and constraints, and names those that the target refuses.
func (c *copier) createDefinitions(ctx context.Context, all []definition) error {
	created := 0
	for _, d := range all {
		switch _, err := c.query(ctx, d.statement, nil); {
		case err == nil:
			created++
			c.print("created the %s %s", d.kind, d.name)
		case fault.ClassOf(err) == fault.Invalid:
			c.leaveOut(fmt.Sprintf("the %s %s: %v\n  %s", d.kind, d.name, err, d.statement))
		default:
			return fmt.Errorf("the data is copied, but only %d of %d indexes and constraints: %s: %w", created, len(all), d.statement, err)
		}
	}
	return nil
}
