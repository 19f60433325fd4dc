package posting_test

import (
	"bytes"
	"math"
	"reflect"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/storage"
	"dragg/storage/memkv"
)

// The joined export of the two halves of a copy equals the export of the copy, without the counts of reverse edges. This also holds for
// the changes since a timestamp, and from a key on.
func TestExportJoinsHalves(t *testing.T) {
	const upper = graph.Incarnation(100)
	for _, cfg := range configs() {
		h := makeHistory(t, seed.Of(t), 80)
		r := &runner{t: t, h: h, c: cfg}
		r.c.reopenEvery, r.c.discards = 0, false
		export := func(s *posting.Store, opts posting.ExportOptions) (ops []storage.Op) {
			if err := s.Export(t.Context(), opts, func(op storage.Op) error { ops = append(ops, op); return nil }); err != nil {
				t.Fatal(err)
			}
			return slices.DeleteFunc(ops, func(op storage.Op) bool { return keys.KindOf(keys.ListKey(op.Key)) == keys.KindReverseCount })
		}
		compared := 0
		r.afterTxn = func(i int) {
			if i < 50 || compared > 0 {
				return
			}
			for inc := 1; inc <= len(h.ps); inc++ {
				base := h.txns[20].commitTs
				opts := posting.ExportOptions{Incarnation: graph.Incarnation(inc), Floor: base, DerivedFloor: base, MaxTs: h.txns[i].commitTs}
				within := func(opts posting.ExportOptions, first, last graph.UID) []storage.Op {
					opts.Nodes = &posting.NodeRange{First: first, Last: last}
					return export(r.store, opts)
				}
				all := within(opts, 0, math.MaxUint64)
				data := slices.DeleteFunc(slices.Clone(all), func(op storage.Op) bool { return keys.KindOf(op.Key) != keys.KindData })
				if len(data) == 0 {
					continue
				}
				middle := keys.UID(data[len(data)/2].Key)
				halves := &storage.Batch{Ops: within(opts, 0, middle-1)}
				for _, op := range within(opts, middle, math.MaxUint64) {
					op.Key = bytes.Clone(op.Key)
					keys.SetIncarnation(op.Key, upper)
					halves.Ops = append(halves.Ops, op)
				}
				engine := memkv.New(memkv.Config{})
				if err := engine.Write(t.Context(), halves); err != nil {
					t.Fatal(err)
				}
				store, since, from := posting.NewStore(engine, posting.Config{SplitBytes: cfg.posting.SplitBytes}), opts, opts
				since.Since, from.From = h.txns[40].commitTs, keys.ListKey(all[len(all)*3/4].Key)
				for _, o := range []posting.ExportOptions{opts, since, from} {
					want := within(o, 0, math.MaxUint64)
					o.Upper = upper
					if got := export(store, o); len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
						t.Errorf("%s, %+v: the %d joined changes differ from the %d of the copy", cfg.name, o, len(got), len(want))
					}
					compared += len(want)
				}
			}
		}
		if r.run(); compared == 0 {
			t.Errorf("%s: no changes were compared", cfg.name)
		}
	}
}
