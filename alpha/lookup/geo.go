package lookup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/geo"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// frontierOfShapes is the maximum size of a frontier for which testing the shapes of its nodes is cheaper than searching the
// index. A search reads about forty tokens.
const frontierOfShapes = 64

// compileGeo compiles near, within, contains and intersects. They need the index even in a filter (docs/dql-facts.md, fact 81). The
// index finds candidates, which are all tested.
func (b *builder) compileGeo() (condition, error) {
	k, err := b.tokenizer(tok.Geo)
	if err != nil {
		return condition{}, err
	}
	matches, search, err := b.geoCondition()
	if err != nil {
		return condition{}, err
	}
	return condition{
		maxTested: frontierOfShapes,
		test: anyValue(func(v types.Value) (bool, error) {
			if v.Type() != types.Geo {
				return false, nil
			}
			shape, err := geo.New(v.Geom())
			// Shapes with invalid positions may have been stored before the index existed. No function matches them.
			return err == nil && matches(shape), nil
		}),
		search: func(ctx context.Context, budget int) (candidates, bool, error) {
			set, err := b.r.uniteTokens(b.p, k, "", search.Tokens, graph.Page{})
			if err != nil {
				return candidates{}, false, err
			}
			sets := []uidset.Set{set}
			for _, r := range search.Ranges {
				f, ok, err := b.within(ctx, k, "", span{lo: r.First, hi: r.Last}, &budget)
				if err != nil || !ok {
					return candidates{}, false, err
				}
				sets = append(sets, f.matches)
			}
			return candidates{unverified: merge(sets)}, true, nil
		},
	}, nil
}

// geoCondition returns the test for a shape, and the index tokens of the shapes that may match.
func (b *builder) geoCondition() (matches func(*geo.Shape) bool, search tok.GeoSearch, err error) {
	want := 1
	if b.fn.Name == task.Near {
		want = 2
	}
	if len(b.fn.Args) != want {
		return nil, search, fmt.Errorf("function '%s' requires %d arguments, but got %d", b.fn.Name, want, len(b.fn.Args))
	}
	fail := func(err error) (func(*geo.Shape) bool, tok.GeoSearch, error) {
		return nil, tok.GeoSearch{}, fmt.Errorf("%s(%s): %w", b.fn.Name, b.p.Name, err)
	}
	arg, err := parseShape(b.fn.Args[0])
	if err != nil {
		return fail(err)
	}
	switch b.fn.Name {
	case task.Near:
		metres, err := parseMetres(b.fn.Args[1])
		if err != nil {
			return fail(err)
		}
		if !arg.IsPoint() {
			return fail(errors.New("a distance is from a point [longitude, latitude]"))
		}
		return func(s *geo.Shape) bool { return s.Near(arg, metres) }, tok.SearchAround(arg, metres), nil
	case task.Contains:
		return func(s *geo.Shape) bool { return s.Contains(arg) }, tok.SearchPoint(arg), nil
	}
	if arg.IsPoint() {
		return fail(errors.New("a polygon or multipolygon is needed, not a point"))
	}
	if b.fn.Name == task.Within {
		return func(s *geo.Shape) bool { return s.Within(arg) }, tok.SearchArea(arg), nil
	}
	return func(s *geo.Shape) bool { return s.Intersects(arg) }, tok.SearchArea(arg), nil
}

// parseShape parses the coordinates of a point, ring, polygon or multipolygon, which differ in the depth of brackets, or a GeoJSON
// object. A ring is a polygon without holes.
func parseShape(text string) (*geo.Shape, error) {
	text = strings.TrimSpace(text)
	if !strings.HasPrefix(text, "{") {
		kind, err := kindOfCoordinates(text)
		if err != nil {
			return nil, err
		}
		if kind == "Ring" {
			kind, text = "Polygon", "["+text+"]"
		}
		whole, err := json.Marshal(struct {
			Type        string          `json:"type"`
			Coordinates json.RawMessage `json:"coordinates"`
		}{kind, json.RawMessage(text)})
		if err != nil {
			return nil, fmt.Errorf("cannot parse coordinates as geojson: %w", err)
		}
		text = string(whole)
	}
	v, err := types.Parse(text, types.Geo)
	if err != nil {
		return nil, err
	}
	return geo.New(v.Geom())
}

func kindOfCoordinates(text string) (string, error) {
	depth := 0
	for _, c := range text {
		switch c {
		case '[':
			depth++
			continue
		case ' ', '\t', '\n', '\r':
			continue
		}
		break
	}
	switch depth {
	case 1:
		return "Point", nil
	case 2:
		return "Ring", nil
	case 3:
		return "Polygon", nil
	case 4:
		return "MultiPolygon", nil
	}
	return "", errors.New("cannot parse coordinates as geojson: they are [longitude, latitude] for a point, " +
		"[[[…]]] for the rings of a polygon, [[[[…]]]] for a multipolygon")
}

// parseMetres parses the distance of near.
func parseMetres(text string) (float64, error) {
	metres, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsNaN(metres) || math.IsInf(metres, 0) || metres < 0 {
		return 0, fmt.Errorf("the distance must be a number of metres from 0, and is %q", text)
	}
	return metres, nil
}

func isGeo(fn task.FuncName) bool {
	return fn == task.Near || fn == task.Within || fn == task.Contains || fn == task.Intersects
}
