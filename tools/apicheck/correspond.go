package main

import (
	"go/types"
	"iter"
	"slices"
	"strings"
)

// correspond reports whether now is identical to old, after each defined type in old has been replaced by its successor.
func (c *comparison) correspond(old, now types.Type) bool {
	now = types.Unalias(now)
	switch old := types.Unalias(old).(type) {
	case *types.Named:
		return c.correspondNamed(old, now)
	case *types.Pointer:
		now, ok := now.(*types.Pointer)
		return ok && c.correspond(old.Elem(), now.Elem())
	case *types.Slice:
		now, ok := now.(*types.Slice)
		return ok && c.correspond(old.Elem(), now.Elem())
	case *types.Array:
		now, ok := now.(*types.Array)
		return ok && old.Len() == now.Len() && c.correspond(old.Elem(), now.Elem())
	case *types.Chan:
		now, ok := now.(*types.Chan)
		return ok && old.Dir() == now.Dir() && c.correspond(old.Elem(), now.Elem())
	case *types.Map:
		now, ok := now.(*types.Map)
		return ok && c.correspond(old.Key(), now.Key()) && c.correspond(old.Elem(), now.Elem())
	case *types.Signature:
		now, ok := now.(*types.Signature)
		return ok && c.correspondSignatures(old, now)
	case *types.Struct:
		now, ok := now.(*types.Struct)
		return ok && equal(old.Fields(), now.Fields(), func(a, b *types.Var) bool {
			return a.Name() == b.Name() && a.Embedded() == b.Embedded() && c.correspond(a.Type(), b.Type())
		})
	case *types.Interface:
		now, ok := now.(*types.Interface)
		return ok && c.correspondInterfaces(old, now)
	case *types.Union:
		now, ok := now.(*types.Union)
		return ok && equal(old.Terms(), now.Terms(), func(a, b *types.Term) bool {
			return a.Tilde() == b.Tilde() && c.correspond(a.Type(), b.Type())
		})
	case *types.TypeParam:
		now, ok := now.(*types.TypeParam)
		return ok && old.Index() == now.Index()
	default:
		return types.Identical(old, now)
	}
}

// correspondNamed makes now the successor of old, if old has none yet.
func (c *comparison) correspondNamed(old *types.Named, now types.Type) bool {
	named, isNamed := now.(*types.Named)
	if old.TypeArgs().Len() > 0 {
		return isNamed && c.correspond(old.Origin(), named.Origin()) && equal(old.TypeArgs().Types(), named.TypeArgs().Types(), c.correspond)
	}
	if pkg := old.Obj().Pkg(); pkg == nil || !strings.HasPrefix(pkg.Path(), modulePrefix) {
		return isNamed && old.String() == named.String()
	}
	if isNamed && old.TypeParams().Len() > 0 {
		now = named.Origin() // a generic alias denotes an instance
	}
	if successor := c.successors[old]; successor != nil {
		return types.Identical(successor, now)
	}
	c.successors[old], c.reached = now, append(c.reached, old)
	return true
}

func (c *comparison) correspondSignatures(old, now *types.Signature) bool {
	sameType := func(a, b *types.Var) bool { return c.correspond(a.Type(), b.Type()) }
	return old.Variadic() == now.Variadic() && c.correspondParameters(old.TypeParams(), now.TypeParams()) &&
		equal(old.Params().Variables(), now.Params().Variables(), sameType) &&
		equal(old.Results().Variables(), now.Results().Variables(), sameType)
}

func (c *comparison) correspondParameters(old, now *types.TypeParamList) bool {
	return equal(old.TypeParams(), now.TypeParams(), func(a, b *types.TypeParam) bool { return c.correspond(a.Constraint(), b.Constraint()) })
}

func (c *comparison) correspondInterfaces(old, now *types.Interface) bool {
	if (!old.IsMethodSet() || !now.IsMethodSet()) && !equal(old.EmbeddedTypes(), now.EmbeddedTypes(), c.correspond) {
		return false
	}
	return equal(old.Methods(), now.Methods(), func(a, b *types.Func) bool { return a.Name() == b.Name() && c.correspond(a.Type(), b.Type()) })
}

func equal[T any](a, b iter.Seq[T], same func(T, T) bool) bool {
	return slices.EqualFunc(slices.Collect(a), slices.Collect(b), same)
}
