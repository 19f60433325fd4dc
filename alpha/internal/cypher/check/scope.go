package check

import (
	"slices"

	"github.com/agnivade/levenshtein"

	"dragg/alpha/internal/cypher/syntax"
)

// scope contains variables by their names.
type scope struct {
	// outer contains the variables that are visible unless this scope has their names. For the scope of a query, WITH does not remove
	// them. It may be nil.
	outer *scope
	names []string // in the order of their definitions
	slots map[string]int
	// keepsOrder reports that * lists the variables in the order of their definitions, and not by name.
	keepsOrder bool
}

func (s *scope) add(name string, slot int) {
	if s.slots == nil {
		s.slots = map[string]int{}
	}
	if s.slots[name] == 0 {
		s.names = append(s.names, name)
	}
	s.slots[name] = slot
}

// find returns the slot of a variable, or 0.
func (s *scope) find(name string) int {
	for ; s != nil; s = s.outer {
		if slot := s.slots[name]; slot != 0 {
			return slot
		}
	}
	return 0
}

// flattened returns a scope that has all visible variables as its own.
func (s *scope) flattened() *scope {
	all := &scope{}
	for level := s; level != nil; level = level.outer {
		for _, name := range level.names {
			all.add(name, s.find(name))
		}
	}
	return all
}

// hasSlot reports whether a visible variable has a slot.
func (s *scope) hasSlot(slot int) bool {
	return s != nil && (slices.ContainsFunc(s.names, func(name string) bool { return s.slots[name] == slot }) || s.outer.hasSlot(slot))
}

// allocate gives a variable a new slot.
func (c *checker) allocate(v *syntax.Expr, t staticType) {
	v.Slot = len(c.Slots)
	c.Slots = append(c.Slots, Slot{Name: v.Name, typ: t})
}

// declare adds a variable that has a slot to the scope. Its name must be new.
func (c *checker) declare(v *syntax.Expr) {
	if v.Name == "" {
		return
	}
	if c.scope.find(v.Name) != 0 {
		c.failAt(v.Pos, "the variable %s is already defined: choose another name", v)
	}
	c.scope.add(v.Name, v.Slot)
}

// define adds a new variable to the scope.
func (c *checker) define(v *syntax.Expr, t staticType) {
	c.allocate(v, t)
	c.declare(v)
}

// resolve sets the slot of a variable that an expression names.
func (c *checker) resolve(v *syntax.Expr) {
	if v.Slot == 0 {
		v.Slot = c.scope.find(v.Name)
	}
	if v.Slot == 0 {
		c.failAt(v.Pos, "the variable %s is not defined%s", v, c.hintFor(v.Name))
	}
	for _, s := range c.subqueries {
		if v.Slot < s.firstSlot && !slices.Contains(s.expr.Outer, v.Slot) {
			s.expr.Outer = append(s.expr.Outer, v.Slot)
		}
	}
}

// use resolves a variable whose value is needed, and returns its type.
func (c *checker) use(v *syntax.Expr) staticType {
	c.resolve(v)
	if v.Slot == 0 {
		return anyType
	}
	c.Slots[v.Slot].Uses++
	return c.Slots[v.Slot].typ
}

func (c *checker) hintFor(name string) string {
	if c.err != nil {
		return ""
	}
	if slices.ContainsFunc(c.Slots, func(s Slot) bool { return s.Name == name }) {
		return " here: pass it on with WITH, or import it into the subquery"
	}
	return suggestion(name, c.scope.flattened().names)
}

// suggestion returns a question that names the most similar of some names, or "" if none is similar.
func suggestion(name string, names []string) string {
	const longest = 100
	best, least := "", min(len(name)/3, 2)+1
	for _, other := range names {
		if len(name) > longest || len(other) > longest {
			continue
		}
		if distance := levenshtein.ComputeDistance(name, other); distance < least || distance == least && best != "" && other < best {
			best, least = other, distance
		}
	}
	if best == "" {
		return ""
	}
	return ": did you mean " + best + "?"
}
