package client

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"dragg/dql"
	"dragg/internal/fault"
	"dragg/load/live"
	"dragg/schema"
)

var (
	jsonMutation  = regexp.MustCompile(`^\s*\{\s*"(?i:set|delete|mutations|query|cond)"`)
	graphQLSchema = regexp.MustCompile(`(?m)^\s*(?:type|interface)\s[^{]*\{[^}]*:\s*\[?(?:String|ID|Int|Int64|Float|Boolean|DateTime)\b`)
	dgraphSchema  = regexp.MustCompile(`(?m)^\[0x[0-9a-fA-F]+\]\s`)
)

// withAdvice adds advice to the error of a refused text, unless the advice is "".
func withAdvice(err error, advice func() string) error {
	if class := fault.ClassOf(err); err == nil || class != fault.Invalid {
		return err
	}
	if text := advice(); text != "" {
		return fmt.Errorf("%w\n%s", err, text)
	}
	return err
}

// mutationAdvice returns the command for a text that dragg mutate cannot send, or "" if the text is meant as a mutation.
func mutationAdvice(path, text string) string {
	switch {
	case dql.IsMutation(text) && strings.Contains(text, "^^<http"):
		return "dragg live reads more forms of published RDF: give it the statements without { set { } }"
	case dql.IsMutation(text):
		return ""
	case jsonMutation.MatchString(text):
		objects := json.NewDecoder(strings.NewReader(text))
		for range 2 {
			if objects.Decode(new(json.RawMessage)) != nil {
				return ""
			}
		}
		return "the input has several JSON objects, and a mutation is one: load objects with set by dragg live -f " + path
	}
	if parsed, err := schema.Parse(text); err == nil && len(parsed.Predicates)+len(parsed.Types) > 0 && !graphQLSchema.MatchString(text) &&
		!dgraphSchema.MatchString(text) {
		return "the input is a schema: apply it with dragg schema -f " + path
	}
	if advice := schemaAdvice(path, text); advice != "" || strings.HasPrefix(strings.TrimSpace(text), "{") {
		return advice
	}
	return `a mutation is { set { … } } or {"set": …}; dragg live loads files with data`
}

// schemaAdvice returns the command for a text that dragg schema cannot apply, or "" if the text is meant as a schema.
func schemaAdvice(path, text string) string {
	switch {
	case dql.IsMutation(text) || jsonMutation.MatchString(text):
		return "the input is a mutation: send it with dragg mutate -f " + path
	case dgraphSchema.MatchString(text):
		return "the input is the schema of an export of Dgraph: apply it without its built-in definitions by dragg live -s " + path
	case graphQLSchema.MatchString(text):
		return "the input is a GraphQL schema: upload it to /admin/schema"
	}
	if printed, err := schema.ParseJSON([]byte(text)); err == nil && printed.Text() != "" {
		return "the input is a schema as JSON: dragg export writes it as the text that dragg schema reads"
	}
	if advice := live.Advice(path, text); advice != "" {
		return "the input is " + advice
	}
	return ""
}
