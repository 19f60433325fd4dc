package laws

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"dragg/internal/seed"
	"dragg/systest/embedded"
)

var urlFlag = flag.String("url", "", "HTTP address of a server for the laws of GraphQL instead of an embedded one; all its data is dropped")

const (
	readers = 200 // above the sizes at which queries read in pieces
	clubs   = 6
)

const librarySchema = `
type Reader {
	key: String! @id
	n: Int @search
	big: Int64 @search
	x: Float @search
	name: String @search(by: [exact, regexp])
	german: String @dgraph(pred: "Reader.name@de")
	text: String @search(by: [term, fulltext])
	at: DateTime @search(by: [hour])
	ok: Boolean @search
	rank: Rank @search
	tags: [String] @search(by: [exact])
	scores: [Int]
	place: Point @search
	vector: [Float!] @embedding
	mark: Int
	club: Club
	friends: [Reader]
	payments: [Payment]
	notes: [Note] @owns
}
type Club { key: String! @id  size: Int @search  readers: [Reader] @hasInverse(field: club) }
type Note { key: String! @id }
type Card { key: String! @id }
type Voucher { key: String! @id }
union Payment = Card | Voucher
enum Rank { LOW HIGH }`

// readerField is a field of Reader with values.
type readerField struct {
	name      string
	literals  []string
	functions []string // of its filter that take one of the literals
}

func readerFields() []readerField {
	ordered := []string{"eq", "le", "lt", "ge", "gt"}
	return []readerField{
		{"n", strings.Fields("-3 0 1 2 5 8 13 2147483647"), ordered},
		{"big", strings.Fields("9000000000000000001 -9000000000000000001 1"), ordered},
		{"x", strings.Fields("0 0.5 -1.25 7 2.5e20"), ordered},
		{"name", []string{`"Johnny"`, `"Ann"`, `"Éva"`, `"a \"b\""`}, ordered},
		{"german", []string{`"Hans"`, `"Anna"`}, nil},
		{"text", []string{`"red fox"`, `"the red dogs"`, `"dog"`}, []string{"anyofterms", "allofterms", "anyoftext", "alloftext"}},
		{"at", []string{`"2024-03-01T12:00:00Z"`, `"2024-03-01T13:00:00+01:00"`, `"1969-12-31T23:59:59.5Z"`}, ordered},
		{"ok", []string{"true", "false"}, nil},
		{"rank", []string{"LOW", "HIGH"}, []string{"eq"}},
		{"tags", []string{`["rain"]`, `["rain", "wind"]`, `["snow", "wind"]`}, []string{"in"}},
		{"scores", []string{"[1]", "[1, 2, 3]"}, nil},
		{"place", []string{"{longitude: 10.1, latitude: 54.3}", "{longitude: -3, latitude: 0}"}, nil},
		{"vector", []string{"[0.1, 2]", "[-1e-7, 3]"}, nil},
	}
}

// library is a server with the GraphQL schema librarySchema and random data.
type library struct {
	*world
	url string
}

func newLibrary(t *testing.T) *library {
	l := &library{&world{T: t, Rand: seed.Rand(t)}, *urlFlag}
	if l.url == "" {
		_, url, stop, err := embedded.ForTest(t).Serve()
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(stop)
		l.url = url
	}
	l.post("/alter", []byte(`{"drop_all": true}`))
	l.post("/admin/schema", []byte(librarySchema))
	var inputs, links []string
	for i := range readers {
		inputs = append(inputs, l.reader(i))
		if l.IntN(4) > 0 {
			links = append(links, fmt.Sprintf(`{key: "r%d", friends: [{key: "r%d"}, {key: "r%d"}]}`, i, l.IntN(readers), l.IntN(readers)))
		}
	}
	l.send(nil, `mutation { addReader(input: [%s]) { numUids } links: addReader(upsert: true, input: [%s]) { numUids } }`,
		strings.Join(inputs, " "), strings.Join(links, " "))
	return l
}

// reader returns the input for a new node.
func (l *library) reader(i int) string {
	text := fmt.Sprintf(`key: "r%d"`, i)
	for _, f := range readerFields() {
		if l.IntN(5) > 0 {
			text += " " + f.name + ": " + pick(l.world, f.literals...)
		}
	}
	if club := l.IntN(clubs + 1); club < clubs {
		text += fmt.Sprintf(` club: {key: "c%d", size: %d}`, club, club%3)
	}
	if member := pick(l.world, "card", "voucher", ""); member != "" {
		text += fmt.Sprintf(` payments: [{%sRef: {key: "p%d"}}]`, member, l.IntN(3))
	}
	if l.IntN(2) == 0 {
		text += fmt.Sprintf(` notes: [{key: "r%d"}]`, i)
	}
	return "{" + text + "}"
}

// law is like world.law.
func (l *library) law(name string, rounds int, check func(*library)) {
	l.world.law(name, rounds, func(w *world) { check(&library{w, l.url}) })
}

// send executes an operation, and returns its data. Numbers keep their digits.
func (l *library) send(variables object, format string, args ...any) object {
	l.Helper()
	text := fmt.Sprintf(format, args...)
	l.Logf("%.1000s", text)
	body, err := json.Marshal(object{"query": text, "variables": variables})
	if err != nil {
		l.Fatal(err)
	}
	return l.post("/graphql", body)
}

func (l *library) post(path string, body []byte) object {
	l.Helper()
	resp, err := http.Post(l.url+path, "application/json", bytes.NewReader(body))
	if err != nil {
		l.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		l.Fatal(err)
	}
	var r struct {
		Data   object
		Errors []any
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if err := d.Decode(&r); err != nil || len(r.Errors) > 0 {
		l.Fatalf("%.500s: %v", text, err)
	}
	return r.Data
}

// readerFilter returns a filter of Reader with at most depth levels of other filters.
func (l *library) readerFilter(depth int) string {
	if depth > 0 && l.IntN(3) > 0 {
		a, b := l.readerFilter(depth-1), l.readerFilter(depth-1)
		return pick(l.world, "{and: ["+a+b+"]}", "{or: ["+a+b+"]}", "{not: "+a+"}", "{friends: "+a+"}", "{club: {readers: "+a+"}}",
			"{club: "+l.clubFilter()+", and: "+a+"}", "{club: "+l.clubFilter()+", or: "+a+"}")
	}
	f := pick(l.world, readerFields()...)
	if f.functions != nil && l.IntN(4) > 0 {
		return fmt.Sprintf("{%s: {%s: %s}}", f.name, pick(l.world, f.functions...), pick(l.world, f.literals...))
	}
	return pick(l.world, "{has: "+f.name+"}", "{has: friends}", "{ok: false}", "{n: {eq: null}}", "{n: {between: {min: 1, max: 8}}}",
		`{name: {regexp: "/ohn/"}}`, "{place: {near: {distance: 9000, coordinate: {longitude: 10, latitude: 54.3}}}}",
		fmt.Sprintf(`{key: {in: ["r%d", "r%d"]}}`, l.IntN(readers), l.IntN(readers)), "{club: "+l.clubFilter()+"}",
		`{payments: {cardFilter: {key: {eq: "p1"}}}}`)
}

func (l *library) clubFilter() string {
	return pick(l.world, fmt.Sprintf(`{key: {eq: "c%d"}}`, l.IntN(clubs+1)), `{key: {in: ["c0", "c1"]}, size: {ge: 1}}`, "{size: {lt: 2}}",
		`{key: {eq: "c2"}, or: {size: {eq: 0}}}`, fmt.Sprintf(`{readers: {key: {eq: "r%d"}}}`, l.IntN(readers)))
}

// readerOrder returns the argument order, or "".
func (l *library) readerOrder() string {
	by := func() string {
		return pick(l.world, "asc: ", "desc: ") + pick(l.world, "n", "big", "x", "name", "at", "text")
	}
	return pick(l.world, "", "order: {"+by()+"}", "order: {"+by()+", then: {"+by()+"}}")
}
