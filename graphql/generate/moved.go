package generate

import (
	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graphql/model"
)

// Deprecated: Use Options.Schema with AllQueries.
func RuleSchema(m *model.Model) (*ast.Schema, error) { return Options{AllQueries: true}.Schema(m) }
