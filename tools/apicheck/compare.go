package main

import (
	"cmp"
	"fmt"
	"go/constant"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// modulePrefix begins the paths of the packages whose types can move. The types of other modules are compared by their names.
const modulePrefix = "dragg/"

// comparison finds the incompatible changes between two versions of a module.
//
// Each defined type of the old version has one successor, which must take its place everywhere. It is the type that the old name denotes
// in the new version. For a type that programs cannot name, it is the type that replaces its first use.
type comparison struct {
	successors map[*types.Named]types.Type
	reached    []*types.Named // the keys of successors, in the order of their discovery
	changes    []string
}

// compare returns a line for each incompatible change.
func compare(before, now module) []string {
	c := &comparison{successors: map[*types.Named]types.Type{}}
	var definitions, others [][2]types.Object
	for _, path := range slices.Sorted(maps.Keys(before)) {
		if now[path] == nil {
			c.report(path, "removed")
			continue
		}
		for _, name := range before[path].Scope().Names() {
			old, current := before[path].Scope().Lookup(name), now[path].Scope().Lookup(name)
			typeName, isType := old.(*types.TypeName)
			switch {
			case !old.Exported():
			case current == nil:
				c.report(nameOf(old), "removed")
			case isType && !typeName.IsAlias():
				definitions = append(definitions, [2]types.Object{old, current})
			case isType:
				others = slices.Insert(others, 0, [2]types.Object{old, current}) // an alias can be the only name of an internal type
			default:
				others = append(others, [2]types.Object{old, current})
			}
		}
	}
	for _, pair := range append(definitions, others...) {
		c.compareObjects(pair[0], pair[1])
	}
	for i := 0; i < len(c.reached); i++ { // the list grows meanwhile
		c.compareDefinitions(c.reached[i], c.successors[c.reached[i]])
	}
	c.compareImplementations()
	return c.changes
}

func nameOf(o types.Object) string { return o.Pkg().Path() + "." + o.Name() }

func (c *comparison) report(name, format string, args ...any) {
	c.changes = append(c.changes, name+": "+fmt.Sprintf(format, args...))
}

// compareObjects compares two declarations of the same exported name.
func (c *comparison) compareObjects(old, now types.Object) {
	oldKind, kind := kindOf(old), kindOf(now)
	if oldKind != kind && (oldKind != "func" || kind != "var") {
		c.report(nameOf(old), "changed from %s to %s", oldKind, kind)
		return
	}
	if !c.compareTypes(nameOf(old), old.Type(), now.Type()) || kind != "const" {
		return
	}
	if a, b := old.(*types.Const).Val(), now.(*types.Const).Val(); !constant.Compare(a, token.EQL, b) {
		c.report(nameOf(old), "value changed from %s to %s", a, b)
	}
}

// kindOf returns const, var, func or type.
func kindOf(o types.Object) string { return strings.Fields(o.String())[0] }

// compareTypes reports a change and returns false, unless the types correspond.
func (c *comparison) compareTypes(name string, old, now types.Type) bool {
	if c.correspond(old, now) {
		return true
	}
	c.report(name, "changed from %s to %s", types.Unalias(old), types.Unalias(now))
	return false
}

// compareDefinitions compares the content and the methods of a defined type with those of its successor.
func (c *comparison) compareDefinitions(old *types.Named, now types.Type) {
	name := nameOf(old.Obj())
	if named, ok := now.(*types.Named); ok && !c.correspondParameters(old.TypeParams(), named.TypeParams()) {
		c.report(name, "changed its type parameters")
	}
	switch content := old.Underlying().(type) {
	case *types.Struct:
		c.compareFields(name, old, now)
	case *types.Interface:
		c.compareInterfaces(name, content, now)
	default:
		c.compareTypes(name, content, now.Underlying())
	}
	c.compareMethods(name, old, now)
}

// compareMethods checks that a type and its pointer have kept their exported methods.
func (c *comparison) compareMethods(name string, old, now types.Type) {
	ofValue, ofPointer := types.NewMethodSet(now), types.NewMethodSet(types.NewPointer(now))
	for _, receiver := range []types.Type{old, types.NewPointer(old)} {
		for m := range types.NewMethodSet(receiver).Methods() {
			if !m.Obj().Exported() {
				continue
			}
			method := m.Obj().Name()
			current := cmp.Or(ofValue.Lookup(nil, method), ofPointer.Lookup(nil, method))
			if current == nil {
				c.report(name+"."+method, "removed")
				continue
			}
			c.compareTypes(name+"."+method, m.Type(), current.Type())
			if receiver == old && ofValue.Lookup(nil, method) == nil {
				c.report(name+"."+method, "now needs a pointer as its receiver")
			}
		}
	}
}

// compareFields checks that selectors, literals with keys, and comparisons of a struct still compile.
func (c *comparison) compareFields(name string, old, now types.Type) {
	if _, ok := now.Underlying().(*types.Struct); !ok {
		c.report(name, "changed from a struct to %s", now.Underlying())
		return
	}
	if types.Comparable(old) && !types.Comparable(now) {
		c.report(name, "is no longer comparable")
	}
	for _, field := range fieldNames(old, map[types.Type]bool{}) {
		before, oldPath, _ := types.LookupFieldOrMethod(old, true, nil, field)
		current, path, _ := types.LookupFieldOrMethod(now, true, nil, field)
		_, wasField := before.(*types.Var)
		_, isField := current.(*types.Var)
		switch {
		case !wasField: // it is ambiguous, or hidden by a method
		case !isField:
			c.report(name+"."+field, "removed")
		case len(oldPath) == 1 && len(path) > 1:
			c.report(name+"."+field, "moved to an embedded struct, so that literals cannot set it")
		default:
			c.compareTypes(name+"."+field, before.Type(), current.Type())
		}
	}
}

// fieldNames returns the names of the exported fields of a struct and of those that it embeds.
func fieldNames(t types.Type, seen map[types.Type]bool) (names []string) {
	if pointer, ok := types.Unalias(t).(*types.Pointer); ok {
		t = pointer.Elem()
	}
	content, ok := t.Underlying().(*types.Struct)
	if !ok || seen[content] {
		return nil
	}
	seen[content] = true
	for field := range content.Fields() {
		if field.Exported() {
			names = append(names, field.Name())
		}
		if field.Embedded() {
			names = append(names, fieldNames(field.Type(), seen)...)
		}
	}
	return names
}

// compareInterfaces checks that the types of programs still implement an interface.
func (c *comparison) compareInterfaces(name string, old *types.Interface, now types.Type) {
	current, ok := now.Underlying().(*types.Interface)
	switch {
	case !ok:
		c.report(name, "changed from an interface to %s", now.Underlying())
	case !old.IsMethodSet() || !current.IsMethodSet():
		c.compareTypes(name, old, current)
	case !isSealed(old):
		for m := range current.Methods() {
			if types.NewMethodSet(old).Lookup(m.Pkg(), m.Name()) == nil {
				c.report(name+"."+m.Name(), "added to an interface")
			}
		}
	}
}

// isSealed reports whether an interface has an unexported method, so that programs cannot implement it.
func isSealed(i *types.Interface) bool {
	return slices.ContainsFunc(slices.Collect(i.Methods()), func(m *types.Func) bool { return !m.Exported() })
}

// compareImplementations checks that types still implement the sealed interfaces. For the others, that follows from the exported methods.
func (c *comparison) compareImplementations() {
	for _, sealed := range c.reached {
		old, wasInterface := sealed.Underlying().(*types.Interface)
		now, isInterface := c.successors[sealed].Underlying().(*types.Interface)
		if !wasInterface || !isInterface || !isSealed(old) {
			continue
		}
		for _, t := range c.reached {
			if t.TypeParams().Len() > 0 {
				continue // types.Implements needs an instance
			}
			if types.Implements(t, old) && !types.Implements(c.successors[t], now) ||
				types.Implements(types.NewPointer(t), old) && !types.Implements(types.NewPointer(c.successors[t]), now) {
				c.report(nameOf(t.Obj()), "no longer implements %s", sealed)
			}
		}
	}
}
