package authorize

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var objectTestPattern = regexp.MustCompile(`(?s)^\s*\{\s*\$(\w+)\s*:\s*\{\s*(eq|in)\s*:(.*)\}\s*\}\s*$`)

// parseObjectTest parses a test that compares a claim with JSON objects, such as { $SITE: { eq: {"farm": "north"} } }. It returns nil for
// any other text.
func parseObjectTest(text string) *claimTest {
	m := objectTestPattern.FindStringSubmatch(text)
	if m == nil || !json.Valid([]byte(m[3])) {
		return nil
	}
	t := &claimTest{claim: m[1], operator: m[2]}
	if t.operator == "eq" {
		m[3] = "[" + m[3] + "]"
	}
	var list []any
	d := json.NewDecoder(strings.NewReader(m[3]))
	d.UseNumber()
	if d.Decode(&list) != nil {
		return nil
	}
	for _, v := range list {
		switch v.(type) {
		case nil, []any:
			return nil
		case map[string]any:
			t.objects = append(t.objects, objectText(v))
		default:
			t.values = append(t.values, claimText(v))
		}
	}
	if len(t.objects) == 0 {
		return nil
	}
	return t
}

// objectText returns a text that is the same exactly for equal JSON values.
func objectText(v any) string {
	var parts []string
	switch v := v.(type) {
	case string:
		return strconv.Quote(v)
	case []any:
		for _, x := range v {
			parts = append(parts, objectText(x))
		}
		return "[" + strings.Join(parts, ",") + "]"
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			parts = append(parts, strconv.Quote(key)+":"+objectText(v[key]))
		}
		return "{" + strings.Join(parts, ",") + "}"
	}
	return claimText(v)
}
