package procedure

import (
	"cmp"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/value"
)

// dialect is the version of Neo4j whose Cypher Dragg speaks. Tools choose their syntax by it.
const dialect = "5.26.0"

func systemProcedures() []*Procedure {
	const text, list, flag = value.Strings, value.Lists, value.Bools
	of, yes := value.OfString, value.OfBool(true)
	return []*Procedure{{
		Name: "db.ping", Description: "Returns true.", Results: fields(flag, "success"),
		Call: func(_ *Context, _ []value.Value, emit Emit) error { return emit(yes) },
	}, {
		Name: "dbms.components", Description: "Returns the dialect of Cypher in the row that tools for Neo4j read, and the version of Dragg.",
		Results: slices.Concat(fields(text, "name"), fields(list, "versions"), fields(text, "edition")),
		Call: func(c *Context, _ []value.Value, emit Emit) error {
			if err := emit(of("Neo4j Kernel"), value.OfStrings([]string{dialect}), of("community")); err != nil {
				return err
			}
			return emit(of("Dragg"), value.OfStrings([]string{c.Version}), of(""))
		},
	}, {
		Name: "dbms.showCurrentUser", Description: "Returns the user of the request, with the user groups as roles.",
		Results: slices.Concat(fields(text, "username"), fields(list, "roles", "flags")),
		Call: func(c *Context, _ []value.Value, emit Emit) error {
			return emit(of(c.User), value.OfStrings(c.Groups), value.OfList(nil))
		},
	}, {
		Name: "show current user", Results: slices.Concat(fields(text, "user"), fields(list, "roles")),
		Call: func(c *Context, _ []value.Value, emit Emit) error { return emit(of(c.User), value.OfStrings(c.Groups)) },
	}, {
		Name:    "show databases", // both names mean the namespace of the user
		Results: slices.Concat(fields(text, "name", "type", "currentStatus"), fields(list, "aliases"), fields(flag, "default", "home")),
		Call: func(_ *Context, _ []value.Value, emit Emit) error {
			if err := emit(of("neo4j"), of("standard"), of("online"), value.OfList(nil), yes, yes); err != nil {
				return err
			}
			return emit(of("system"), of("system"), of("online"), value.OfList(nil), value.OfBool(false), value.OfBool(false))
		},
	}, {
		Name: "show procedures", Results: fields(text, "name", "description", "mode", "signature"), Call: showProcedures,
	}, {
		Name: "show functions", Results: slices.Concat(fields(text, "name", "description", "signature"), fields(flag, "aggregating")),
		Call: showFunctions,
	}}
}

func showProcedures(c *Context, _ []value.Value, emit Emit) error {
	for _, p := range slices.DeleteFunc(c.Catalog.All(), (*Procedure).IsShow) {
		mode := map[bool]string{false: "READ", true: "WRITE"}[p.Writes]
		if err := emit(value.OfString(p.Name), value.OfString(p.Description), value.OfString(mode), value.OfString(p.Signature())); err != nil {
			return err
		}
	}
	return nil
}

func showFunctions(_ *Context, _ []value.Value, emit Emit) (err error) {
	var rows [][]value.Value
	add := func(name, description string, args []value.Kinds, optional int, result value.Kinds, isAggregate bool) {
		texts := make([]string, len(args))
		for i, kinds := range args {
			texts[i] = kinds.String()
			if i >= len(args)-optional {
				texts[i] = "[" + texts[i] + "]"
			}
		}
		signature := name + "(" + strings.Join(texts, "; ") + ") :: " + result.String()
		of := value.OfString
		rows = append(rows, []value.Value{of(name), of(description), of(signature), value.OfBool(isAggregate)})
	}
	for f := range function.All() {
		if f.Description != "" { // the others implement operators
			add(f.Name, f.Description, f.Args, f.Optional, f.Result, false)
		}
	}
	for f := range function.AllAggregates() {
		add(f.Name, f.Description, f.Args, 0, f.Result, true)
	}
	add("trim", "Trims white space from both ends of a string.", []value.Kinds{value.Strings}, 0, value.Strings, false)
	slices.SortFunc(rows, func(a, b []value.Value) int { return cmp.Compare(a[0].Str(), b[0].Str()) })
	for i := 0; i < len(rows) && err == nil; i++ {
		err = emit(rows[i]...)
	}
	return err
}
