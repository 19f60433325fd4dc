// Package noderule parses the rules that limit which graph nodes a user sees, and checks them against the schema. Package
// alpha/access applies them.
package noderule

import (
	"errors"
	"slices"

	"dragg/dql"
	"dragg/internal/fault"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/schema"
)

// Rule is a parsed rule for graph nodes. $user and $groups are already replaced by the user's name and groups.
type Rule struct {
	Filter *dql.Filter
	// Variables contains the blocks that define the variables of the filter. It may be empty.
	Variables []*dql.Block

	// text, user and groups are the arguments of Parse, and schema is that of Bind.
	text   *pb.NodeRule
	user   string
	groups []string
	schema schema.Snapshot
}

// Check returns an error if the text of a rule for graph nodes is invalid.
func Check(r *pb.NodeRule) error {
	_, err := Parse(r, "user", []string{r.Group})
	return err
}

// groupsMarker is the value of $groups while a rule is parsed. No stored text contains it, because it is not valid UTF-8.
const groupsMarker = "\xffgroups"

// Parse parses a rule, and replaces $user and $groups by the given values.
func Parse(r *pb.NodeRule, user string, groups []string) (out Rule, err error) {
	text := "query rule($user: string, $groups: string) {\n" + r.Variables + "\nrule(func: uid(0x1)) @filter(" + r.Filter + "\n) { uid }\n}"
	doc, err := dql.Parse(text, map[string]string{"$user": user, "$groups": groupsMarker})
	if err != nil {
		return out, fault.New(fault.Invalid, "rule of group %s for type %s: %w", r.Group, r.Type, err)
	}
	last := len(doc.Blocks) - 1
	out = Rule{Filter: doc.Blocks[last].Filter, Variables: doc.Blocks[:last], text: r, user: user, groups: groups}
	err = eachFunction(doc.Blocks, func(f *dql.Func) error {
		addSpellings(f)
		return setGroups(f, groups)
	})
	for _, b := range out.Variables {
		if b.Kind != dql.VarBlock {
			err = errors.New("only var blocks can define variables")
		}
	}
	if err == nil {
		err = eachFilterFunction(out.Filter, checkVariables)
	}
	if err != nil {
		return out, fault.New(fault.Invalid, "rule of group %s for type %s: %w", r.Group, r.Type, err)
	}
	return out, nil
}

// eachFunction calls visit for all functions in the blocks, until visit returns an error.
func eachFunction(blocks []*dql.Block, visit func(*dql.Func) error) error {
	for _, b := range blocks {
		f := b.Func
		if f != nil && f.Algorithm != nil {
			f = f.Algorithm.Nodes // the other arguments cannot be a list of groups
		}
		if f != nil {
			if err := visit(f); err != nil {
				return err
			}
		}
		if err := errors.Join(eachFilterFunction(b.Filter, visit), eachFieldFunction(b.Fields, visit)); err != nil {
			return err
		}
	}
	return nil
}

func eachFieldFunction(fields []*dql.Field, visit func(*dql.Func) error) error {
	for _, f := range fields {
		if err := errors.Join(eachFilterFunction(f.Filter, visit), eachFieldFunction(f.Fields, visit)); err != nil {
			return err
		}
	}
	return nil
}

func eachFilterFunction(f *dql.Filter, visit func(*dql.Func) error) error {
	if f == nil {
		return nil
	}
	if f.Func != nil {
		return visit(f.Func)
	}
	for _, c := range f.Children {
		if err := eachFilterFunction(c, visit); err != nil {
			return err
		}
	}
	return nil
}

// HasType returns the function that finds the graph nodes with a type, in each of its spellings.
func HasType(name string) *dql.Func {
	f := &dql.Func{Name: "type", Args: []dql.Arg{{Kind: dql.TextArg, Text: name}}}
	addSpellings(f)
	return f
}

// addSpellings makes a function that tests the types of a graph node find each of their spellings.
func addSpellings(f *dql.Func) {
	if f.Name != "type" && (f.Name != "eq" || f.Subject != dql.OnPredicate || f.Attr.Name != schema.TypePredicate) {
		return
	}
	for _, a := range f.Args {
		if a.Kind != dql.TextArg || a.Text == groupsMarker {
			continue
		}
		for _, other := range storedname.Spellings(a.Text)[1:] {
			f.Args = append(slices.Clip(f.Args), dql.Arg{Kind: dql.TextArg, Text: other})
		}
	}
}

// setGroups replaces $groups by one argument for each group.
func setGroups(f *dql.Func, groups []string) error {
	i := slices.IndexFunc(f.Args, func(a dql.Arg) bool { return a.Text == groupsMarker })
	if i < 0 {
		return nil
	}
	if f.Name != "eq" {
		return errors.New("$groups can only be an argument of eq")
	}
	var args []dql.Arg
	for _, g := range groups {
		args = append(args, dql.Arg{Kind: dql.TextArg, Text: g})
	}
	f.Args = slices.Replace(slices.Clone(f.Args), i, i+1, args...)
	return nil
}

func checkVariables(f *dql.Func) error {
	if f.Subject == dql.OnVal || f.Subject == dql.OnLen {
		return errors.New("a variable can only be an argument of a function in the filter, not its subject")
	}
	return nil
}
