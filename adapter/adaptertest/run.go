package adaptertest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"google.golang.org/grpc"

	"dragg/adapter"
	"dragg/internal/await"
	"dragg/internal/seed"
)

// Subject is an empty database and an empty graph for Run.
type Subject struct {
	Dialect Dialect
	Store   Store
	Open    Open
	// Graph is a connection to an Alpha; see NewPair.
	Graph grpc.ClientConnInterface
	// Restart kills the server of the database, starts it again, and waits for it. It may be nil.
	Restart func()
	// Adapt changes the proposed mapping. A database without a schema must set the types there, which a sample may not show. It may be nil.
	Adapt func(m *adapter.Mapping, tables []Table)
}

// trial has the state of Run.
type trial struct {
	*Subject
	t      *testing.T
	pair   *Pair
	tables []Table
	ledger [2]map[string]string // last value that the database and the graph have written, by key
}

const ledgerRows = 3

// Run tests that both sides become equal, and lose no write that has no conflict. The random choices depend on the name of the test, so run
// it in several subtests for several schemas.
func Run(t *testing.T, s Subject) {
	t.Helper()
	rng := seed.Rand(t)
	r := &trial{Subject: &s, t: t, tables: drawSchema(rng, &s.Dialect), ledger: [2]map[string]string{{}, {}}}
	t.Cleanup(func() {
		for i := 0; t.Failed() && i < len(r.tables); i++ {
			t.Log(r.tables[i].describe())
		}
	})
	if err := s.Store.Create(t.Context(), r.tables); err != nil {
		t.Fatal(err)
	}
	r.fill(rng)
	if r.pair = NewPair(t, s.Graph, "drawn", s.Open); s.Adapt != nil {
		s.Adapt(r.pair.Mapping, r.tables)
	}
	r.pair.Start()
	r.awaitEqual("after the first copy")
	for round := range seed.Rounds(3, 8) {
		r.write(round)
		r.awaitEqual(fmt.Sprint("after round ", round))
	}
	c, done := r.pair.Config()
	defer done()
	if _, ok := c.Database.(adapter.Scanner); ok {
		r.checkVerify(c)
	}
	r.pair.Stop()
	if _, err := adapter.Remove(t.Context(), c); err != nil {
		t.Error(err)
	}
}

func (t *Table) describe() string {
	text := fmt.Sprintf("table %s, key %v, references %v, audit %q:", t.Name, t.Key, t.References, t.Audit)
	for _, c := range t.Columns {
		text += fmt.Sprintf(" %s %s,", c.Name, c.Type.Name)
	}
	return text
}

// fill writes the rows of the first copy.
func (r *trial) fill(rng *rand.Rand) {
	for n := range ledgerRows {
		key, zero := strconv.Itoa(n), adapter.Value{Text: "0"}
		if err := r.Store.Write(r.t.Context(), r.tables, []adapter.Row{{Table: ledger, Key: []string{key}, Values: map[string]adapter.Value{
			r.tables[0].Key[0]: {Text: key}, byGraph: zero, byDatabase: zero,
		}}}); err != nil {
			r.t.Fatal(err)
		}
	}
	w := &writer{trial: r, rng: rng}
	for i := range r.tables[1:] {
		var failure error
		w.look()
		isFilled := false
		for range 12 {
			err := r.Store.Write(r.t.Context(), r.tables, []adapter.Row{w.insertion(&r.tables[1+i])})
			isFilled, failure = isFilled || err == nil, errors.Join(failure, err)
		}
		if !isFilled && len(r.tables[1+i].References) == 0 {
			r.t.Fatalf("table %s accepts no row: %v", r.tables[1+i].Name, failure)
		}
	}
}

// write changes both sides concurrently, and restarts the adapter and the server in the meantime.
func (r *trial) write(round int) {
	const steps = 40
	var writers sync.WaitGroup
	progress := make(chan struct{}, 2*steps)
	for side, isGraph := range []bool{false, true} {
		w := &writer{trial: r, rng: seed.Stream(r.t, uint64(3*round+side)), isGraph: isGraph}
		writers.Go(func() {
			for step := range steps {
				if !isGraph || !r.Dialect.IsReadOnly {
					w.step(round*steps + step + 1)
				}
				progress <- struct{}{}
			}
		})
	}
	defer writers.Wait()
	rng := seed.Stream(r.t, uint64(3*round+2))
	wait := func() {
		for range rng.IntN(steps / 3) {
			<-progress
		}
	}
	for range min(round, 2) {
		wait()
		r.pair.Stop()
		wait()
		r.pair.Start()
	}
	if round%3 == 2 && r.Restart != nil {
		r.settle() // an adapter that starts without the server ends
		r.Restart()
	}
}

// settle waits until the adapter has handled the requests before.
func (r *trial) settle() {
	await.Until(r.t, "a response of the adapter", func() error { return adapter.Retry(r.t.Context(), r.pair.Client, r.pair.Mapping.Name) })
}

// awaitEqual waits until the sides differ only in rows that are set aside.
func (r *trial) awaitEqual(when string) {
	r.t.Helper()
	await.Until(r.t, "equal rows "+when, func() error { return r.compare(r.pair.Status().SetAside) })
}

// checkVerify tests that a repair removes all differences, and that Verify then finds none.
func (r *trial) checkVerify(c adapter.Config) {
	r.t.Helper()
	if _, err := adapter.Verify(r.t.Context(), c, false, func(adapter.Difference) {}); errors.Is(err, errors.ErrUnsupported) {
		return
	}
	await.Until(r.t, "equal rows after a repair", func() error {
		r.pair.Verify(true)
		left := slices.DeleteFunc(r.pair.Verify(false), func(text string) bool { // a repair keeps these nodes
			return strings.HasSuffix(text, adapter.Difference{IsKeyless: true}.String())
		})
		if len(left) > 0 { // a node without a key may have waited for one that the repair has deleted
			return fmt.Errorf("%q", left)
		}
		return r.compare(nil)
	})
}
