package client

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/txn"
	"dragg/dql"
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// checkTypes returns an error if a mutation would lose a part of a value, because a server gives a new predicate the type of its first
// value. It leaves all other errors to the server.
func (c *Client) checkTypes(ctx context.Context, text string) error {
	narrowed := narrowedValues(setQuads(text))
	if len(narrowed) == 0 {
		return nil
	}
	resp, err := c.Query(ctx, &api.Request{Query: "schema {}", ReadOnly: true})
	if err != nil {
		return err
	}
	defined, err := schema.ParseJSON(resp.Json)
	if err != nil {
		return err
	}
	for _, p := range defined.Predicates {
		delete(narrowed, p.Name)
	}
	if len(narrowed) == 0 {
		return nil
	}
	name := slices.Min(slices.Collect(maps.Keys(narrowed)))
	return fmt.Errorf("the new predicate %s would get the type of its first value, and store %s: define it with dragg schema, "+
		"or load the data with dragg live, which chooses the type from all values", name, narrowed[name])
}

// setQuads returns the statements that a mutation sets, as far as they can be parsed.
func setQuads(text string) (all []nquad.Quad) {
	var doc txn.Document
	var err error
	if dql.IsMutation(text) {
		doc, err = txn.ReadRDFDocument(text)
	} else {
		doc, err = txn.ReadJSONDocument([]byte(text))
	}
	if err != nil {
		return nil
	}
	for _, m := range doc.Request().Mutations {
		if len(m.SetJson) > 0 {
			quads, _ := nquad.ReadJSON(m.SetJson, func() string { return "new" })
			all = append(all, quads...)
		}
		quads, _ := nquad.ReadRDF(m.SetNquads)
		all = append(all, quads...)
	}
	return all
}

// narrowedValues describes, by predicate, a value that changes in the type of the predicate's first value.
func narrowedValues(quads []nquad.Quad) map[string]string {
	first, narrowed := map[string]types.ID{}, map[string]string{}
	for i := range quads {
		q := &quads[i]
		if !q.HasValue() {
			continue
		}
		typ, ok := first[q.Predicate]
		if !ok {
			first[q.Predicate] = q.Value.Type()
		}
		if !ok || typ != types.Int && typ != types.Float && typ != types.Bool {
			continue
		}
		stored, err := types.Convert(q.Value, typ)
		isCode := q.Value.Type().IsString() && err == nil && typ == types.Int && stored.Text() != q.Value.Str()
		if err == nil && (isCode || !types.IsLossless(q.Value, stored)) {
			narrowed[q.Predicate] = fmt.Sprintf("%.60s as %s", q.Value.Text(), stored.Text())
		}
	}
	return narrowed
}

// ignoredFields returns the fields of a mutation in JSON that servers ignore.
func ignoredFields(text string) []string {
	var fields map[string]json.RawMessage
	if json.Unmarshal([]byte(text), &fields) != nil {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(fields)), func(name string) bool {
		return slices.Contains([]string{"set", "delete", "query", "cond", "mutations"}, strings.ToLower(name))
	})
}
