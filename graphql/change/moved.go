package change

import (
	"time"

	"dragg/dql"
	"dragg/graphql/model"
)

// Deprecated: Use Options.Add.
func Add(t *model.Type, input []any, upsert bool, now time.Time) (*Change, error) {
	return Options{Upsert: upsert, Now: now}.Add(t, input)
}

// Deprecated: Use Options.Update.
func Update(t *model.Type, block *dql.Block, set, remove map[string]any, now time.Time) (*Patch, error) {
	return Options{Now: now}.Update(t, block, set, remove)
}
