package datafile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"dragg/load/internal/record"
	"dragg/load/internal/survey"
	"dragg/load/internal/table"
	"dragg/mutation/nquad"
	"dragg/schema"
)

func open(t *testing.T, name, text string) (*Set, *Reader, error) {
	t.Helper()
	s, err := Find(Config{Files: fstest.MapFS{name: {Data: []byte(text)}}, Paths: []string{name}})
	if err != nil {
		return nil, nil, err
	}
	t.Cleanup(func() { _ = s.Close() })
	r, err := s.NewReader(t.Context(), table.Config{})
	return s, r, err
}

// The records of several chunks arrive in order with their lines, also if some are invalid, and an error ends the reading.
func TestOrderOfRecords(t *testing.T) {
	var text strings.Builder
	for n := 1; n <= 20_000; n += 2 {
		fmt.Fprintf(&text, "_:n%d <name> \"x\" .\ninvalid\n", n)
	}
	s, reader, err := open(t, "a.rdf", text.String())
	if err != nil {
		t.Fatal(err)
	}
	next, errEnd := 1, errors.New("end")
	err = reader.Each(t.Context(), s.Data[0], func(r *record.Record) error {
		if r.Line != next || (r.Err != nil) != (next%2 == 0) || r.Err == nil && r.Statements[0].Subject.Name != fmt.Sprint("n", next) {
			return fmt.Errorf("line %d is %+v", next, r)
		}
		if next++; next == 15_000 {
			return errEnd
		}
		return nil
	})
	if !errors.Is(err, errEnd) {
		t.Error(err)
	}
}

// No file makes a reader panic, and all that is accepted has a valid schema and valid N-Quads.
func FuzzFiles(f *testing.F) {
	names := []string{"a.csv", "a.ttl", "a.json", "a.graphml", "a.nt", "a.txt"}
	for i, text := range []string{
		"id;n;d\n1;\"1,5\";31.01.2024\n", "@prefix : <e:> . :a :b [ :c (1 'x'@en) ] .", `[{"a":[1,{"b":"c"}]}] {"set":{"a":1}}`,
		`<graphml><node id="a"><data key="k">1</data></node><edge source="a" target="a"/></graphml>`, `<e:a> <b> "1"^^<e:t> <g> .`, "# x\n1 2 0.5\n",
	} {
		f.Add(uint8(i), text)
	}
	f.Add(uint8(2), `{"nodes":[{"id":1,"a":[1.5]}],"links":[{"source":1,"target":"b","w":NaN}]}`)
	f.Add(uint8(5), "a b {'w': 1, 'x': 'y'}\n")
	produced, _ := filepath.Glob("../../live/testdata/produced/*") // the pattern is valid
	for _, name := range produced {
		data, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(uint8(5), string(data))
	}
	f.Fuzz(func(t *testing.T, kind uint8, text string) {
		s, reader, err := open(t, names[int(kind)%len(names)], text)
		if err != nil {
			return
		}
		v := survey.New(survey.Config{IRIPredicate: "iri", Notes: &s.Notes})
		err = reader.Each(t.Context(), s.Data[0], func(r *record.Record) error {
			if r.Err != nil {
				return r.Err
			}
			return v.Add(r)
		})
		chosen, refusal := v.Decide(nil)
		if err != nil || refusal != nil {
			return
		}
		for _, p := range chosen.New.Predicates {
			if _, err := schema.Parse(string(p.AppendText(nil))); err != nil {
				t.Errorf("%s: %v", p.AppendText(nil), err)
			}
		}
		if err := reader.Each(t.Context(), s.Data[0], func(r *record.Record) error {
			err := v.Fit(r)
			for i := 0; i < len(r.Statements) && err == nil; i++ {
				q := r.Statements[i].Quad
				if q.Subject = (nquad.Node{Kind: nquad.Blank, Name: "a"}); !q.HasValue() {
					q.Object = q.Subject
				}
				_, err = nquad.ReadRDF(q.Append(nil))
			}
			return err
		}); err != nil {
			t.Error(err)
		}
	})
}
