package posting

import (
	"bytes"
	"errors"
	"reflect"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/storage"
	"dragg/storage/memkv"
)

// The export of a short record has the same bytes as the export of the decoded list. Replicas and versions of the program compare the
// digests of these bytes.
func TestShortBaseEqualsDecodedList(t *testing.T) {
	rng, key := seed.Rand(t), keys.Data(1, 1)
	s := NewStore(memkv.New(memkv.Config{}), Config{SplitBytes: 300})
	shortLists := 0
	for range 3000 {
		var sets []record.Element
		var dels []graph.UID
		payloadShare, id := rng.IntN(3), uint64(rng.IntN(2))
		for range rng.IntN(1 << rng.IntN(8)) {
			e := record.Element{ID: id}
			if rng.IntN(2) < payloadShare {
				e.Payload = bytes.Repeat([]byte{9}, 1+rng.IntN(1<<rng.IntN(9)))
			}
			sets, id = append(sets, e), id+1+rng.Uint64N(1<<rng.IntN(50))
		}
		if rng.IntN(10) == 0 {
			dels = append(dels, graph.UID(id+1))
		}
		l := newListExport(nil)
		l.key, l.floor = key, 9
		l.addVersion(5, storage.Version{Value: encodeChanges(nil, dels == nil && rng.IntN(2) == 0, sets, dels)})
		short := l.shortBase(s.cfg.SplitBytes)
		if short == nil {
			continue
		}
		shortLists++
		var got, want []storage.Op
		collectIn := func(ops *[]storage.Op) func(storage.Op) error {
			return func(op storage.Op) error { *ops = append(*ops, op); return nil }
		}
		c, err := s.contentAt(l, key)
		if err := errors.Join(err, s.visitComplete(key, l.floor, c, collectIn(&want)), s.exportBase(l, nil, collectIn(&got))); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("the record %x is exported as %+v, want %+v", l.buf, got, want)
		}
	}
	if shortLists < 500 {
		t.Errorf("only %d lists were short", shortLists)
	}
}
