package reply

import (
	"encoding/json"
	"maps"
	"strconv"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/compile"
	"dragg/query/output"
)

// Parent is a node with a custom field.
type Parent struct {
	Field *compile.Field
	UID   graph.UID
	// Values contains the fields of the node that the custom field uses. With @requires, those that the gateway has sent take precedence.
	Values map[string]any
}

// Parents returns the nodes with custom fields, in the order of the response. It returns a node once for each of its custom fields.
func Parents(roots []compile.Root, blocks []output.Block) (list []Parent) {
	type place struct {
		field any
		uid   graph.UID
	}
	seen, external := map[place]bool{}, map[graph.UID]map[string]any{}
	var visit func(c *columns, row int)
	visit = func(c *columns, row int) {
		from, to := rowOf(c.Field, row)
		for i := from; i < to; i++ {
			below := int(c.Index[i])
			v := c.variantOf(below)
			if v < 0 {
				continue
			}
			for j := range c.variants[v] {
				switch f := &c.variants[v][j]; {
				case f.Kind == compile.Edge && f.below != nil:
					visit(f.below, below)
				case f.Kind == compile.RemoteField && !seen[place{f.Source, c.Targets[i]}]:
					seen[place{f.Source, c.Targets[i]}] = true
					list = append(list, Parent{f.Field, c.Targets[i], c.used(f.Field, c.Targets[i], below)})
				}
			}
		}
	}
	for i := range roots {
		for j := range blocks {
			if roots[i].Nodes != nil && roots[i].Kind != compile.Counted && blocks[j].Key == roots[i].Block {
				c := bind(roots[i].Nodes, &blocks[j].Root)
				if roots[i].Kind == compile.Entities {
					c.addExternal(external, &roots[i])
				}
				visit(c, 0)
			}
		}
	}
	for _, p := range list {
		if p.Field.Custom.Definition.Directives.ForName("requires") != nil {
			maps.Copy(p.Values, external[p.UID])
		}
	}
	return list
}

// used returns the values of a node that a custom field uses.
func (c *columns) used(f *compile.Field, uid graph.UID, row int) map[string]any {
	values := map[string]any{}
	for _, u := range f.Uses {
		if u.Column < 0 {
			values[u.Name] = uid.String()
			continue
		}
		data := c.numbered[u.Column]
		from, to := rowOf(data, row)
		if from < to && (!u.List || data.Values[from].Type() == types.Vector) {
			values[u.Name] = plainValue(data.Values[from])
		} else if u.List {
			list := []any{}
			for i := from; i < to; i++ {
				list = append(list, plainValue(data.Values[i]))
			}
			values[u.Name] = list
		}
	}
	return values
}

// plainValue converts a stored value for JSON.
func plainValue(v types.Value) any {
	switch v.Type() {
	case types.Int:
		return json.Number(strconv.FormatInt(v.Int(), 10))
	case types.Float:
		return v.Float()
	case types.Bool:
		return v.Bool()
	case types.Vector:
		return v.Vector()
	}
	return v.Text()
}
