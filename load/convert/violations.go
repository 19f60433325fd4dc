package convert

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation"
	"dragg/schema"
)

// Violations calls report with a text for each graph node that violates @unique of a predicate or type, and for each directive that does
// not fit its predicates. It uses no index of these predicates, but about 100 bytes of memory for each value of the one that it checks. It
// returns the schema that it has checked.
func Violations(ctx context.Context, query QueryFunc, report func(text string)) (s schema.Snapshot, err error) {
	query = withRetries(query)
	raw, err := query(ctx, "schema {}", 0)
	if err != nil {
		return s, fmt.Errorf("reading the schema: %w", err)
	}
	listed, err := schema.ParseJSON(raw)
	if err != nil {
		return s, err
	}
	update, err := schema.ParseStored(listed.Text())
	if err != nil {
		return s, err
	}
	s = s.With(update)
	for _, p := range s.Predicates() {
		if !p.Unique || strings.HasPrefix(p.Name.Name, graph.Reserved) {
			continue
		}
		if err := reportEqualValues(ctx, query, p, report); err != nil {
			return s, fmt.Errorf("searching for duplicates in predicate %s: %w", p.Name, err)
		}
	}
	for _, t := range s.Types() {
		for _, rule := range t.UniqueRules() {
			if _, err := s.UniqueFields(rule); err != nil {
				report(err.Error())
				continue
			}
			err := eachDuplicate(ctx, query, s, rule, func(a, b string) bool {
				report(fmt.Sprintf("%s: nodes %s and %s have the same values", rule, a, b))
				return true
			})
			if err != nil {
				return s, fmt.Errorf("searching for duplicates in %s: %w", rule, err)
			}
		}
	}
	return s, nil
}

// reportEqualValues reports each graph node that has a value of an earlier one, in the same language.
func reportEqualValues(ctx context.Context, query QueryFunc, p *schema.Predicate, report func(string)) error {
	root, field := "<"+p.Name.Name+">", "<"+p.Name.Name+">"
	if p.Lang {
		root, field = root+"@.", field+"@*"
	}
	holders := map[mutation.UniqueKey]string{}
	return eachNode(ctx, query, "has("+root+")", field, func(uid string, node map[string]json.RawMessage) (bool, error) {
		for _, name := range slices.Sorted(maps.Keys(node)) {
			if name != p.Name.Name && !strings.HasPrefix(name, p.Name.Name+"@") {
				continue
			}
			values := []json.RawMessage{node[name]}
			if node[name][0] == '[' {
				values = nil
				if err := json.Unmarshal(node[name], &values); err != nil {
					return false, err
				}
			}
			for _, v := range values {
				compared := types.OfString(string(v))
				if p.Type == types.Any {
					var err error
					if compared, err = comparedValue(v, p); err != nil {
						return false, err
					}
				}
				key := mutation.UniqueKeyOf([]types.Value{types.OfString(name), compared})
				if other, ok := holders[key]; !ok {
					holders[key] = uid
				} else if other != uid {
					report(fmt.Sprintf("@unique of predicate %s: nodes %s and %s have the value %.100s", name, other, uid, v))
				}
			}
		}
		return true, nil
	})
}

// eachDuplicate calls visit for each graph node b that has the same values as an earlier one a, until visit returns false.
func eachDuplicate(ctx context.Context, query QueryFunc, s schema.Snapshot, rule schema.UniqueRule, visit func(a, b string) bool) error {
	defs, err := s.UniqueFields(rule)
	if err != nil {
		return err
	}
	var fields strings.Builder
	for i, p := range defs {
		fmt.Fprintf(&fields, " f%d: <%s>", i, p.Name.Name)
		if p.IsUID() {
			fields.WriteString(" { uid }")
		}
	}
	holders := map[mutation.UniqueKey]string{}
	root := fmt.Sprintf("eq(%s, %s)", schema.TypePredicate, types.AppendQuoted(nil, rule.Type.Name))
	return eachNode(ctx, query, root, fields.String(), func(uid string, node map[string]json.RawMessage) (bool, error) {
		key, err := keyOf(node, defs)
		if err != nil || key == (mutation.UniqueKey{}) {
			return true, err
		}
		if other, ok := holders[key]; ok {
			return visit(other, uid), nil
		}
		holders[key] = uid
		return true, nil
	})
}

// eachNode calls visit with the fields of each graph node that the function root finds, until visit returns false or an error.
func eachNode(
	ctx context.Context, query QueryFunc, root, fields string, visit func(uid string, node map[string]json.RawMessage) (bool, error),
) error {
	for after, size := noUID, maxPage/10; ; {
		raw, err := query(ctx, fmt.Sprintf("{ q(func: %s, first: %d, after: %s) { uid %s } }", root, size, after, fields),
			min(size-1, 1)*2*maxPageBytes)
		if err != nil && size > 1 && ctx.Err() == nil && mayDependOnSize(err) {
			size /= 2
			continue
		}
		if err != nil {
			return err
		}
		var result struct{ Q []map[string]json.RawMessage }
		if err := json.Unmarshal(raw, &result); err != nil {
			return err
		}
		for _, node := range result.Q {
			if err := json.Unmarshal(node["uid"], &after); err != nil {
				return err
			}
			if more, err := visit(after, node); err != nil {
				return fmt.Errorf("node %s: %w", after, err)
			} else if !more {
				return nil
			}
		}
		if len(result.Q) < size {
			return nil
		}
	}
}

// keyOf returns the key of a graph node in the response of eachDuplicate.
func keyOf(node map[string]json.RawMessage, defs []*schema.Predicate) (key mutation.UniqueKey, err error) {
	values := make([]types.Value, len(defs))
	for i, p := range defs {
		raw := node[fmt.Sprint("f", i)]
		if raw == nil {
			return key, nil
		}
		if values[i], err = comparedValue(raw, p); err != nil {
			return key, err
		}
	}
	return mutation.UniqueKeyOf(values), nil
}

// comparedValue returns a value of a response in the form in which mutation.UniqueKeyOf compares it. An edge is an object with only a uid.
func comparedValue(raw json.RawMessage, p *schema.Predicate) (types.Value, error) {
	v, err := responseValue(raw, p.Type)
	switch {
	case err != nil || p.IsUID():
		return v, err
	case p.Type == types.Any:
		return types.OfString(p.EqArgument(v)), nil
	}
	return types.Convert(v, p.Type)
}
