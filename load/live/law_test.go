package live_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"math/big"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf16"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/seed"
	"dragg/load/live"
	"dragg/systest/embedded"
)

// The tests of this file check one law with random files: each cell is in the database, or a note about a loss names its column.

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// cellKinds contains groups of cells that are easy to misread. A cell that is no text has its value after a NUL.
var cellKinds = [][]string{
	{"1", "2", "-7", "1000", "9223372036854775807"},
	{"1.1", "1.10", "1.2", "2", "2.0", "0.5", "1e2", "100", "1E2", "-0", "0", "0.12345678901234567890"},
	{"007", "7", "+49", "0x1f", "12 345", "1_000"},
	{"true", "false"},
	{"yes\x00true", "no\x00false"},
	{"2024-01-31\x002024-01-31T00:00:00Z", "2023-12-01T10:00:00+01:00", "1999-12-31 23:59:59\x001999-12-31T23:59:59Z"},
	{"NA", "NULL", "-", `\N`, "None", "3", "4"},
	{`"open`, `12"`, `"both"`, `a "b" c`, "plain"},
	{"a,b", "a;b", "a|b", "a\tb", "a\nb", "a\r\nb", "\n", " padded ", `back\`},
	{"#tag", "% x", "// y", "uid(v)", "_:b", "=1+1", "Müller", "😀", "\x1b[31m", "[1,2]", "{}"},
}

// randomRows returns rows with an id and random cells, of which some are empty.
func randomRows(r *rand.Rand) (rows [][]string) {
	rows = make([][]string, 2+r.IntN(6))
	for i := range rows {
		rows[i] = []string{fmt.Sprint("r", i)}
	}
	for range 2 + r.IntN(4) {
		kind := pick(r, cellKinds...)
		if r.IntN(4) == 0 {
			kind = slices.Concat(kind, pick(r, cellKinds...))
		}
		for i := range rows {
			rows[i] = append(rows[i], pick(r, pick(r, kind...), pick(r, kind...), pick(r, kind...), ""))
		}
	}
	return rows
}

func textOf(cell string) string {
	text, _, _ := strings.Cut(cell, "\x00")
	return text
}

// encode returns a text in a random encoding and compression.
func encode(r *rand.Rand, text string) []byte {
	data := []byte(pick(r, "", "\ufeff") + text)
	if r.IntN(4) == 0 {
		data = []byte{0xff, 0xfe}
		for _, unit := range utf16.Encode([]rune(text)) {
			data = append(data, byte(unit), byte(unit>>8))
		}
	}
	if r.IntN(4) > 0 {
		return data
	}
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	_, _ = z.Write(data) // a buffer does not fail
	_ = z.Close()
	return b.Bytes()
}

// writeTable returns rows in a random dialect of CSV.
func writeTable(r *rand.Rand, rows [][]string) string {
	separator, end, quotesAll := pick(r, ",", ";", "\t", "|"), pick(r, "\n", "\r\n"), r.IntN(3) == 0
	text := pick(r, "", "", "# comment"+end, "sep="+separator+end, "Report"+end+end)
	for _, row := range rows {
		var cells []string
		for _, c := range row {
			if c = textOf(c); quotesAll || strings.ContainsAny(c, separator+"\"\n") || strings.TrimSpace(c) != c {
				c = `"` + strings.ReplaceAll(c, `"`, `""`) + `"`
			}
			cells = append(cells, c)
		}
		text += strings.Join(cells, separator) + end
	}
	return text
}

// lawDatabase loads one file at a time into an empty database.
type lawDatabase struct {
	t      *testing.T
	client live.Client
	plan   *live.Plan
}

func (d *lawDatabase) load(name string, data []byte) error {
	if err := d.client.Alter(d.t.Context(), &api.Operation{DropAll: true}); err != nil {
		return err
	}
	cfg := live.Config{Files: fstest.MapFS{name: {Data: data}}, Paths: []string{name}}
	cfg.OnPlan = func(p *live.Plan) error { d.plan = p; return nil }
	_, err := live.Run(d.t.Context(), cfg, d.client)
	return err
}

func (d *lawDatabase) objects(query string) []map[string]any {
	var result struct{ Q []map[string]any }
	decoder := json.NewDecoder(strings.NewReader(ask(d.t.Context(), d.t, d.client, "{"+query+"}")))
	if decoder.UseNumber(); decoder.Decode(&result) != nil {
		d.t.Fatal("the response is no JSON")
	}
	return result.Q
}

// isNamedAsLost reports whether a note about a loss has a name.
func (d *lawDatabase) isNamedAsLost(name string) bool {
	word := regexp.MustCompile(`^not kept: .*\b` + regexp.QuoteMeta(name) + `\b`)
	return slices.ContainsFunc(d.plan.Notes, word.MatchString)
}

// isValueOf reports whether a stored value is that of a cell.
func isValueOf(stored any, cell string) bool {
	if number, ok := stored.(json.Number); ok {
		a, _ := new(big.Rat).SetString(number.String())
		b, ok := new(big.Rat).SetString(cell)
		return ok && a.FloatString(30) == b.FloatString(30)
	}
	return stored != nil && slices.Contains(strings.Split(cell, "\x00"), fmt.Sprint(stored))
}

func TestEachCellOfATableIsKept(t *testing.T) {
	r, d := seed.Rand(t), &lawDatabase{t: t, client: embedded.ForTest(t).Server().Loader()}
	for range seed.Rounds(60, 3000) {
		rows, areEdges := randomRows(r), r.IntN(3) == 0
		header := []string{"id", "c1", "c2", "c3", "c4", "c5"}[:len(rows[0])]
		query, prefix, written := "q(func: type(t), orderasc: id) { id c1 c2 c3 c4 c5 }", "", slices.Concat([][]string{header}, rows)
		if areEdges {
			query, prefix = "q(func: has(t), orderasc: id) { t @facets { id } }", "t|"
			for i, row := range written {
				written[i] = slices.Insert(slices.Clone(row), 1, "end")
			}
			written[0][0], written[0][1] = "source", "target"
		}
		text := writeTable(r, written)
		if err := d.load("t.csv", encode(r, text)); err != nil {
			t.Fatalf("%v\n%q", err, text)
		}
		stored := d.objects(query)
		if len(stored) != len(rows) {
			t.Fatalf("%d rows are stored of\n%q\n%q", len(stored), text, d.plan.Notes)
		}
		for column := 1; column < len(header); column++ {
			cellOf := map[any]string{}
			for i, row := range rows {
				object, cell := stored[i], row[column]
				if areEdges {
					object = object["t"].([]any)[0].(map[string]any)
				}
				v := object[prefix+header[column]]
				if v == nil && (strings.TrimSpace(cell) == "" || d.isNamedAsLost(header[column])) {
					continue
				}
				if other, ok := cellOf[v]; !isValueOf(v, cell) || ok && other != cell {
					t.Fatalf("%q in column %d became %#v, as did %q\n%q\n%q", cell, column, v, other, text, d.plan.Notes)
				}
				cellOf[v] = cell
			}
		}
	}
}

// document writes random documents whose values all differ.
type document struct {
	r      *rand.Rand
	leaves []leaf
}

type leaf struct{ key, text string }

func (d *document) key() string {
	return pick(d.r, "a", "a b", "a_b", "a\nb", "@a", "_a", "", "x@y.z", "uid", "type", "coordinates", "é", "set", "name")
}

func (d *document) scalar(key string) string {
	text := fmt.Sprint(700_001 + 2*len(d.leaves))
	d.leaves = append(d.leaves, leaf{key, text})
	return fmt.Sprintf(pick(d.r, "%s", "%s", "%s.5", `"%s"`, `"v%s"`), text)
}

func (d *document) value(key string, depth int) string {
	switch kind := d.r.IntN(6); {
	case kind == 0 && depth < 3:
		return "{" + d.members(depth+1) + "}"
	case kind == 1 && depth < 3:
		return "[" + d.value(key, depth+1) + pick(d.r, ",", ",\n ") + d.value(key, depth+1) + "]"
	}
	return d.scalar(key)
}

func (d *document) members(depth int) string {
	var all []string
	for range 1 + d.r.IntN(4) {
		key := d.key()
		quoted, _ := json.Marshal(key)
		all = append(all, string(quoted)+":"+d.value(key, depth))
	}
	return strings.Join(all, ",")
}

func (d *document) graphML() string {
	var keys, data [2]string
	for i := range 8 {
		key := d.key()
		var name strings.Builder
		_ = xml.EscapeText(&name, []byte(key))
		keys[i%2] += fmt.Sprintf(`<key id="k%d" for="%s" attr.name="%s" attr.type="%s"/>`,
			i, []string{"node", "edge"}[i%2], &name, pick(d.r, "int", "double", "string", "boolean"))
		data[i%2] += fmt.Sprintf(`<data key="k%d">%s</data>`, i, d.scalar(key))
	}
	return `<graphml>` + keys[0] + keys[1] + `<graph><node id="n">` + data[0] + `</node><edge source="n" target="n">` + data[1] + `</edge></graph></graphml>`
}

func TestEachValueOfADocumentIsKept(t *testing.T) {
	r, d := seed.Rand(t), &lawDatabase{t: t, client: embedded.ForTest(t).Server().Loader()}
	for range seed.Rounds(40, 2000) {
		doc := &document{r: r}
		text := pick(r, "[{@},\n{@}]", "{@}\n{@}\n", `{"data":[{@},{@}],@}`, `{"set":[{@}]}`, "",
			`{"nodes":[{"id":1,@},{"id":2,@}],"links":[{"source":1,"target":2,@}]}`)
		if text = regexp.MustCompile("@").ReplaceAllStringFunc(text, func(string) string { return `"n":1,` + doc.members(0) }); text == "" {
			text = doc.graphML()
		} else if strings.HasPrefix(text, `{"set":`) { // in a mutation, a uid selects a node
			text = strings.ReplaceAll(text, `"uid"`, `"id"`)
		}
		if err := d.load("d", encode(r, text)); err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		var stored strings.Builder
		for _, def := range d.plan.New {
			name, selection := strings.Trim(def[:strings.LastIndex(def, ":")], "<>"), ""
			if strings.Contains(def[len(name):], "uid") {
				selection = "{ uid }"
			}
			fmt.Fprint(&stored, d.objects(fmt.Sprintf("q(func: has(<%s>)) { <%[1]s> @facets %s }", name, selection)))
		}
		digits := strings.ReplaceAll(stored.String(), ".", "") // the numbers of a vector have exponents
		for _, l := range doc.leaves {
			if !strings.Contains(digits, l.text) && (l.key != "uid" || !d.isNamedAsLost("field uid")) {
				t.Fatalf("%s of %q is missing\n%s\n%s\n%q", l.text, l.key, text, &stored, d.plan.Notes)
			}
		}
	}
}
