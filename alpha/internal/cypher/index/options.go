package index

import (
	"slices"
	"strconv"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/schema"
)

// The stored options that have an effect, and their values.
const (
	Dimensions = "vector.dimensions"
	Similarity = "vector.similarity_function"
	Analyzer   = "fulltext.analyzer"

	Euclidean = "EUCLIDEAN"
	Standard  = "standard"
	English   = "english"
)

// setting is an entry of indexConfig.
type setting struct {
	key       string
	kind      value.Kind
	otherwise value.Value // null if there is no default
	most      int64       // an integer is between 1 and this
	choices   []string    // of a string
}

// Analyzers returns the names of the analyzers of full-text indexes, the default first.
func Analyzers() []string { return []string{"standard-no-stop-words", Standard, English} }

func settingsOf(kind string) (list []setting) {
	switch kind {
	case schema.NamedVector:
		return []setting{
			{key: Dimensions, kind: value.Int, most: 4096},
			{key: Similarity, kind: value.String, otherwise: value.OfString("COSINE"), choices: []string{"COSINE", Euclidean}},
			{key: "vector.quantization.enabled", kind: value.Bool, otherwise: value.OfBool(true)},
			{key: "vector.hnsw.m", kind: value.Int, otherwise: value.OfInt(16), most: 512},
			{key: "vector.hnsw.ef_construction", kind: value.Int, otherwise: value.OfInt(100), most: 3200},
		}
	case schema.NamedFullText:
		return []setting{
			{key: Analyzer, kind: value.String, otherwise: value.OfString(Analyzers()[0]), choices: Analyzers()},
			{key: "fulltext.eventually_consistent", kind: value.Bool, otherwise: value.OfBool(false)},
		}
	}
	return nil
}

// storedOptions returns the options of a declaration for the map after OPTIONS, which may be null.
func storedOptions(kind string, given value.Value) (map[string]string, error) {
	if !given.IsNull() && given.Kind() != value.Map {
		return nil, status.New(status.Argument, "OPTIONS needs a map, but has %.60s", given)
	}
	var config value.Value
	keys, values := given.Entries()
	for i, key := range keys {
		if strings.EqualFold(key, "indexConfig") && values[i].Kind() == value.Map {
			config = values[i]
		} else if !strings.EqualFold(key, "indexProvider") {
			return nil, status.New(status.Syntax, "OPTIONS cannot have %.40s: it takes the map indexConfig, and indexProvider", key)
		}
	}
	var options map[string]string
	keys, values = config.Entries()
	for i, key := range keys {
		if kind == schema.NamedPoint && strings.HasPrefix(key, "spatial.") { // the bounds of a grid that Dragg does not have
			continue
		}
		settings := settingsOf(kind)
		k := slices.IndexFunc(settings, func(s setting) bool { return strings.EqualFold(s.key, key) })
		if k < 0 {
			return nil, status.New(invalidArguments, "a %s index has no setting %.60s", kind, key)
		}
		text, err := settings[k].text(values[i])
		if err != nil {
			return nil, err
		}
		if options == nil {
			options = map[string]string{}
		}
		options[settings[k].key] = text
	}
	return options, nil
}

// text checks a value, and returns its stored form.
func (s setting) text(v value.Value) (string, error) {
	choice := slices.IndexFunc(s.choices, func(c string) bool { return strings.EqualFold(c, v.Str()) })
	switch {
	case v.Kind() != s.kind:
		return "", status.New(invalidArguments, "%s needs the type %s, but is %.60s", s.key, s.kind, v)
	case s.kind == value.String && choice >= 0:
		return s.choices[choice], nil
	case s.kind == value.String:
		return "", status.New(status.ExecutionFailed, "%s must be one of %s, but is %.60s", s.key, strings.Join(s.choices, ", "), v)
	case s.kind == value.Int && (v.Int() < 1 || v.Int() > s.most):
		return "", status.New(status.ExecutionFailed, "%s must be an integer from 1 to %d, but is %.60s", s.key, s.most, v)
	}
	return v.Text(), nil
}

// Config returns the settings of x as the map indexConfig, with their defaults.
func (x *Index) Config() value.Value {
	var keys []string
	var values []value.Value
	for _, s := range settingsOf(x.Kind) {
		v := s.otherwise
		if text, ok := x.Options[s.key]; ok {
			n, _ := strconv.ParseInt(text, 10, 64)
			v = map[value.Kind]value.Value{
				value.Int: value.OfInt(n), value.Bool: value.OfBool(text == "true"), value.String: value.OfString(text),
			}[s.kind]
		}
		if !v.IsNull() && x.IsDeclared() {
			keys, values = append(keys, s.key), append(values, v)
		}
	}
	return value.OfMap(keys, values)
}

// Metric returns the metric of a vector index. That of its predicate differs if an earlier index has chosen another one.
func (x *Index) Metric() schema.Metric {
	if x.Options[Similarity] == Euclidean {
		return schema.Euclidean
	}
	return schema.Cosine
}

// Statement returns the command that creates x, or "" if there is none.
func (x *Index) Statement() string {
	if !x.IsDeclared() {
		return ""
	}
	variable, pattern, all := "n", "(n%s)", "labels(n)"
	if x.IsForRelationships {
		variable, pattern, all = "r", "()-[r%s]-()", "type(r)"
	}
	labels, keys := "", joinQuoted(x.Keys(), variable+".", ", ")
	if x.Labels != nil {
		labels = ":" + joinQuoted(x.Labels, "", "|")
	}
	target := " " + quote(x.Name) + " FOR " + strings.Replace(pattern, "%s", labels, 1)
	if x.IsConstraint() {
		return "CREATE CONSTRAINT" + target + " REQUIRE (" + keys + ") IS UNIQUE"
	}
	text := "CREATE " + strings.ToUpper(x.Kind) + " INDEX" + target
	switch x.Kind {
	case Lookup:
		return text + " ON EACH " + all
	case schema.NamedFullText:
		text += " ON EACH [" + keys + "]"
	default:
		text += " ON (" + keys + ")"
	}
	names, values := x.Config().Entries()
	if len(names) == 0 {
		return text
	}
	settings := make([]string, len(names))
	for i, name := range names {
		settings[i] = quote(name) + ": " + values[i].String()
	}
	return text + " OPTIONS {indexConfig: {" + strings.Join(settings, ", ") + "}}"
}

func quote(name string) string { return "`" + strings.ReplaceAll(name, "`", "``") + "`" }

func joinQuoted(names []string, prefix, separator string) string {
	texts := make([]string, len(names))
	for i, name := range names {
		texts[i] = prefix + quote(name)
	}
	return strings.Join(texts, separator)
}
