package storagetest

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/storage"
)

// model is a simple reference implementation: all versions by key and timestamp.
type model map[string]map[versionID]storage.Op

// versionID identifies a version of a key. At the same timestamp, a rolled-up version is newer than a normal one.
type versionID struct {
	ts     graph.Timestamp
	folded bool
}

func (a versionID) compare(b versionID) int {
	switch {
	case a.ts != b.ts:
		return cmp.Compare(a.ts, b.ts)
	case a.folded == b.folded:
		return 0
	case a.folded:
		return 1
	}
	return -1
}

func (m model) apply(op storage.Op) {
	key := string(op.Key)
	if m[key] == nil {
		m[key] = make(map[versionID]storage.Op)
	}
	m[key][versionID{op.Ts, op.RolledUp}] = op
}

func (m model) versions(key string, ts graph.Timestamp) []string {
	var ids []versionID
	for s := range m[key] {
		if s.ts <= ts {
			ids = append(ids, s)
		}
	}
	slices.SortFunc(ids, func(a, b versionID) int { return b.compare(a) })
	var out []string
	for _, s := range ids {
		op := m[key][s]
		if op.Delete {
			return out
		}
		out = append(out, line(s.ts, storage.Version{Value: op.Value, Complete: op.Complete}))
		if op.Complete {
			return out
		}
	}
	return out
}

func (m model) scan(from, to string, ts graph.Timestamp) []string {
	var names []string
	for key := range m {
		if key >= from && (to == "" || key < to) {
			names = append(names, key)
		}
	}
	sort.Strings(names)
	var out []string
	for _, key := range names {
		if vs := m.versions(key, ts); len(vs) > 0 {
			s := key
			for _, v := range vs {
				s += " " + v
			}
			out = append(out, s)
		}
	}
	return out
}

func (m model) history(from, to string, ts, floor graph.Timestamp) []string {
	return m.changesSince(from, to, ts, floor, 0)
}

func (m model) changes(from, to string, ts, sinceTs graph.Timestamp) []string {
	return m.changesSince(from, to, ts, sinceTs, sinceTs)
}

// changesSince is like history, but without the versions at or below sinceTs.
func (m model) changesSince(from, to string, ts, floor, sinceTs graph.Timestamp) []string {
	var names []string
	for key := range m {
		if key >= from && (to == "" || key < to) {
			names = append(names, key)
		}
	}
	sort.Strings(names)
	var out []string
	for _, key := range names {
		var ids []versionID
		for s := range m[key] {
			if s.ts <= ts && s.ts > sinceTs {
				ids = append(ids, s)
			}
		}
		slices.SortFunc(ids, func(a, b versionID) int { return b.compare(a) })
		text := ""
		for _, s := range ids {
			op := m[key][s]
			if op.Delete && s.ts <= floor {
				break
			}
			text += " " + historyLine(s.ts, storage.Version{
				Value: op.Value, Complete: op.Complete, Deleted: op.Delete, RolledUp: s.folded,
			})
			if op.Complete && s.ts <= floor {
				break
			}
		}
		if text != "" {
			out = append(out, key+text)
		}
	}
	return out
}

// reversedKeys returns the keys in the result of scan, in reverse order.
func reversedKeys(lines []string) (keys []string) {
	for _, line := range lines {
		key, _, _ := strings.Cut(line, " ")
		keys = append(keys, key)
	}
	slices.Reverse(keys)
	return keys
}

// testRandom executes random operations on the engine and the model and compares the results.
func testRandom(t *testing.T, open Opener) {
	dir := t.TempDir()
	e := open(t, dir)
	m := make(model)
	rng := seed.Rand(t)
	var discard, now graph.Timestamp = 0, 100
	key := func() string { return fmt.Sprintf("%c%d", 'a'+rng.IntN(3), rng.IntN(12)) }
	for step := range 400 {
		now++
		switch n := rng.IntN(100); {
		case n < 70:
			var b storage.Batch
			for range 1 + rng.IntN(6) {
				k, ts := key(), max(discard+1, now-graph.Timestamp(rng.IntN(4)))
				op := storage.Op{Key: []byte(k), Ts: ts}
				switch rng.IntN(6) {
				case 0:
					op.Delete, op.Complete, op.RolledUp = true, true, rng.IntN(3) == 0
				case 1, 2:
					op.Complete, op.RolledUp = true, rng.IntN(2) == 0
					op.Value = fmt.Appendf(nil, "w%d", step)
				default:
					op.Value = fmt.Appendf(nil, "v%d", step)
				}
				if slices.ContainsFunc(b.Ops, func(o storage.Op) bool { return string(o.Key) == k && o.Ts == ts }) {
					continue
				}
				b.Ops = append(b.Ops, op)
				m.apply(op)
			}
			write(t, e, b.Ops...)
		case n < 75:
			if err := e.Sync(t.Context()); err != nil {
				t.Fatal(err)
			}
		case n < 77:
			discard = max(discard, now-graph.Timestamp(rng.IntN(20)))
			e.SetDiscardTs(discard)
		case n < 78:
			if err := e.Close(); err != nil {
				t.Fatal(err)
			}
			e = open(t, dir)
			e.SetDiscardTs(discard)
		case n < 79: // replace the content by the same content
			replaceBy(t, e, m)
		}
		ts := max(discard, now-graph.Timestamp(rng.IntN(30)))
		k := key()
		equal(t, fmt.Sprintf("step %d: %s at %d", step, k, ts), versions(t, e, k, ts), m.versions(k, ts)...)
		if from, to := key(), key(); step%10 == 0 && from < to {
			equal(t, fmt.Sprintf("step %d: scan at %d", step, ts), scan(t, e, from, to, ts), m.scan(from, to, ts)...)
			equal(t, fmt.Sprintf("step %d: down at %d", step, ts), keysDown(t, e, from, to, ts), reversedKeys(m.scan(from, to, ts))...)
			equal(t, fmt.Sprintf("step %d: all down at %d", step, ts), keysDown(t, e, from, "", ts), reversedKeys(m.scan(from, "", ts))...)
			floor := max(discard, ts-min(ts, graph.Timestamp(rng.IntN(30))))
			equal(t, fmt.Sprintf("step %d: history at %d from %d on", step, ts, floor),
				history(t, e, from, to, ts, floor), m.history(from, to, ts, floor)...)
			equal(t, fmt.Sprintf("step %d: changes at %d after %d", step, ts, floor),
				changes(t, e, from, to, ts, floor), m.changes(from, to, ts, floor)...)
		}
		if t.Failed() {
			break
		}
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
}
