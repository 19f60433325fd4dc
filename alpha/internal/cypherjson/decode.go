package cypherjson

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/value"
)

// DecodedBytes returns an estimate of the memory that Parameters needs.
func DecodedBytes(texts map[string]string) (size int) {
	const perValue, perObject = 96, 400
	for _, text := range texts {
		size += 3*len(text) + perValue*(1+strings.Count(text, ",")+strings.Count(text, "[")) + perObject*strings.Count(text, "{")
	}
	return size
}

// Parameters returns the map of the parameters of a statement. texts contains the JSON of each by its name, with or without the $.
func Parameters(texts map[string]string) (value.Value, error) {
	names := slices.Sorted(maps.Keys(texts))
	values := make([]value.Value, len(names))
	for i, name := range names {
		var err error
		names[i] = strings.TrimPrefix(name, "$")
		if values[i], err = decode(texts[name]); err != nil {
			return value.Value{}, fmt.Errorf("parameter $%s: %w", names[i], err)
		}
	}
	return value.OfMap(names, values), nil
}

func decode(text string) (value.Value, error) {
	if !utf8.ValidString(text) {
		return value.Value{}, errors.New("the text is not valid UTF-8")
	}
	var tree any
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	if d.Decode(&tree) != nil || strings.TrimSpace(text[d.InputOffset():]) != "" {
		return value.Value{}, errors.New(`the value is not JSON: write a string in double quotes, as in "Ada"`)
	}
	return valueOf(tree, 1)
}

// valueOf converts decoded JSON that is inside of depth lists and maps.
func valueOf(tree any, depth int) (v value.Value, err error) {
	switch tree := tree.(type) {
	case bool:
		return value.OfBool(tree), nil
	case string:
		return value.OfString(tree), nil
	case json.Number:
		if strings.ContainsAny(string(tree), ".eE") {
			return floatOf(string(tree))
		}
		return integerOf(string(tree))
	case []any:
		elements, err := valuesOf(tree, depth+1)
		return value.OfList(elements), err
	case map[string]any:
		if _, isTyped := tree[typeKey]; isTyped {
			return typedOf(tree, depth)
		}
		return mapOf(tree, depth)
	}
	return v, nil
}

func valuesOf(trees []any, depth int) (values []value.Value, err error) {
	if depth > value.MaxDepth {
		return nil, fmt.Errorf("lists and maps are nested deeper than %d levels", value.MaxDepth)
	}
	values = make([]value.Value, len(trees))
	for i, tree := range trees {
		if values[i], err = valueOf(tree, depth); err != nil {
			return nil, err
		}
	}
	return values, nil
}

func mapOf(object map[string]any, depth int) (value.Value, error) {
	keys := slices.Sorted(maps.Keys(object))
	trees := make([]any, len(keys))
	for i, key := range keys {
		trees[i] = object[key]
	}
	values, err := valuesOf(trees, depth+1)
	return value.OfSortedMap(keys, values), err
}

func integerOf(text string) (value.Value, error) {
	i, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return value.Value{}, fmt.Errorf("%.40s is not an integer of 64 bits: write a float with a point or an exponent", text)
	}
	return value.OfInt(i), nil
}

func floatOf(text string) (value.Value, error) {
	f, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return value.Value{}, fmt.Errorf("%.40s is not a float of 64 bits", text)
	}
	return value.OfFloat(f), nil
}

// typedOf converts an object with typeKey.
func typedOf(object map[string]any, depth int) (v value.Value, err error) {
	name, _ := object[typeKey].(string)
	content, isObject := object["value"].(map[string]any)
	text, isText := object["value"].(string)
	isTemporal := slices.Contains(temporalTypes[:], name)
	switch {
	case name == "point":
		return pointOf(object, depth)
	case name == "node" || name == "relationship" || name == "path":
		return v, fmt.Errorf("a %s cannot be a parameter: pass ids, and compare them with elementId()", name)
	case name == "map" && isObject && len(object) == 2:
		return mapOf(content, depth)
	case !isTemporal && name != "integer" && name != "float" && name != "bytes":
		return v, fmt.Errorf(`"$type" must be integer, float, bytes, point, %s; write a map with this key as {"$type": "map", "value": {…}}`,
			strings.Join(temporalTypes[:], ", "))
	case !isText || len(object) != 2:
		return v, fmt.Errorf(`write this value as {"$type": %q, "value": "…"}`, name)
	case name == "integer":
		return integerOf(text)
	case name == "float":
		return floatOf(text)
	case name == "bytes":
		b, err := base64.StdEncoding.DecodeString(text)
		return value.OfBytes(string(b)), err
	}
	now := time.Now()
	return function.Lookup(name).Call(&function.Context{StatementTime: now, TransactionTime: now}, []value.Value{value.OfString(text)})
}

func pointOf(object map[string]any, depth int) (value.Value, error) {
	fields, err := mapOf(object, depth)
	if err != nil {
		return value.Value{}, err
	}
	isComplete := true
	number := func(key string) float64 {
		v, _ := fields.Get(key)
		isComplete = isComplete && v.IsNumber()
		return v.Float()
	}
	srid, keys := number("srid"), 4
	c := value.Coordinates{SRID: int(srid), X: number("x"), Y: number("y")}
	if c.Is3D() {
		c.Z, keys = number("z"), 5
	}
	isGeographic := srid == value.WGS84 || srid == value.WGS84In3D
	switch {
	case !isComplete || len(object) != keys || !isGeographic && srid != value.Cartesian && srid != value.Cartesian3D:
		return value.Value{}, errors.New(`a point has the numbers "x", "y" and "srid", which is 4326 or 7203, or with "z" 4979 or 9157`)
	case isGeographic && (math.Abs(c.X) > 180 || math.Abs(c.Y) > 90):
		return value.Value{}, errors.New(`the longitude "x" of a point must be between -180 and 180, and its latitude "y" between -90 and 90`)
	}
	return value.OfPoint(c), nil
}
