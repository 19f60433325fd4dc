package lint

import (
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// maxUnrelatedIfs is the number of if statements in the programs whose first statement has nothing to do with their condition. It may
// only shrink.
const maxUnrelatedIfs = 219

// An if such as "if total += n; err != nil" hides a side effect. Its first statement belongs on a line of its own.
func TestIfHidesNoSideEffect(t *testing.T) {
	var places []string
	for _, f := range source(t) {
		ast.Inspect(f.syntax, func(n ast.Node) bool {
			if s, ok := n.(*ast.IfStmt); ok && f.product() && s.Init != nil && !setsCondition(s) {
				places = append(places, fmt.Sprintf("%s:%d", f.path, f.line(s.Pos())))
			}
			return true
		})
	}
	switch n := len(places); {
	case n > maxUnrelatedIfs:
		t.Errorf("%d if statements begin with a statement that their condition does not use, and the limit is %d; "+
			"put the new one on its own line:\n%s", n, maxUnrelatedIfs, strings.Join(places, "\n"))
	case n < maxUnrelatedIfs:
		t.Errorf("lower maxUnrelatedIfs to %d", n)
	}
}

// setsCondition reports whether the first statement of an if assigns something that its condition uses.
func setsCondition(s *ast.IfStmt) (found bool) {
	var assigned []ast.Expr
	switch first := s.Init.(type) {
	case *ast.AssignStmt:
		assigned = first.Lhs
	case *ast.IncDecStmt:
		assigned = []ast.Expr{first.X}
	}
	ast.Inspect(s.Cond, func(n ast.Node) bool {
		if used, ok := n.(ast.Expr); ok {
			found = found || slices.ContainsFunc(assigned, func(e ast.Expr) bool { return types.ExprString(e) == types.ExprString(used) })
		}
		return !found
	})
	return found
}

// A directive for a linter that does not run claims a check that does not exist.
func TestDirectivesNameLintersThatRun(t *testing.T) {
	running := []string{"errcheck", "errorlint", "nilerr", "staticcheck", "usetesting"}
	directive := regexp.MustCompile(`//nolint:(\w[\w,]*)`)
	for _, f := range source(t) {
		for _, m := range directive.FindAllSubmatch(f.text, -1) {
			for name := range strings.SplitSeq(string(m[1]), ",") {
				if !slices.Contains(running, name) {
					t.Errorf("%s: the linter %s does not run: keep only the reason as a comment", f.path, name)
				}
			}
		}
	}
}
