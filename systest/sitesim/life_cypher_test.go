package sitesim

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// cypherHistory is the part of a life that concerns its relationships. It outlasts restores and loads.
type cypherHistory struct {
	relationships int               // number of relationships so far
	ids           map[string]string // the elementId of each relationship, by its number
	lastJoin      time.Time         // when the newest site has joined
}

func inCypher(ctx context.Context) context.Context {
	return metadata.AppendToOutgoingContext(ctx, "language", "cypher")
}

// cell is the JSON of a value in a result.
type cell string

func (c *cell) UnmarshalJSON(text []byte) error {
	*c = cell(text)
	return nil
}

// text returns the value in the form of textOf.
func (c cell) text() string {
	var v any
	in := json.NewDecoder(strings.NewReader(string(c)))
	in.UseNumber()
	if err := in.Decode(&v); err != nil {
		return string(c)
	}
	return textOf(v)
}

// askCypher returns the rows of a statement that only reads.
func (l *life) askCypher(ctx context.Context, s *site, statement string, parameters map[string]string) ([][]cell, error) {
	var r *api.Response
	err := l.call(func() (err error) {
		r, err = api.NewDgraphClient(s.client()).Query(inCypher(ctx), &api.Request{Query: statement, Vars: parameters, ReadOnly: true})
		return err
	})
	if err != nil {
		return nil, err
	}
	var result struct{ Rows [][]cell }
	err = json.Unmarshal(r.Json, &result)
	return result.Rows, err
}

// compareCypher checks that Cypher finds the facts of a predicate with edges, strings or integers. It follows the edges in both directions.
func (l *life) compareCypher(ctx context.Context, s *site, predicate string, d definition, want facts) error {
	statement := "MATCH (n) WHERE n.%[1]s IS NOT NULL UNWIND n.%[1]s AS v RETURN elementId(n), v"
	switch {
	case l.lacksCypher || d.lang:
		return nil
	case d.typ == "uid":
		statement = "MATCH ()-[:%[1]s]->(b) WITH DISTINCT b MATCH (b)<-[r:%[1]s]-(a) RETURN elementId(a), elementId(b), r.since"
	case d.typ != "string" && d.typ != "int":
		return nil
	}
	statement = fmt.Sprintf(statement, predicate)
	rows, err := l.askCypher(ctx, s, statement, nil)
	got := facts{}
	for _, row := range rows {
		f := fact{row[0].text(), predicate, "", row[1].text()}
		got[f] = want[f] // Cypher does not see the facets of values
		if d.typ == "uid" {
			got[f] = row[2].text()
		}
	}
	if err == nil {
		err = got.differ(want)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", statement, err)
	}
	return nil
}

// compareProperties compares the values of anyPredicate with the model, with their types. If isIndexed is set, it also searches for each.
func (l *life) compareProperties(ctx context.Context, s *site, want facts, isIndexed bool) error {
	rows, err := l.askCypher(ctx, s, "MATCH (n) WHERE n.note IS NOT NULL RETURN elementId(n), n.note", nil)
	if err != nil {
		return err
	}
	got := facts{}
	for _, row := range rows {
		got[fact{row[0].text(), anyPredicate, "", string(row[1])}] = ""
	}
	if err := got.differ(want); err != nil || !isIndexed {
		return err
	}
	for f := range want {
		rows, err := l.askCypher(ctx, s, "MATCH (n {note: $v}) RETURN elementId(n)", map[string]string{"v": f.value})
		if err != nil {
			return err
		}
		isFound := slices.ContainsFunc(rows, func(row []cell) bool { return row[0].text() == f.uid })
		if isFound == strings.Contains(f.value, "NaN") { // NaN equals nothing
			return fmt.Errorf("the index finds %s for %v", rows, f)
		}
	}
	return nil
}

// compareRelationships compares the relationships with the model, from their starts and from their ends. None may change its id.
func (l *life) compareRelationships(ctx context.Context, s *site, want facts) error {
	for _, match := range []string{"MATCH (a)-[r:paid]->(b)", "MATCH ()-[:paid]->(b) WITH DISTINCT b MATCH (b)<-[r:paid]-(a)"} {
		rows, err := l.askCypher(ctx, s, match+" RETURN elementId(a), elementId(b), r.k, r.v, elementId(r), size(keys(r))", nil)
		if err != nil {
			return fmt.Errorf("%s: %w", match, err)
		}
		got := facts{}
		for _, row := range rows {
			f, id := fact{row[0].text(), parallelPredicate, row[2].text(), row[1].text()}, row[4].text()
			if old, ok := l.ids[f.lang]; got.has(f) || ok && old != id || row[5] != "2" {
				return fmt.Errorf("%s: got %s, want it once, with the id %q and two properties", match, row, old)
			}
			got[f], l.ids[f.lang] = string(row[3]), id
		}
		if err := got.differ(want); err != nil {
			return fmt.Errorf("%s: %w", match, err)
		}
	}
	return l.compareEdges(ctx, s, want)
}

// compareEdges checks that DQL finds one edge for each pair with relationships, and each further relationship in both companions.
func (l *life) compareEdges(ctx context.Context, s *site, relationships facts) error {
	d := cypherDefinitions[parallelPredicate]
	got, err := l.read(ctx, s, parallelPredicate, d)
	if err != nil {
		return err
	}
	want := facts{}
	for f := range relationships {
		want[fact{f.uid, parallelPredicate, "", f.value}] = ""
	}
	if err := got.differ(want); err != nil {
		return fmt.Errorf("the edges in DQL: %w", err)
	}
	var uids [2][]string
	for i, companion := range []string{schema.FromName(parallelPredicate), schema.ToName(parallelPredicate)} {
		edges, err := l.read(ctx, s, companion, d)
		if err != nil {
			return err
		}
		for f := range edges {
			if l.used[f.value] {
				return fmt.Errorf("a graph node has the uid of the relationship %v", f)
			}
			uids[i] = append(uids[i], f.value)
		}
		slices.Sort(uids[i])
	}
	if !slices.Equal(uids[0], uids[1]) || len(slices.Compact(uids[0])) < len(uids[1]) {
		return fmt.Errorf("the companions have the relationships %v and %v, want each once in both", uids[0], uids[1])
	}
	return nil
}

// streamedForms contains the values and edges of the predicates of Cypher and their companions, as a client of the change stream has them.
type streamedForms map[fact]*pb.Object

func (fs streamedForms) apply(t *pb.Transaction) {
	key := func(c *pb.Change, o *pb.Object) fact {
		return fact{graph.UID(c.Uid).String(), c.Predicate, o.Type, o.Text}
	}
	for _, c := range t.Changes {
		if c.Before != nil {
			delete(fs, key(c, c.Before))
		}
	}
	for _, c := range t.Changes {
		if name, _ := schema.Accompanied(c.Predicate); c.After != nil && isOfCypher(name) {
			fs[key(c, c.After)] = c.After
		}
	}
	for _, c := range t.Schema {
		maps.DeleteFunc(fs, func(f fact, _ *pb.Object) bool { return c.Definition == "" && f.predicate == c.Predicate })
	}
}

// facts returns the values and relationships in the form of the model.
func (fs streamedForms) facts() facts {
	out := facts{}
	for f, o := range fs {
		facets := map[string]*pb.ObjectFacet{}
		for _, facet := range o.Facets {
			facets[facet.Key] = facet
		}
		switch end := f.value; {
		case f.predicate == anyPredicate:
			out[fact{f.uid, anyPredicate, "", jsonOfStreamed(o.Type, o.Text)}] = ""
		case f.predicate == schema.ToName(parallelPredicate), facets[schema.StandInFacet] != nil:
		default:
			if n, err := strconv.ParseInt(facets[schema.EndFacet].GetText(), 10, 64); err == nil {
				end = graph.UID(n).String()
			}
			out[fact{f.uid, parallelPredicate, facets["k"].GetText(), end}] = jsonOfStreamed(facets["v"].GetType(), facets["v"].GetText())
		}
	}
	return out
}

// jsonOfStreamed returns the JSON of one of cypherValues, or else the type and the text.
func jsonOfStreamed(typ, text string) string {
	if i := slices.IndexFunc(cypherValues, func(v cypherValue) bool { return v.typ == typ && v.text == text }); i >= 0 {
		return cypherValues[i].json
	}
	return typ + " " + text
}
