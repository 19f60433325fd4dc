package convert

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/mutation"
	"dragg/schema"
)

// fitTypes removes the directives @unique of types that a load would refuse, because their predicates do not fit or because graph nodes
// have the same values. Both can result from the changes of other sites. It returns a notice for each.
func fitTypes(ctx context.Context, query QueryFunc, s *schema.JSON) (notices []string, err error) {
	if !slices.ContainsFunc(s.Types, func(t schema.JSONType) bool { return len(t.Unique) > 0 }) {
		return nil, nil
	}
	update, err := schema.ParseStored(schema.JSON{Predicates: s.Predicates}.Text())
	if err != nil {
		return nil, err
	}
	defined := schema.Snapshot{}.With(update)
	for i := range s.Types {
		t := &s.Types[i]
		var kept [][]string
		for _, fields := range t.Unique {
			rule := schema.UniqueRule{Type: &schema.Type{Name: t.Name}, Fields: fields}
			reason := "its predicates are missing, unsuitable or without an index"
			if defined.CheckUniqueRule(rule) == nil {
				if reason, err = findDuplicate(ctx, query, defined, rule); err != nil {
					return nil, fmt.Errorf("searching for duplicates in %s: %w", rule, err)
				}
			}
			if reason == "" {
				kept = append(kept, fields)
				continue
			}
			notices = append(notices, fmt.Sprintf("left out %s, because %s; correct this, and add it again", rule, reason))
		}
		t.Unique = kept
	}
	return notices, nil
}

// findDuplicate returns a text that names two graph nodes with the same values, or "" if there are none.
func findDuplicate(ctx context.Context, query QueryFunc, s schema.Snapshot, rule schema.UniqueRule) (string, error) {
	defs, err := s.UniqueFields(rule)
	if err != nil {
		return "", err
	}
	var fields strings.Builder
	for i, p := range defs {
		if fmt.Fprintf(&fields, " f%d: <%s>", i, p.Name.Name); p.IsUID() {
			fields.WriteString(" { uid }")
		}
	}
	holders := map[mutation.UniqueKey]string{}
	for after, size := noUID, maxPage/10; ; {
		raw, err := query(ctx, fmt.Sprintf("{ q(func: eq(%s, %s), first: %d, after: %s) { uid%s } }",
			schema.TypePredicate, types.AppendQuoted(nil, rule.Type.Name), size, after, &fields), min(size-1, 1)*2*maxPageBytes)
		if err != nil && size > 1 && ctx.Err() == nil && mayDependOnSize(err) {
			size /= 2
			continue
		}
		if err != nil {
			return "", err
		}
		var result struct{ Q []map[string]json.RawMessage }
		if err := json.Unmarshal(raw, &result); err != nil {
			return "", err
		}
		for _, node := range result.Q {
			if err := json.Unmarshal(node["uid"], &after); err != nil {
				return "", err
			}
			key, err := keyOf(node, defs)
			if err != nil {
				return "", fmt.Errorf("node %s: %w", after, err)
			}
			if other, ok := holders[key]; ok && key != (mutation.UniqueKey{}) {
				return fmt.Sprintf("nodes %s and %s have the same values", other, after), nil
			}
			holders[key] = after
		}
		if len(result.Q) < size {
			return "", nil
		}
	}
}

// keyOf returns the key of a graph node in the response of findDuplicate.
func keyOf(node map[string]json.RawMessage, defs []*schema.Predicate) (key mutation.UniqueKey, err error) {
	values := make([]types.Value, len(defs))
	for i, p := range defs {
		raw := node[fmt.Sprint("f", i)]
		if raw == nil {
			return key, nil
		}
		text := string(raw) // a number, a bool, or an object with only a uid
		if raw[0] == '"' {
			if err := json.Unmarshal(raw, &text); err != nil {
				return key, err
			}
		}
		if values[i] = types.OfString(text); !p.IsUID() {
			if values[i], err = types.Parse(text, p.Type); err != nil {
				return key, err
			}
		}
	}
	return mutation.UniqueKeyOf(values), nil
}
