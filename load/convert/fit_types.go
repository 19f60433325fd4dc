package convert

import (
	"context"
	"fmt"
	"slices"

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
				reason = ""
				err := eachDuplicate(ctx, query, defined, rule, func(a, b string) bool {
					reason = fmt.Sprintf("nodes %s and %s have the same values", a, b)
					return false
				})
				if err != nil {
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
