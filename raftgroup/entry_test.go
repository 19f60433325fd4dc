package raftgroup

import (
	"bytes"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"go.etcd.io/raft/v3/raftpb"

	"dragg/internal/seed"
	"dragg/internal/simtime"
)

type entryCommand struct {
	by  proposalID
	cmd string
}

func commandsIn(e *raftpb.Entry) (out []entryCommand, err error) {
	err = eachCommand(e, func(id proposalID, cmd []byte) { out = append(out, entryCommand{id, string(cmd)}) })
	return out, err
}

// The entries for a batch contain its commands in order, each with its proposal id. Small commands share an entry until it has
// its maximum size.
func TestEntriesHoldTheBatch(t *testing.T) {
	rng := seed.Rand(t)
	for range 2000 {
		var batch []proposal
		var want []entryCommand
		for i := range rng.IntN(30) {
			n := rng.IntN(40)
			if rng.IntN(40) == 0 {
				n = rng.IntN(2 * sharedEntryBytes)
			}
			cmd := bytes.Repeat([]byte{byte(i)}, n)
			batch = append(batch, proposal{cmd: cmd, seq: rng.Uint64()})
			want = append(want, entryCommand{proposalID{7, batch[i].seq}, string(cmd)})
		}
		entries := entriesOf(7, batch)
		var got []entryCommand
		for i, e := range entries {
			part, err := commandsIn(e)
			if err != nil || len(part) == 0 {
				t.Fatalf("decoded an entry with %d commands, error %v", len(part), err)
			}
			if len(e.GetData()) > sharedEntryBytes && len(part) > 1 {
				t.Fatalf("entry with %d commands has %d bytes, which is above the limit", len(part), len(e.GetData()))
			}
			if i > 0 && len(e.GetData())+len(entries[i-1].GetData()) < sharedEntryBytes/2 {
				t.Fatalf("consecutive entries of %d and %d bytes were not combined", len(entries[i-1].GetData()), len(e.GetData()))
			}
			got = append(got, part...)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%d commands were encoded, but %d decoded", len(want), len(got))
		}
	}
}

// The encoding must not change, because existing logs contain it.
func TestEntryBytes(t *testing.T) {
	for name, c := range map[string]struct {
		batch []proposal
		want  string
	}{
		"one": {
			[]proposal{{cmd: []byte("ab"), seq: 0x0102}},
			"\x00\x00\x00\x00\x00\x00\x00\x07" + "\x00\x00\x00\x00\x00\x00\x01\x02" + "ab",
		},
		"several": {
			[]proposal{{cmd: []byte("ab"), seq: 0x0102}, {cmd: nil, seq: 3}},
			"\x00\x00\x00\x00\x00\x00\x00\x00" + "\x00\x00\x00\x00\x00\x00\x00\x07" +
				"\x00\x00\x00\x00\x00\x00\x01\x02" + "\x00\x00\x00\x02" + "ab" +
				"\x00\x00\x00\x00\x00\x00\x00\x03" + "\x00\x00\x00\x00",
		},
	} {
		if e := entriesOf(7, c.batch); len(e) != 1 || string(e[0].GetData()) != c.want {
			t.Errorf("%s: %d entries, the first is %x", name, len(e), e[0].GetData())
		}
	}
}

// FuzzEachCommand checks that decoding an entry never panics, and that the decoded commands are unchanged after they are
// encoded and decoded again.
func FuzzEachCommand(f *testing.F) {
	for _, n := range []int{1, 2, 5} {
		var batch []proposal
		for i := range n {
			batch = append(batch, proposal{cmd: []byte("command")[:i], seq: uint64(i)})
		}
		f.Add(entriesOf(3, batch)[0].GetData())
	}
	f.Add([]byte{})
	f.Add(make([]byte, headerBytes+frameBytes-1))
	f.Add(append(make([]byte, headerBytes+8), 0xff, 0xff, 0xff, 0xff))
	f.Fuzz(func(t *testing.T, data []byte) {
		list, err := commandsIn(&raftpb.Entry{Data: data})
		if err != nil || len(list) == 0 || len(data) > sharedEntryBytes {
			return
		}
		var batch []proposal
		for _, c := range list {
			batch = append(batch, proposal{cmd: []byte(c.cmd), seq: c.by.seq})
		}
		again, err := commandsIn(entriesOf(list[0].by.node, batch)[0])
		if err != nil || !slices.Equal(again, list) {
			t.Fatalf("commands %v were decoded as %v, error %v", list, again, err)
		}
	})
}

// Concurrent proposals share log entries. Each proposer must receive the result of its own command, and each command must be
// applied once, even after a restart. The results are sums, which show the order in which the commands were applied.
func TestProposalsShareEntries(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		const proposers, rounds = 64, 20
		dir, disk := filepath.Join(t.TempDir(), "wal"), &sumDisk{}
		m := openSum(disk)
		g, stop := startGroup(t, dir, m, 1<<30)
		want := add(t, g, 1)
		var got sync.Map // results of the proposals
		for range rounds {
			var wg sync.WaitGroup
			for i := range uint64(proposers) {
				wg.Go(func() {
					sum, err := propose(g, i+1, 0)
					if before, again := got.LoadOrStore(sum, i); err != nil || again {
						t.Errorf("proposer %d got the sum %d, as did proposer %v; error %v", i, sum, before, err)
					}
				})
				want += i + 1
			}
			wg.Wait()
		}
		if entries := g.Applied(); entries > proposers*rounds/2 {
			t.Errorf("%d proposals needed %d entries, want fewer", proposers*rounds, entries)
		}
		order := slices.Clone(m.order)
		for i, sum := range m.sums() {
			if by, ok := got.Load(sum); i > 0 && (!ok || by.(uint64)+1 != order[i]) {
				t.Fatalf("command %d belongs to proposer %d, but proposer %v got its result", i, order[i], by)
			}
		}
		if err := stop(); err != nil {
			t.Fatal(err)
		}
		m = openSum(disk)
		g, stop = startGroup(t, dir, m, 1<<30)
		if sum := add(t, g, 0); sum != want || !slices.Equal(m.order[:len(order)], order) {
			t.Errorf("sum after a restart is %d, want %d", sum, want)
		}
		if err := stop(); err != nil {
			t.Fatal(err)
		}
	})
}
