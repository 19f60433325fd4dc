package adapter

import (
	"context"
	"strings"
)

// neighborOf returns the name of another adapter that identifies rows by the same predicate as a table, or "". A node that the table lacks
// may then be a row of the other database, and that adapter would pass its deletion on.
func (sd *sides) neighborOf(ctx context.Context, t *TableMapping) (string, error) {
	states, err := readStates(ctx, sd.cfg.Client)
	if err != nil {
		return "", err
	}
	for _, s := range states {
		if s.Name == sd.mapping.Name {
			continue
		}
		var tables map[string]*copiedTable
		if err := decode(tablesPredicate, s.Tables, &tables); err != nil {
			return "", err
		}
		for _, other := range tables {
			if _, key := other.identity(); key == t.Key+t.Edge {
				return s.Name, nil
			}
		}
	}
	return "", nil
}

// identity returns the type of the table's nodes, and the predicate that identifies its rows. See TableMapping.shape.
func (t *copiedTable) identity() (typ, key string) {
	for _, shape := range t.Columns {
		words := strings.Split(shape, " ") // type, list, predicate of the column, "key", type of the node, predicate of the key
		if len(words) > 5 && words[3] == "key" {
			return words[4], words[5]
		}
	}
	return "", ""
}

// mayDeleteUnnamed reports whether the adapter may delete nodes of a table whose keys the database has not named, as for TRUNCATE. If the
// graph had no rows before the first copy, the database has received those of a neighbor too.
func (sd *sides) mayDeleteUnnamed(ctx context.Context, t *TableMapping, ownRows bool) (bool, error) {
	if ownRows {
		return true, nil
	}
	neighbor, err := sd.neighborOf(ctx, t)
	if neighbor != "" {
		sd.cfg.Logger.Warn("keeping nodes that may be rows of another adapter", "table", t.table.Name, "adapter", neighbor)
	}
	return neighbor == "" && err == nil, err
}
