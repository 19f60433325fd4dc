package dql

import "strings"

// Key returns the key of the field in a result: its alias or, without one, the requested expression (docs/dql-facts.md, facts
// 17 to 21). For an ExpandField, which has no key in the result, it returns the text of the call.
func (f *Field) Key() string {
	if f.Alias != "" {
		return f.Alias
	}
	switch f.Kind {
	case UIDField:
		return "uid"
	case ValField:
		return "val(" + f.ValVar + ")"
	case CountField:
		return "count(" + f.Attr.Key() + ")"
	case CountUIDField:
		return "count"
	case AggregateField:
		if f.ValVar != "" {
			return f.Agg + "(val(" + f.ValVar + "))"
		}
		return f.Agg + "(" + f.Attr.Key() + ")"
	case MathField:
		return "val(" + f.Var + ")"
	case ExpandField:
		return f.Expand.key()
	case CheckPwdField:
		return "checkpwd(" + f.Attr.Key() + ")"
	case CursorField:
		return "cursor"
	case HighlightField:
		return "highlight(" + f.Attr.tagged() + ")"
	}
	return f.Attr.tagged()
}

// Key returns the key in a result: the alias or, without one, the requested expression.
func (k *GroupKey) Key() string {
	switch {
	case k.Alias != "":
		return k.Alias
	case k.IsScore:
		return Score
	case k.Var != "":
		return "val(" + k.Var + ")"
	}
	return k.Attr.Key()
}

func (e *Expand) key() string {
	switch {
	case e.All:
		return "expand(_all_)"
	case e.Var != "":
		return "expand(val(" + e.Var + "))"
	}
	return "expand(" + strings.Join(e.Types, ", ") + ")"
}

// Key returns the name of the predicate without languages, with the prefix ~ for a reverse edge.
func (a Attr) Key() string {
	if a.Reverse {
		return "~" + a.Name
	}
	return a.Name
}

// tagged returns the name of the predicate with its languages.
func (a Attr) tagged() string {
	if len(a.Langs) == 0 {
		return a.Key()
	}
	return a.Key() + "@" + strings.Join(a.Langs, ":")
}
