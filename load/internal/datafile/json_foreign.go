package datafile

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// jsonAdapter rewrites the JSON of other programs as that of a mutation, so that no value is lost or takes on another meaning.
type jsonAdapter struct {
	source
	*jsonTree
	out  []byte
	done int // length of the text that out replaces
	// predicates contains the names in the file by the keys that stand in for them, because a mutation takes @ for a language.
	predicates map[string]string
}

// adapt returns an object in the form of a mutation, and the predicates for the keys that only stand in. It returns invalid JSON unchanged.
func (s source) adapt(text string) (adapted string, predicates map[string]string, err error) {
	t, err := parseJSON(text)
	if err == errInvalidJSON { //nolint:errorlint // it is not wrapped
		return text, nil, nil
	} else if err != nil {
		return "", nil, err
	}
	a := jsonAdapter{source: s, jsonTree: t}
	if t.kind(0) == '{' {
		a.object(0)
	}
	if a.out == nil {
		return text, nil, nil
	}
	return string(a.out) + text[a.done:], a.predicates, nil
}

// replace replaces a part of the text. The parts must ascend.
func (a *jsonAdapter) replace(start, end int32, with string) {
	a.out, a.done = append(append(a.out, a.text[a.done:start]...), with...), int(end)
}

func (a *jsonAdapter) replaceValue(i int, with string) {
	a.replace(a.values[i].start, a.values[i].end, with)
}

func (a *jsonAdapter) about(key string) record.Topic { return a.notes.About(a.name, key) }

var keyWithLanguage = regexp.MustCompile(`^[^@]+@[A-Za-z][A-Za-z0-9-]*$`)

// otherAt stands in for an @ that begins no language tag.
const otherAt = "\uff20"

func (a *jsonAdapter) object(at int) {
	seen := make(map[string]int, 8) // 0 for a key that comes later
	for i := range a.children(at) {
		seen[a.key(i)] = 0
	}
	for i := range a.children(at) {
		key := a.key(i)
		name, isFacet, hasAt := key, strings.Contains(key, "|"), false
		switch {
		case key == "uid" && !a.isIdentity(i):
			name = "uid_"
		case key == "":
			name = record.Name(key)
		case !isFacet && strings.Contains(key, "@") && !keyWithLanguage.MatchString(key):
			name, hasAt = strings.ReplaceAll(key, "@", otherAt), true
		}
		first := name
		if _, isTaken := seen[name]; name != key && isTaken || seen[name] > 0 {
			for base := name; isTaken; _, isTaken = seen[name] {
				seen[base] = max(seen[base], 1) + 1
				name = base + "_" + strconv.Itoa(seen[base])
			}
		}
		seen[name] = 1
		if name != key {
			a.replace(a.values[i].keyStart, a.values[i].keyEnd, quote(name))
			if hasAt { // the survey chooses and reports a name that no other record has
				if a.predicates == nil {
					a.predicates = map[string]string{}
				}
				a.predicates[name] = record.Predicate(key + name[len(first):])
			}
			if key != "uid" && (!hasAt || name != first || record.Predicate(key) != key) {
				a.about(key).Add("%s: the key %q is repeated or no valid name, and becomes %s", a.name, key, cmp.Or(a.predicates[name], name))
			}
		}
		if key == "coordinates" && a.kind(i) == '[' && a.isGeometry(at) {
			a.replaceValue(i, a.geometry(at, key))
		} else if !isFacet {
			a.value(i, key)
		}
	}
}

// hasOnlyOwnUIDs reports whether each key uid identifies a graph node, as the user says or as in a mutation.
func (s source) hasOnlyOwnUIDs() bool {
	return s.options.UIDField == "node" || s.options.UIDField == "" && len(s.outline) == 1 && s.outline.has("set")
}

// isIdentity reports whether the value of a key uid identifies the graph node. Other programs use this key for ids of their own, which
// must not select a stored node.
func (a *jsonAdapter) isIdentity(i int) bool {
	text := unquote(a.raw(i))
	_, isUID := record.UID(nquad.Node{Kind: nquad.Named, Name: text})
	isString, isBlank := a.kind(i) == '"', strings.HasPrefix(text, "_:")
	switch {
	case a.kind(i) == 'n' || text == "" || isBlank && strings.Contains(text, "#"): // the last is a part of a large object
		return true
	case a.options.UIDField == "value":
		return false
	case a.hasOnlyOwnUIDs():
		return true
	case isString && (isBlank || isUID && strings.HasPrefix(text, "0x") || strings.HasPrefix(text, "uid(")):
		return true
	case isString && !isUID:
		a.about("uid").Lost("%s: a text in the field uid only names its node, and objects with the same one merge; "+
			"--uid-field value stores it in uid_", a.name)
		return true
	}
	a.about("uid").Guess("%s: the field uid is stored in uid_; with --uid-field node, it selects the node with this uid", a.name)
	return false
}

func (a *jsonAdapter) value(i int, key string) {
	switch a.kind(i) {
	case '[':
		for element := range a.children(i) {
			if a.kind(element) == '[' {
				a.about(key).Add("%s: %s has an array within an array, which is stored as JSON text", a.name, key)
				a.replaceValue(i, quote(compact(json.RawMessage(a.raw(i)))))
				return
			}
		}
		for element := range a.children(i) {
			a.value(element, key)
		}
	case '{':
		if a.isTyped(i) {
			return
		}
		if scalar, ok := a.mongoValue(i); ok {
			a.replaceValue(i, scalar)
		} else if a.isGeometry(i) && a.hasOnly(i, "type", "coordinates", "bbox", "crs") {
			a.replaceValue(i, a.geometry(i, key))
		} else {
			a.object(i)
		}
	case 'N', 'I', '-':
		if isNoNumber(a.raw(i)) {
			a.about(key).Lost("%s: NaN and Infinity are no JSON, and are left out of %s", a.name, key)
			a.replaceValue(i, "null")
		}
	}
}

// isTyped reports whether an object is a value with its type, as in a mutation. JSON-LD uses the same keys with other types.
func (a *jsonAdapter) isTyped(at int) bool {
	if a.member(at, "@type") < 0 {
		return false
	}
	_, err := types.ParseTypedJSON([]byte(a.raw(at)))
	return err == nil
}

func (a *jsonAdapter) hasOnly(at int, keys ...string) bool {
	for i := range a.children(at) {
		if !slices.Contains(keys, a.key(i)) {
			return false
		}
	}
	return true
}

var geometryType = regexp.MustCompile(`^"(?:Multi)?(?:Point|LineString|Polygon)"$`)

func (a *jsonAdapter) isGeometry(at int) bool {
	return a.kind(a.member(at, "coordinates")) == '[' && geometryType.MatchString(a.raw(a.member(at, "type")))
}

var earthSystem = regexp.MustCompile(`^(?:null)?$|\b(?:4326|CRS84)\b`)

// geometry returns a geometry of GeoJSON with only its type and coordinates, or as a string if these are not degrees on the earth.
func (a *jsonAdapter) geometry(at int, key string) string {
	if !earthSystem.MatchString(a.raw(a.member(at, "crs"))) {
		a.about(key).Add("%s: %s has a crs other than WGS 84, and is stored as JSON text", a.name, key)
		return quote(compact(json.RawMessage(a.raw(at))))
	}
	if a.member(at, "bbox") >= 0 && key != "coordinates" {
		a.about(key).Lost("%s: the bbox of %s is left out", a.name, key)
	}
	return `{"type":` + a.raw(a.member(at, "type")) + `,"coordinates":` + a.raw(a.member(at, "coordinates")) + "}"
}

// mongoValue returns the scalar in an object of MongoDB's Extended JSON, such as {"$oid": "…"}.
func (a *jsonAdapter) mongoValue(at int) (raw string, ok bool) {
	if size := int(a.values[at].next) - at; (size == 2 || size == 3) && a.key(at+1) == "$date" && a.values[at+1].next == a.values[at].next {
		// The canonical form has milliseconds in a $numberLong, and that of old versions in a number.
		last := at + size - 1
		isNumber := a.key(last) == "$numberLong" || size == 2 && a.kind(last) != '"'
		if ms, err := strconv.ParseInt(unquote(a.raw(last)), 10, 64); err == nil && isNumber {
			return quote(time.UnixMilli(ms).UTC().Format(time.RFC3339Nano)), true
		}
	}
	if int(a.values[at].next) != at+2 || a.kind(at+1) != '"' {
		return "", false
	}
	switch raw = a.raw(at + 1); a.key(at + 1) {
	case "$oid", "$date":
		return raw, true
	case "$numberInt", "$numberLong", "$numberDouble", "$numberDecimal":
		_, err := strconv.ParseFloat(unquote(raw), 64)
		return unquote(raw), err == nil && json.Valid([]byte(unquote(raw)))
	}
	return "", false
}
