package procedure

import (
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/storedname"
)

func schemaProcedures() []*Procedure {
	const text = value.Strings
	return []*Procedure{{
		Name: "db.labels", Description: "Lists the labels that nodes have.", Results: fields(text, "label"),
		Call: func(c *Context, _ []value.Value, emit Emit) error {
			labels, err := c.Graph.Labels()
			for i := 0; i < len(labels) && err == nil; i++ {
				err = emit(value.OfString(labels[i]))
			}
			return err
		},
	}, {
		Name: "db.relationshipTypes", Description: "Lists the types that relationships have.", Results: fields(text, "relationshipType"),
		Call: predicatesInUse(true),
	}, {
		Name: "db.propertyKeys", Description: "Lists the properties that nodes have, without languages.", Results: fields(text, "propertyKey"),
		Call: predicatesInUse(false),
	}}
}

func predicatesInUse(isUID bool) func(*Context, []value.Value, Emit) error {
	return func(c *Context, _ []value.Value, emit Emit) error {
		list, err := c.Graph.InUse()
		for i := 0; i < len(list) && err == nil; i++ {
			if list[i].IsUID() == isUID {
				err = emit(value.OfString(storedname.Name(list[i].Name.Name)))
			}
		}
		return err
	}
}
