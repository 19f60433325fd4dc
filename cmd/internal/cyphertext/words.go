package cyphertext

import (
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var plainName = regexp.MustCompile(`^[\pL_][\pL\p{Nd}_]*$`)

// QuoteName returns a name in backticks, unless a statement can contain it without them.
func QuoteName(name string) string {
	if plainName.MatchString(name) {
		return name
	}
	return "`" + strings.ReplaceAll(name, "`", "``") + "`"
}

// ParameterJSON returns the JSON for the value of a parameter that a user has typed. Text that is not JSON is a string, with or without
// single quotes, unless it begins like a list, a map or a string of JSON.
func ParameterJSON(text string) (string, error) {
	switch trimmed := strings.TrimSpace(text); {
	case !utf8.ValidString(text):
		return "", errors.New("the value is not valid UTF-8")
	case json.Valid([]byte(text)):
		return trimmed, nil
	case strings.IndexAny(trimmed, `[{"`) == 0:
		return "", errors.New(`the value is not JSON: write strings and keys in double quotes, as in ["a", "b"] or {"a": 1}`)
	case len(trimmed) > 1 && trimmed[0] == '\'' && trimmed[len(trimmed)-1] == '\'':
		text = strings.NewReplacer(`\'`, `'`, `\\`, `\`).Replace(trimmed[1 : len(trimmed)-1])
	}
	b, err := json.Marshal(text)
	return string(b), err
}

// Names are the names that the statements for a database can contain.
type Names struct {
	Labels, Types, Properties, Functions, Procedures []string
}

const keywords = `ALL AND ANY AS ASC BY CALL CASE COLLECT CONTAINS COUNT DESC DISTINCT ELSE END ENDS EXISTS EXPLAIN FALSE FUNCTIONS IN IS
	LIMIT MATCH NOT NULL OPTIONAL OR ORDER PROCEDURES PROFILE RETURN SHORTEST SHOW SKIP STARTS THEN TRUE UNION UNWIND WHEN WHERE WITH
	XOR YIELD CONSTRAINT CREATE CSV DELETE DETACH DROP FOREACH INDEX LOAD MERGE REMOVE SET TRANSACTIONS`

var (
	lastWord     = regexp.MustCompile(`[\pL\p{Nd}_]*$`)
	lastDotted   = regexp.MustCompile(`(?i)(\bCALL\s+)?([\pL\p{Nd}_.]*)$`)
	inTypes      = regexp.MustCompile(`-\s*\[[^\]{(]*[:|&!]$`)
	inLabels     = regexp.MustCompile(`(?:^|\}|^[^{]*|\()[^{}(]*[:|&!]$`)
	inProperties = regexp.MustCompile(`(?:\.|[(\[][^()\[\]{}]*\{(?:[^{}]*,)?\s*)$`)
)

// Complete returns the words that can replace the last word of a text, and the text before that word.
func (n *Names) Complete(before string) (kept string, words []string) {
	typed := lastWord.FindString(before)
	if last := lastPiece(before); last.kind == unclosed {
		if typed = last.text; typed[0] != '`' {
			return before, nil
		}
	}
	kept = before[:len(before)-len(typed)]
	dotted := lastDotted.FindStringSubmatch(before)
	isCall, name := dotted[1] != "", dotted[2]
	switch {
	case isCall:
		return before[:len(before)-len(name)], startingWith(name, n.Procedures, func(s string) string { return s + "(" })
	case inTypes.MatchString(kept):
		words = startingWith(typed, n.Types, QuoteName)
	case inLabels.MatchString(kept):
		words = startingWith(typed, n.Labels, QuoteName)
	case inProperties.MatchString(kept):
		words = startingWith(typed, n.Properties, QuoteName)
	case typed != "":
		words = startingWith(typed, strings.Fields(keywords), func(s string) string { return s })
	}
	if len(words) == 0 && name != "" {
		return before[:len(before)-len(name)], startingWith(name, n.Functions, func(s string) string { return s + "(" })
	}
	return kept, words
}

// startingWith returns the names that start with a text in any case, each in the form that write gives it.
func startingWith(typed string, names []string, write func(string) string) (words []string) {
	typed = strings.ToLower(strings.TrimPrefix(typed, "`"))
	for _, name := range names {
		if strings.HasPrefix(strings.ToLower(name), typed) {
			words = append(words, write(name))
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}
