package lint

import (
	"go/ast"
	"strings"
	"testing"
)

// maxFields is the maximum number of fields of a struct. The methods of a type share its fields, so a type with more of them probably has
// several jobs. The number of methods has no limit.
const maxFields = 20

// largeStructs has the structs with more than maxFields fields, and their numbers. Do not add a struct, or raise a number.
var largeStructs = map[string]int{
	"alpha.Config":        33,
	"alpha.Node":          23,
	"alpha/server.Config": 24,
	"alpha/shard.State":   21,
	"query/plan.Node":     25,
	"raftgroup.Group":     30,
}

// No struct of the product has too many fields.
func TestFieldCounts(t *testing.T) {
	counts := map[string]int{}
	for _, f := range source(t) {
		if !f.product() {
			continue
		}
		ast.Inspect(f.syntax, func(n ast.Node) bool {
			if spec, ok := n.(*ast.TypeSpec); ok {
				if s, ok := spec.Type.(*ast.StructType); ok {
					counts[f.pkg+"."+spec.Name.Name] = countFields(s)
				}
			}
			return true
		})
	}
	for name, n := range counts {
		if limit := max(maxFields, largeStructs[name]); n > limit {
			t.Errorf("%s has %d fields, more than %d: move some into a part with its own methods", name, n, limit)
		}
	}
	for name, n := range largeStructs {
		if counts[name] < n {
			t.Errorf("%s has fewer than %d fields: lower its number in largeStructs, or remove it", name, n)
		}
	}
}

// countFields returns the number of fields that are not deprecated.
func countFields(s *ast.StructType) (n int) {
	for _, f := range s.Fields.List {
		if !strings.Contains(f.Doc.Text(), "Deprecated:") {
			n += max(len(f.Names), 1)
		}
	}
	return n
}
