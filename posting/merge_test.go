package posting_test

import (
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/schema"
)

// Of two concurrent writes of the same value or edge, the later one wins at both sites. If they have the same timestamp, the write of the
// site with the higher id wins. Writes of different elements of a list do not affect each other.
func TestMergeRules(t *testing.T) {
	set := func(v string) graph.Edge { return graph.Edge{Subject: 1, Value: types.OfString(v)} }
	del := func(v string) graph.Edge { return graph.Edge{Subject: 1, Value: types.OfString(v), Op: graph.Delete} }
	all := func(lang string) graph.Edge { return graph.Edge{Subject: 1, Lang: lang, Op: graph.DeleteAll} }
	none, german := graph.Edge{}, graph.Edge{Subject: 1, Value: types.OfString("Anna"), Lang: "de"}
	to := func(u graph.UID) graph.Edge { return graph.Edge{Subject: 1, Object: u} }
	type commit struct {
		ts   graph.Timestamp
		edge graph.Edge
	}
	for _, c := range []struct {
		name, predicate string
		start           graph.Edge // none if its subject is 0
		first, second   commit     // at site 1 and site 2
		want            string
	}{
		{"the later value wins", "plain", set("Ann"), commit{100, set("Anna")}, commit{105, set("Anne")}, "Anne"},
		{"the higher site wins a tie", "plain", set("Ann"), commit{100, set("Anna")}, commit{100, set("Anne")}, "Anne"},
		{"a later deletion wins", "plain", set("Ann"), commit{110, del("Ann")}, commit{108, set("Anne")}, ""},
		{"an earlier deletion loses", "plain", set("Ann"), commit{110, del("Ann")}, commit{112, set("Anne")}, "Anne"},
		{"both additions to a list stay", "tags", set("x"), commit{120, set("y")}, commit{121, set("z")}, "x y z"},
		{"a later removal from a list wins", "tags", set("x"), commit{125, del("x")}, commit{123, set("x")}, ""},
		{"a deletion wins before the value arrives", "title", none, commit{100, set("Anna")}, commit{105, all("")}, ""},
		{"a deletion wins before an indexed value arrives", "name", none, commit{100, set("Anna")}, commit{105, all("")}, ""},
		{"a deletion wins before a translation arrives", "name", none, commit{100, german}, commit{105, all("de")}, ""},
		{"a deletion wins before an edge arrives", "boss", none, commit{100, to(3)}, commit{105, all("")}, ""},
		{"the later edge wins", "boss", to(2), commit{131, to(3)}, commit{130, to(4)}, "0x3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newSitesTest(t, 0)
			a, b := w.sites[0], w.sites[1]
			inc := graph.Incarnation(1 + slices.IndexFunc(w.ps, func(p *schema.Predicate) bool { return p.Name.Name == c.predicate }))
			w.clock = 50
			if c.start.Subject != 0 {
				w.commit(a, w.next(a, 50), map[graph.Incarnation][]graph.Edge{inc: {c.start}})
				w.pullAll(b, a)
			}
			w.commit(a, c.first.ts, map[graph.Incarnation][]graph.Edge{inc: {c.first.edge}})
			w.commit(b, c.second.ts, map[graph.Incarnation][]graph.Edge{inc: {c.second.edge}})
			a.last, b.last = c.first.ts, c.second.ts
			w.pullAll(b, a)
			w.pullAll(a, b)
			for _, s := range []*testSite{a, b} {
				var got []string
				for _, e := range w.graph(s)[nodeKey{inc, 1}] {
					if e.target != 0 {
						got = append(got, e.target.String())
					} else {
						got = append(got, e.value.Text())
					}
				}
				slices.Sort(got)
				if text := strings.Join(got, " "); text != c.want {
					t.Errorf("site %d has %q, want %q", s.id, text, c.want)
				}
			}
		})
	}
}

// Whichever of two sites merges first, the loser of a conflict is reported. A write does not conflict with later writes of a site that
// has seen it.
func TestConflictsAreReported(t *testing.T) {
	set := func(v string) map[graph.Incarnation][]graph.Edge {
		inc := graph.Incarnation(1 + slices.IndexFunc(predicates(t), func(p *schema.Predicate) bool { return p.Name.Name == "title" }))
		return map[graph.Incarnation][]graph.Edge{inc: {{Subject: 1, Value: types.OfString(v)}}}
	}
	for _, winnerFirst := range []bool{false, true} {
		w := newSitesTest(t, 0)
		a, b := w.sites[0], w.sites[1]
		w.commit(a, w.next(a, 100), set("seen"))
		w.pullAll(b, a)
		w.commit(b, w.next(b, a.last), set("early"))
		w.commit(a, w.next(a, b.last), set("late"))
		if len(w.lost) > 0 {
			t.Errorf("%v lost without a conflict", w.lost)
		}
		if winnerFirst {
			w.pullAll(a, b)
		}
		w.pullAll(b, a)
		w.pullAll(a, b)
		if len(w.lost) != 1 || w.lost[0].Edge.Value.Text() != "early" || w.lost[0].Edge.Stamp.Site != b.id || w.lost[0].Won.Site != a.id {
			t.Errorf("the winner merges first: %v; lost: %+v", winnerFirst, w.lost)
		}
	}
}

// A merge that is too large for one request writes a list in several pieces. Each element must keep its stamp.
func TestPiecesOfMergeKeepStamps(t *testing.T) {
	w := newTestStore(t, "friend: [uid] .")
	p, inc := w.pred("friend")
	write := func(object graph.UID, op graph.EdgeOp, ts graph.Timestamp) graph.Edge {
		return graph.Edge{Subject: 1, Predicate: p.Name, Object: object, Op: op, Stamp: graph.Stamp{Ts: ts, Site: 2}}
	}
	var all *posting.Pending
	for _, piece := range [][]graph.Edge{
		{write(4, graph.Set, 10), write(5, graph.Delete, 11), write(6, graph.Set, 12)},
		{write(3, graph.Set, 13), write(6, graph.Delete, 14)},
	} {
		d := posting.NewDeriver(w.store.View(100, all), len(piece))
		d.Site = 1
		err := d.Add(p, inc, piece)
		if err == nil {
			all, err = all.Merge(d.Derived().Pending)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var got []graph.Timestamp
	for _, rec := range all.All() {
		_, stamps, err := record.DecodeWithStamps(rec)
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range stamps {
			got = append(got, s.Ts)
		}
	}
	if want := []graph.Timestamp{13, 10, 11, 14}; !slices.Equal(got, want) { // 3 and 4 are set, 5 and 6 deleted
		t.Errorf("got the stamps %v, want %v", got, want)
	}
}
