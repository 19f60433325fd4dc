package compile

import (
	"strconv"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/model"
	"dragg/graphql/request"
)

// entities compiles _entities, with which the gateway of a federation reads nodes by their keys. Each type has one block that finds the
// nodes, and the last block reads all of them.
func (c *Compiler) entities(r *Root, s request.Selected, args map[string]any, block string) error {
	r.Kind = Entities
	keys, uids := map[*model.Type][]string{}, map[*model.Type][]graph.UID{}
	representations, _ := args["representations"].([]any)
	for i, x := range representations {
		given, _ := x.(map[string]any)
		name, _ := given["__typename"].(string)
		t := c.Model.Type(name)
		if t == nil || t.Key == nil {
			return failField("representation %d needs a __typename with @key, not %q", i, name)
		}
		if given[t.Key.Name] == nil {
			return failField("representation %d needs the field %s", i, t.Key.Name)
		}
		key := TextOf(given[t.Key.Name])
		if t.Key == t.ID {
			uid, err := strconv.ParseUint(key, 0, 64)
			if err != nil {
				return failField("%q is not an ID: use an ID from an earlier response", key)
			}
			key = graph.UID(uid).String()
			uids[t] = append(uids[t], graph.UID(uid))
		}
		r.Entities = append(r.Entities, Entity{Type: t, Key: key, Column: -1})
		r.Representations = append(r.Representations, given)
		keys[t] = append(keys[t], key)
	}
	b := &dql.Block{Kind: dql.ResultBlock, Alias: block, Func: &dql.Func{Name: "uid"}}
	l := &level{}
	nodes, err := c.object(l, c.Model.Entities, s.Sets(), 1)
	if err != nil || len(keys) == 0 {
		return err
	}
	columns := map[*model.Type]int{}
	for _, t := range c.Model.Entities.Objects {
		if len(keys[t]) == 0 {
			continue
		}
		columns[t] = -1
		where := uidFilter(uids[t]...)
		if t.Key != t.ID {
			columns[t] = l.value(attr(t.Key))
			where = compare("eq", t.Key, keys[t]...)
		}
		found := c.newVariable()
		if err := c.selectWhere(found, Query, t, where); err != nil {
			return err
		}
		c.document.Blocks = append(c.document.Blocks, found)
		b.Func.Args = append(b.Func.Args, dql.Arg{Kind: dql.UIDVarArg, Text: found.Var})
	}
	for i := range r.Entities {
		r.Entities[i].Column = columns[r.Entities[i].Type]
	}
	r.Block, r.Nodes, b.Fields = block, nodes, l.fields
	c.document.Blocks = append(c.document.Blocks, b)
	return nil
}
