package systest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/internal/seed"
	"dragg/systest/embedded"
)

const randomSchema = `
interface Thing { name: String! @id  size: Int @search  note: String @search(by: [exact, term]) }
type Boat implements Thing { harbour: Harbour  crew: [Sailor] @hasInverse(field: boats)  skipper: Sailor @hasInverse(field: leads) }
type Harbour implements Thing { boats: [Boat] @hasInverse(field: harbour) }
type Sailor implements Thing { boats: [Boat]  leads: Boat  friends: [Sailor] @hasInverse(field: friends) }`

// graphModel is a naive implementation of the schema above: all nodes and edges in maps.
type graphModel struct {
	nodes map[string]*modelNode
	r     *rand.Rand
}

type modelNode struct {
	typeName, name string
	size           *int
	note           *string
	edges          map[string][]string // in any order
}

// edgeFields lists the edges of each type: the field, its target, its inverse, and whether it is a list.
var edgeFields = map[string][]struct {
	name, target, inverse string
	list                  bool
}{
	"Boat":    {{"harbour", "Harbour", "boats", false}, {"crew", "Sailor", "boats", true}, {"skipper", "Sailor", "leads", false}},
	"Harbour": {{"boats", "Boat", "harbour", true}},
	"Sailor":  {{"boats", "Boat", "crew", true}, {"leads", "Boat", "skipper", false}, {"friends", "Sailor", "friends", true}},
}

func (g *graphModel) isList(typeName, field string) bool {
	for _, f := range edgeFields[typeName] {
		if f.name == field {
			return f.list
		}
	}
	return false
}

// link adds an edge and its inverse. If a field is not a list, the new edge replaces the old one, on both sides.
func (g *graphModel) link(from *modelNode, field string, to *modelNode, inverse string) {
	if !g.isList(from.typeName, field) {
		for _, old := range slices.Clone(from.edges[field]) {
			g.unlink(from, field, g.nodes[old], inverse)
		}
	}
	if !g.isList(to.typeName, inverse) {
		for _, old := range slices.Clone(to.edges[inverse]) {
			g.unlink(g.nodes[old], field, to, inverse)
		}
	}
	if !slices.Contains(from.edges[field], to.name) {
		from.edges[field] = append(from.edges[field], to.name)
	}
	if !slices.Contains(to.edges[inverse], from.name) {
		to.edges[inverse] = append(to.edges[inverse], from.name)
	}
}

func (g *graphModel) unlink(from *modelNode, field string, to *modelNode, inverse string) {
	isOther := func(name string) func(string) bool { return func(s string) bool { return s == name } }
	from.edges[field] = slices.DeleteFunc(from.edges[field], isOther(to.name))
	to.edges[inverse] = slices.DeleteFunc(to.edges[inverse], isOther(from.name))
}

func (g *graphModel) any(typeName string) *modelNode {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(g.nodes)) {
		if g.nodes[name].typeName == typeName {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return g.nodes[names[g.r.IntN(len(names))]]
}

// change makes a random change in the model and returns the same change as a mutation.
func (g *graphModel) change() string {
	typeName := []string{"Boat", "Harbour", "Sailor"}[g.r.IntN(3)]
	n := g.any(typeName)
	kind := g.r.IntN(10)
	if n == nil || kind < 4 {
		n = &modelNode{typeName: typeName, name: "n" + strconv.Itoa(len(g.nodes)) + "x" + strconv.Itoa(g.r.IntN(1000)), edges: map[string][]string{}}
		if g.nodes[n.name] != nil {
			return "{ __typename }"
		}
		g.nodes[n.name] = n
		return fmt.Sprintf("mutation { add%s(input: [{name: %q%s}], updateNested: true) { numUids } }", typeName, n.name, g.set(n))
	}
	if kind == 4 {
		for _, f := range edgeFields[typeName] {
			for _, to := range slices.Clone(n.edges[f.name]) {
				g.unlink(n, f.name, g.nodes[to], f.inverse)
			}
		}
		delete(g.nodes, n.name)
		return fmt.Sprintf("mutation { delete%s(filter: {name: {eq: %q}}) { numUids } }", typeName, n.name)
	}
	if kind == 5 {
		f := edgeFields[typeName][g.r.IntN(len(edgeFields[typeName]))]
		to := g.any(f.target)
		if to == nil {
			return "{ __typename }"
		}
		if slices.Contains(n.edges[f.name], to.name) {
			g.unlink(n, f.name, to, f.inverse)
		}
		return fmt.Sprintf("mutation { update%s(input: {filter: {name: {eq: %q}}, remove: {%s: {name: %q}}}) { numUids } }", typeName, n.name, f.name, to.name)
	}
	return fmt.Sprintf("mutation { update%s(input: {filter: {name: {eq: %q}}, set: {%s}}, updateNested: true) { numUids } }",
		typeName, n.name, strings.TrimPrefix(g.set(n), ", "))
}

// set changes random fields of a node and returns them as fields of an input.
func (g *graphModel) set(n *modelNode) string {
	var out string
	if g.r.IntN(2) == 0 {
		size := g.r.IntN(5)
		n.size = &size
		out += fmt.Sprintf(", size: %d", size)
	}
	if g.r.IntN(2) == 0 {
		note := []string{"red", "red boat", "big", "a"}[g.r.IntN(4)]
		n.note = &note
		out += fmt.Sprintf(", note: %q", note)
	}
	f := edgeFields[n.typeName][g.r.IntN(len(edgeFields[n.typeName]))]
	if to := g.any(f.target); to != nil && to != n && g.r.IntN(3) > 0 {
		g.link(n, f.name, to, f.inverse)
		nested := ""
		if size := g.r.IntN(10); size < 5 {
			to.size, nested = &size, fmt.Sprintf(", size: %d", size)
		}
		out += fmt.Sprintf(", %s: {name: %q%s}", f.name, to.name, nested)
	}
	return out
}

// condition returns a random filter, and a function that reports whether a node matches it.
func (g *graphModel) condition(typeName string, depth int) (string, func(*modelNode) bool) {
	switch kind := g.r.IntN(13); {
	case kind >= 10 && depth > 0:
		f := edgeFields[typeName][g.r.IntN(len(edgeFields[typeName]))]
		below, matches := g.condition(f.target, depth-1)
		return fmt.Sprintf("%s: {%s}", f.name, below), func(n *modelNode) bool {
			return slices.ContainsFunc(n.edges[f.name], func(name string) bool { return matches(g.nodes[name]) })
		}
	case kind < 3:
		size := g.r.IntN(5)
		return fmt.Sprintf("size: {ge: %d}", size), func(n *modelNode) bool { return n.size != nil && *n.size >= size }
	case kind < 5:
		return `note: {anyofterms: "red"}`, func(n *modelNode) bool { return n.note != nil && strings.HasPrefix(*n.note, "red") }
	case kind == 5:
		return "has: [size, note]", func(n *modelNode) bool { return n.size != nil && n.note != nil }
	case kind == 6:
		return "size: {eq: null}", func(n *modelNode) bool { return n.size == nil }
	case depth == 0:
		return `note: {in: ["big", "a"]}`, func(n *modelNode) bool { return n.note != nil && (*n.note == "big" || *n.note == "a") }
	}
	a, matchesA := g.condition(typeName, depth-1)
	b, matchesB := g.condition(typeName, depth-1)
	switch g.r.IntN(3) {
	case 0:
		return fmt.Sprintf("not: {%s}", a), func(n *modelNode) bool { return !matchesA(n) }
	case 1:
		return fmt.Sprintf("and: [{%s}, {%s}]", a, b), func(n *modelNode) bool { return matchesA(n) && matchesB(n) }
	}
	return fmt.Sprintf("or: [{%s}, {%s}]", a, b), func(n *modelNode) bool { return matchesA(n) || matchesB(n) }
}

// list returns random arguments of a list field, and the elements of nodes that they select, in the order of the response.
func (g *graphModel) list(typeName string, nodes []*modelNode) (string, []*modelNode) {
	text, matches := g.condition(typeName, 3)
	nodes = slices.DeleteFunc(slices.Clone(nodes), func(n *modelNode) bool { return !matches(n) })
	desc := g.r.IntN(2) == 0
	slices.SortFunc(nodes, func(a, b *modelNode) int {
		switch {
		case a.size == nil && b.size == nil, a.size != nil && b.size != nil && *a.size == *b.size:
			return strings.Compare(a.name, b.name)
		case a.size == nil:
			return 1
		case b.size == nil:
			return -1
		case desc:
			return *b.size - *a.size
		}
		return *a.size - *b.size
	})
	first, offset := 1+g.r.IntN(4), g.r.IntN(3)
	nodes = nodes[min(offset, len(nodes)):]
	direction := map[bool]string{false: "asc", true: "desc"}[desc]
	return fmt.Sprintf("(filter: {%s}, order: {%s: size, then: {asc: name}}, first: %d, offset: %d)", text, direction, first, offset), nodes[:min(first, len(nodes))]
}

// selection returns a random selection set, and a function that returns the expected object for a node.
func (g *graphModel) selection(typeName string, depth int) (string, func(*modelNode) any) {
	text := "name size note"
	type part struct {
		name  string
		value func(*modelNode) any
	}
	var parts []part
	for _, f := range edgeFields[typeName] {
		if depth == 0 || g.r.IntN(2) == 0 {
			continue
		}
		below, valueBelow := g.selection(f.target, depth-1)
		targets := func(n *modelNode) (list []*modelNode) {
			for _, name := range n.edges[f.name] {
				list = append(list, g.nodes[name])
			}
			return list
		}
		if !f.list {
			text += fmt.Sprintf(" %s { %s }", f.name, below)
			parts = append(parts, part{f.name, func(n *modelNode) any {
				for _, to := range targets(n) {
					return valueBelow(to)
				}
				return nil
			}})
			continue
		}
		seed := g.r.Uint64()
		args, _ := (&graphModel{g.nodes, rand.New(rand.NewPCG(seed, 0))}).list(f.target, nil)
		text += fmt.Sprintf(" %s%s { %s } %sAggregate { count sizeSum }", f.name, args, below, f.name)
		parts = append(parts, part{f.name, func(n *modelNode) any {
			_, nodes := (&graphModel{g.nodes, rand.New(rand.NewPCG(seed, 0))}).list(f.target, targets(n)) // the same arguments for each node
			list := []any{}
			for _, to := range nodes {
				list = append(list, valueBelow(to))
			}
			return list
		}}, part{f.name + "Aggregate", func(n *modelNode) any { return aggregate(targets(n)) }})
	}
	return text, func(n *modelNode) any {
		out := map[string]any{"name": n.name, "size": nil, "note": nil}
		if n.size != nil {
			out["size"] = float64(*n.size)
		}
		if n.note != nil {
			out["note"] = *n.note
		}
		for _, p := range parts {
			out[p.name] = p.value(n)
		}
		return out
	}
}

func aggregate(nodes []*modelNode) any {
	sum := any(nil)
	for _, n := range nodes {
		if n.size != nil {
			before, _ := sum.(float64)
			sum = before + float64(*n.size)
		}
	}
	return map[string]any{"count": float64(len(nodes)), "sizeSum": sum}
}

// Random mutations and queries have the same results as a naive implementation.
func TestGraphQLRandom(t *testing.T) {
	d := embedded.ForTest(t)
	_, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	send := func(path, kind, body string) map[string]any {
		r, err := http.NewRequestWithContext(context.Background(), http.MethodPost, url+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", kind)
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		var out map[string]any
		if err := json.NewDecoder(bytes.NewReader(text)).Decode(&out); err != nil || out["errors"] != nil {
			t.Fatalf("%s\n%s %v", body, text, err)
		}
		return out
	}
	send("/admin/schema", "text/plain", randomSchema)
	seed := seed.Of(t)
	g := &graphModel{nodes: map[string]*modelNode{}, r: rand.New(rand.NewPCG(seed, 1))}
	for i := range 240 {
		change := g.change()
		send("/graphql", "application/graphql", change)
		if i%4 != 0 {
			continue
		}
		typeName := []string{"Boat", "Harbour", "Sailor"}[g.r.IntN(3)]
		var all []*modelNode
		for _, n := range g.nodes {
			if n.typeName == typeName {
				all = append(all, n)
			}
		}
		args, nodes := g.list(typeName, all)
		fields, value := g.selection(typeName, 3)
		want := []any{}
		for _, n := range nodes {
			want = append(want, value(n))
		}
		text := fmt.Sprintf("{ query%s%s { %s } }", typeName, args, fields)
		if got := send("/graphql", "application/graphql", text)["data"].(map[string]any)["query"+typeName]; !reflect.DeepEqual(got, want) {
			w, _ := json.Marshal(want)
			v, _ := json.Marshal(got)
			t.Fatalf("seed %d, request %d, after %s\n%s\nwant %s\ngot  %s", seed, i, change, text, w, v)
		}
	}
}
