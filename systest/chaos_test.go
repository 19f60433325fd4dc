//go:build systest

package systest

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/depgraph"
	"dragg/systest/history"
	"dragg/systest/workload"
)

var (
	chaosReplicas  = flag.Int("chaos-replicas", 3, "number of replicas in each of the two groups")
	chaosClients   = flag.Int("chaos-clients", 3, "number of clients per workload")
	chaosFaults    = flag.String("chaos-faults", "kill,pause,partition,replace,move", "comma-separated faults to inject; empty for none")
	chaosWorkloads = flag.String("chaos-workload", "", "comma-separated workloads to run; empty for all, serializable for those at that level")
	chaosKeep      = flag.String("chaos-keep", "", "directory for the histories and the logs of the nodes; empty to keep none")
)

// firstOwnUID is the first uid that workloads choose themselves. leased is the number of uids that the test leases for them.
const (
	firstOwnUID = 1 << 16
	leased      = 2_000_000
)

// chaos is one run: a cluster with its workloads and faults.
type chaos struct {
	*testing.T
	c       *Cluster
	clients []*Client
	drivers []neo4j.DriverWithContext
	bank    *bank // nil if it is not selected
	crowd   *workload.ClientPool
	nemesis *Nemesis
	mover   *mover // nil if tablets do not move
	seed    uint64
	began   time.Time
}

// A cluster loses no acknowledged write and provides strong snapshot isolation, or serializability on request, while processes crash and
// freeze, links fail and tablets move and split. All workloads run on three Zeros and two groups of three Alphas, with up to three faults
// at a time, about half of them on leaders. Afterwards every client must succeed again. The test then checks the data on every Alpha, all
// histories and all data directories.
func TestChaos(t *testing.T) {
	t.Parallel()
	c, clients := startMeshCluster(t, Size{Zeros: 3, Alphas: 2 * *chaosReplicas, Replicas: *chaosReplicas})
	workloads := slices.Concat(workload.All(firstOwnUID), workload.Serializable(firstOwnUID), workload.Cypher())
	runChaos(t, c, clients, append(workloads, workload.NewCareless(firstOwnUID)), (*chaos).injectFaults)
}

// runChaos runs the selected ones of the workloads while disturb injects faults, and then checks everything. It stops the cluster.
func runChaos(t *testing.T, c *Cluster, clients []*Client, workloads []workload.Workload, disturb func(*chaos, context.Context)) {
	t.Helper()
	k := &chaos{T: t, c: c, clients: clients, seed: seed.Of(t), began: time.Now()}
	ctx := guarded(t)
	k.prepare(ctx, workloads)
	defer k.saveHistories()
	work, stop := context.WithCancel(ctx)
	var workers sync.WaitGroup
	workers.Go(func() { k.crowd.Run(work) })
	if k.bank != nil {
		for p := range *chaosClients {
			workers.Go(func() { k.bank.runClient(work, p+1, k.clients, k.seed) })
		}
	}
	if k.mover != nil {
		workers.Go(func() { k.mover.run(work, newRNG(k.seed, 1), movePause, "") })
		second := &mover{z: k.mover.z, groups: k.mover.groups, splitUpto: k.mover.splitUpto} // its moves overlap with those of the first
		if *chaosWorkloads == serializable {
			second.splitUpto = leased // divides the rows of the tables
		}
		workers.Go(func() { second.run(work, newRNG(k.seed, 1<<32), movePause, "") })
	}
	disturb(k, ctx)
	k.recover(ctx)
	stop()
	workers.Wait()
	k.checkResults(ctx)
	sameReplicas(ctx, t, k.c)
	if err := k.c.Kill(); err != nil {
		t.Fatal(err)
	}
	for i, n := range k.c.Alphas { // the tablets and decisions of a group must match the state of every Zero
		z := k.c.Zeros[i%len(k.c.Zeros)]
		if err := fsckData(n.Dragg, "--zero-data", z.Data); err != nil {
			t.Errorf("%s, compared with %s: %v", n.Name, z.Name, err)
		}
	}
}

// movePause is the maximum delay between two moves of tablets.
const movePause = time.Second

// serializable is the end of the names of the workloads with serializable transactions. It also selects all of them.
const serializable = string(depgraph.Serializable)

// chosen reports whether a workload is selected.
func chosen(name string) bool {
	names := strings.Split(*chaosWorkloads, ",")
	return *chaosWorkloads == "" || slices.Contains(names, name) || slices.Contains(names, serializable) && strings.HasSuffix(name, serializable)
}

// prepare creates the workloads, clients and faults. It creates the predicates one by one, so that Zero distributes them among
// the groups.
func (k *chaos) prepare(ctx context.Context, workloads []workload.Workload) {
	await.Until(k.T, "uids", func() error { return k.c.Zeros[0].AssignUIDs(ctx, leased) })
	if chosen("bank") {
		b, err := newBank(ctx, k.clients[0])
		if err != nil {
			k.Fatal(err)
		}
		k.bank = b
	}
	workloads = slices.DeleteFunc(workloads, func(w workload.Workload) bool { return !chosen(w.Name()) })
	if len(workloads) == 0 && k.bank == nil {
		k.Fatalf("no workload matches %q", *chaosWorkloads)
	}
	for _, n := range k.c.Alphas {
		k.drivers = append(k.drivers, boltDriver(k.T, "bolt://"+n.Bolt(), neo4j.NoAuth()))
	}
	for _, w := range workloads {
		if err := workload.Prepare(ctx, w, &workload.Client{RNG: newRNG(k.seed, 0), Drivers: k.drivers}); err != nil {
			k.Fatal(err)
		}
		for _, line := range w.Schema() {
			if err := k.clients[0].Alter(ctx, &api.Operation{Schema: line}); err != nil {
				k.Fatalf("%s: %v", line, err)
			}
		}
	}
	m, err := k.c.Zeros[0].membership(ctx)
	if err != nil {
		k.Fatal(err)
	}
	for id, g := range m.Groups {
		if len(g.Tablets) == 0 {
			k.Errorf("group %s has no tablets", id)
		}
	}
	var alphas []*dgo.Dgraph
	for _, c := range k.clients {
		alphas = append(alphas, c.Dgraph)
	}
	k.crowd = workload.NewClientPool(workloads, *chaosClients, alphas, k.seed)
	k.crowd.UseWeb(workload.Web{URLs: k.c.alphaURLs()})
	k.crowd.UseDrivers(k.drivers)
	faults := strings.FieldsFunc(*chaosFaults, func(r rune) bool { return r == ',' })
	if slices.Contains(faults, "move") {
		k.mover = &mover{z: k.c.Zero(), groups: []uint32{1, 2}, splitUpto: 100}
		faults = slices.DeleteFunc(faults, func(f string) bool { return f == "move" })
	}
	k.nemesis = NewNemesis(k.c, faults, k.seed)
	var before int64
	k.nemesis.Log = func(format string, args ...any) {
		done := k.crowd.Done()
		k.Logf("%7v %s; %d operations done", time.Since(k.began).Round(100*time.Millisecond), fmt.Sprintf(format, args...), done-before)
		before = done
	}
}

// recoveries is the average number of rounds of faults between two checks that all clients recover.
const recoveries = 5

// injectFaults injects faults for the duration in the flag chaos-time.
func (k *chaos) injectFaults(ctx context.Context) {
	limited, cancel := context.WithTimeout(ctx, *chaosTime)
	defer cancel()
	if len(k.nemesis.Faults) == 0 {
		<-limited.Done()
	}
	for limited.Err() == nil {
		if err := k.nemesis.Round(limited); err != nil {
			k.Fatal(err)
		}
		if k.nemesis.rng.IntN(recoveries) == 0 && limited.Err() == nil {
			k.recover(ctx)
		}
	}
}

// recover checks that every Alpha and every client succeeds after the faults have ended.
func (k *chaos) recover(ctx context.Context) {
	healed := time.Now()
	for _, n := range k.c.Alphas {
		awaitReady(k.T, n.Dragg)
	}
	for i, client := range k.clients {
		await.Until(k.T, "a write and a read at "+k.c.Alphas[i].Name, func() error {
			name := fmt.Sprint("alive ", i)
			if err := insertName(ctx, client, name); err != nil {
				return err
			}
			_, err := client.NewReadOnlyTxn().Query(ctx, `{ q(func: has(name), first: 1) { uid } }`)
			return err
		})
	}
	await.Until(k.T, "every client to succeed", func() error {
		if w := k.crowd.StalledClients(healed); len(w) > 0 {
			return fmt.Errorf("%d clients are stalled: %v", len(w), w)
		}
		return nil
	})
	k.Logf("after the faults every client succeeded within %v", time.Since(healed).Round(time.Millisecond))
}

// commitsPerMinute is the minimum number of writers that each serializable workload commits in a minute of faults.
const commitsPerMinute = 20

// checkResults reads the final data on every Alpha and checks all histories.
func (k *chaos) checkResults(ctx context.Context) {
	for i, n := range k.c.Alphas {
		if k.bank != nil {
			k.bank.verify(ctx, k.T, n.Name, k.clients[i])
		}
		reader := &workload.Client{Process: 900_000_000 + i, RNG: newRNG(k.seed, i), Alphas: []*dgo.Dgraph{k.clients[i].Dgraph}, Errors: k.crowd.Errors}
		reader.Drivers = k.drivers[i : i+1]
		for _, w := range k.crowd.Workloads {
			await.Until(k.T, "the last reads of "+w.Name()+" at "+n.Name, func() error { return w.Final(ctx, reader) })
		}
	}
	if k.bank != nil {
		k.bank.check(ctx, k.T, k.c)
	}
	for _, w := range k.crowd.Workloads {
		ok, fail, open := k.crowd.Outcomes(w)
		wrong, summary := w.Check()
		k.Logf("%s: %d done, %d failed, %d unknown; %s", w.Name(), ok, fail, open, summary)
		for _, text := range wrong[:min(len(wrong), 10)] {
			k.Errorf("%s: %s", w.Name(), text)
		}
		if len(wrong) > 10 {
			k.Errorf("%s: and %d more", w.Name(), len(wrong)-10)
		}
		if ok == 0 {
			k.Errorf("%s: no operation succeeded", w.Name())
		}
		least := max(1, commitsPerMinute*int(*chaosTime/time.Minute))
		if n, _ := workload.Writers(w.Txns()); n < least && strings.HasSuffix(w.Name(), serializable) {
			k.Errorf("%s: only %d writers have committed, want at least %d", w.Name(), n, least)
		}
	}
	for _, text := range k.crowd.Errors.Unexpected() {
		k.Errorf("unexpected client error: %s", text)
	}
	k.Logf("faults: %v; errors by code: %v", k.nemesis.Counts(), k.crowd.Errors.Counts())
	rest, who := k.crowd.LongestStall()
	k.Logf("longest time without a success of a client: %v, %s", rest.Round(time.Millisecond), who)
	if k.mover != nil {
		k.Logf("%v", k.mover)
	}
}

// saveHistories saves the histories and the logs of the nodes, if requested by a flag.
func (k *chaos) saveHistories() {
	if *chaosKeep == "" {
		return
	}
	err := os.MkdirAll(*chaosKeep, 0o755)
	save := func(name string, to func(w io.Writer) error) {
		f, e := os.Create(filepath.Join(*chaosKeep, name+".jsonl"))
		if e == nil {
			e = errors.Join(to(f), f.Close())
		}
		err = errors.Join(err, e)
	}
	for _, w := range k.crowd.Workloads {
		save(w.Name(), func(out io.Writer) error { return depgraph.Save(out, w.Txns()) })
	}
	if k.bank != nil {
		save("bank", func(out io.Writer) error { return history.Save(out, k.bank.rec.History()) })
	}
	for _, n := range k.c.Nodes() {
		err = errors.Join(err, os.WriteFile(filepath.Join(*chaosKeep, n.Name+".log"), []byte(n.Log()), 0o644))
	}
	if err != nil {
		k.Error(err)
	}
}
