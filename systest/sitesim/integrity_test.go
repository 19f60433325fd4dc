package sitesim

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"dragg/cluster/wire"
	"dragg/internal/await"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/schema"
)

const bookingType = "type Booking @unique(room, day) {\n\troom\n\tday\n}"

// Incoming edges, owned nodes and unique fields work with split predicates, and after a restart, a restore and a load of an export. The
// change stream and another site receive their effects. Duplicates from two sites are merged, and their export loads.
func TestIntegrityThroughLife(t *testing.T) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		l := newLife(t, dir, false)
		w := twoSites{life: l, a: l.sites[0]}
		w.define(w.a, "room: uid @reverse .\nday: int @index(int) .\nnotes: [uid] @owns .\ncites: [uid] .\nbody: string .")
		w.write(w.a, booking(0x10, 1)+booking(0x1000, 2)+"<0x10> <notes> <0x11> .\n<0x1000> <notes> <0x1001> .\n"+
			"<0x12> <cites> <0x13> .\n<0x1002> <cites> <0x13> .", "")
		for _, p := range []string{"room", "day", "notes", "cites"} {
			await.Until(t, "the split of "+p, func() bool {
				isPart := func(t *pb.Tablet) bool { return schema.PredicateOf(t.Predicate) == p && t.Since != 0 }
				if slices.ContainsFunc(w.a.state().Tablets, isPart) {
					return true
				}
				l.beginMove(w.a, p, 0x800)
				return false
			})
		}
		w.define(w.a, bookingType)
		w.checkIntegrity(w.a)
		for _, step := range []func(arguments) error{l.restart, l.backUp, l.restore, l.exportAndLoad, l.addSite} {
			if err := step(arguments{"0", "0"}); err != nil {
				t.Fatal(err)
			}
			w.checkIntegrity(l.sites[len(l.sites)-1])
		}

		w.a, w.b = l.sites[0], l.sites[1]
		w.net.setCut(w.a.id, w.b.id, true)
		w.write(w.a, booking(0x30, 9), "")
		w.write(w.b, booking(0x31, 9), "")
		w.net.heal()
		const duplicates = `{ q(func: eq(day, 9)) { uid } }`
		w.awaitResult(duplicates, `[{"uid":"0x30"},{"uid":"0x31"}]`, w.a, w.b)
		w.write(w.a, booking(0x30, 9), "")
		if err := l.exportAndLoad(arguments{"0", "1"}); err != nil {
			t.Fatal(err)
		}
		w.awaitResult(duplicates, `[{"uid":"0x30"},{"uid":"0x31"}]`, l.sites[0])
		w.awaitResult(`schema(type: Booking) {}`, `"name":"Booking"}`, l.sites[0])
	})
}

func booking(uid, day int) string {
	return fmt.Sprintf("<%#x> <dgraph.type> \"Booking\" .\n<%#[1]x> <room> <0x1> .\n<%#[1]x> <day> \"%d\" .\n", uid, day)
}

// checkIntegrity uses all three features at a site, with graph nodes on both sides of the splits.
func (w twoSites) checkIntegrity(s *site) {
	w.Helper()
	w.awaitResult(`schema(type: Booking) {}`, `"unique":[["room","day"]]`, s)
	for day := 1; day <= 2; day++ {
		if _, err := w.mutate(s, booking(0x20, day), ""); err == nil || !strings.Contains(err.Error(), "duplicate value") {
			w.Errorf("a second booking of day %d: %v", day, err)
		}
	}
	w.write(s, booking(0x20, 3)+`<0x20> <notes> <0x1020> .
		<0x1020> <notes> <0x21> .
		<0x21> <body> "text" .
		<0x22> <cites> <0x21> .
		<0x1022> <cites> <0x20> .`, "")
	w.awaitResult(`{ q(func: has(body)) { uid } }`, "0x21", w.sites...)
	w.write(s, "", "<0x20> * * .\n* * <0x20> .")
	w.awaitResult(`{ q(func: uid(0x20, 0x21, 0x22, 0x1020, 0x1022)) { day body notes { uid } cites { uid } } }`, `"q":[]`, w.sites...)

	in, err := pb.NewChangeStreamClient(s.client()).Follow(w.as(s, root), &pb.FollowRequest{After: 1, Once: true, Pieces: true})
	var deleted []string // by the last transaction
	definitions := ""
	for err == nil {
		var t *pb.Transaction
		if t, err = wire.ReceiveTransaction(in.Recv); len(t.GetChanges()) > 0 {
			deleted = nil
		}
		for _, c := range t.GetChanges() {
			if c.After == nil {
				deleted = append(deleted, fmt.Sprintf("%x %s", c.Uid, c.Predicate))
			}
		}
		for _, c := range t.GetSchema() {
			definitions += c.Definition
		}
	}
	slices.Sort(deleted)
	want := []string{"1020 notes", "1022 cites", "20 day", "20 dgraph.type", "20 notes", "20 room", "21 body", "22 cites"}
	if !errors.Is(err, io.EOF) || !slices.Equal(deleted, want) {
		w.Errorf("the stream ends with the deletions %q and %v, want %q", deleted, err, want)
	}
	if !strings.Contains(definitions, bookingType) || !strings.Contains(definitions, "notes: [uid] @owns .") {
		w.Errorf("the stream has the definitions %s", definitions)
	}
}
