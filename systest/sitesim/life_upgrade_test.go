//go:build systest

package sitesim

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/cluster"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest"
)

// A life that begins with the programs of a release loses nothing either. The nodes of one or two sites are processes, which are
// upgraded one by one in a random order. The steps and the model are those of TestLife. -script runs a given script.
func TestUpgradedLife(t *testing.T) {
	for _, release := range systest.UpgradedReleases() {
		t.Run(release, func(t *testing.T) { testUpgradedLife(t, release) })
	}
}

func testUpgradedLife(t *testing.T, release string) {
	if *lifeScript != "" {
		runUpgradedLife(t, release, strings.Split(*lifeScript, ";"))
		return
	}
	first := seed.Of(t)
	for n := first; n < first+uint64(seed.Rounds(1, 3)); n++ {
		script := drawUpgrade(rand.New(rand.NewPCG(n, 0)), 1+int(n%2))
		if !t.Run(fmt.Sprint(n), func(t *testing.T) { runUpgradedLife(t, release, script) }) {
			t.Fatalf("to repeat the failure: TEST_LONG=1 go test -tags systest ./systest/sitesim -run UpgradedLife/%s -args -script '%s'",
				release, strings.Join(script, "; "))
		}
	}
}

// drawUpgrade returns a random script with steps before, during and after an upgrade.
func drawUpgrade(rng *rand.Rand, sites int) []string {
	predicates := append(drawPredicates(rng), "a", "b")
	script := []string{"create 0 n0", "create 0 n1", "create 0 n2"}
	add := func(n int, verbs string) {
		kinds := slices.DeleteFunc(slices.Clone(steps), func(s stepKind) bool { return !slices.Contains(strings.Fields(verbs), s.verb) })
		for draw := newUrn(rng, kinds, predicates); n > 0; n-- {
			script = append(script, draw())
		}
	}
	const writes, changes = "create set delete clear delete-node index drop move split backup mark ", "type list lang "
	if sites > 1 {
		script = append(script, "join 0")
	}
	add(25, writes)
	add(4, changes)
	script = append(script, "backup 0 0", "mark 0")
	for _, node := range rng.Perm(sites * (1 + groups)) {
		script = append(script, fmt.Sprint("upgrade ", node%sites, node/sites, rng.IntN(2)))
		add(5, writes+changes+"past")
	}
	add(30, writes+changes+"past term restore-part join-parts pin")
	script = append(script, "relate 0 n0 n1 5 8", "set 1 n0 note 6 0", "cypher-create 1 n4 n0 3 0", "unrelate 0 0")
	script = append(script, "past 0", "stream 0", "backup 0 1", fmt.Sprint("restore ", rng.IntN(10)))
	add(5, "create set")
	return script
}

// upgradedLife is a life whose nodes are processes.
type upgradedLife struct {
	*life
	current, released string // paths of the programs
	clusters          map[*site]*systest.Cluster
	hasBegun          bool            // a node was upgraded; further sites start with the current program
	stale             map[string]bool // predicates that had values when their definition changed, while the release ran
}

func runUpgradedLife(t *testing.T, release string, script []string) {
	current, err := systest.Binary(2)
	if err != nil {
		t.Fatal(err)
	}
	u := &upgradedLife{
		life: &life{baseDir: t.TempDir(), lacksCypher: true}, current: current, released: systest.BinaryOf(release, current),
		clusters: map[*site]*systest.Cluster{}, stale: map[string]bool{},
	}
	hasFaults := release == "a988e687"
	u.beginFirst(t, u.startProcesses)
	for _, line := range script {
		switch words := strings.Fields(line); {
		case words[0] == "upgrade":
			u.upgrade(words[1:])
			u.lacksCypher = u.runsRelease()
			u.run("agree") // compares the data
		case hasFaults && u.runsRelease() && u.meetsFault(words[0], words[1:]):
			u.run("agree")
		default:
			defined := len(u.model.definitions)
			u.run(line)
			if hasFaults && len(u.model.definitions) > defined && u.runsRelease() { // it does not pass on the new field of a type
				if err := u.alterAll(u.typeText()); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
}

// startProcesses starts the nodes of a site.
func (u *upgradedLife) startProcesses(s *site) {
	program := u.released
	if u.hasBegun {
		program = u.current
	}
	c, err := systest.NewCluster(program, filepath.Join(s.dir, s.name()), 1, groups, 1)
	if err != nil {
		u.Fatal(err)
	}
	u.clusters[s], s.control = c, remoteZero{c.Zero(), c.Zeros[0].ZeroHTTP()}
	for g, n := range c.Alphas {
		n.Env = []string{"DRAGG_HISTORY=24h"}
		conn, err := grpc.NewClient(n.GRPC(), grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			u.Fatal(err)
		}
		s.alphas[g], s.addresses, s.stops[1+g] = &alphaNode{conn: conn}, append(s.addresses, n.NodeAddress()), func() { _ = conn.Close() }
	}
	s.stops[0] = sync.OnceFunc(func() {
		if err := c.Kill(); err != nil {
			s.Error(err)
		}
		for _, n := range c.Nodes() {
			if log := n.Log(); s.Failed() {
				s.Logf("%s of %s:\n%s", n.Name, s.name(), log[max(0, len(log)-3000):])
			}
		}
	})
	u.Cleanup(s.stop)
	for _, n := range c.Nodes() {
		if err := n.Run(); err != nil {
			u.Fatalf("%v; run make released-programs first", err)
		}
	}
	u.awaitProcesses(s)
}

func (u *upgradedLife) awaitProcesses(s *site) {
	for g, n := range u.clusters[s].Alphas {
		await.Until(u.T, n.Name+" is ready", func() bool { return n.Healthy(u.Context()) })
		s.alphas[g].conn.ResetConnectBackoff()
	}
}

// remoteZero is a Zero in another process.
type remoteZero struct {
	*cluster.Client
	url string
}

func (z remoteZero) Handler() http.Handler {
	target, _ := url.Parse(z.url) // it is a loopback address
	return &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }}
}

// upgrade starts a node with the current program. The arguments are the site, the node, and a number; an odd one kills it.
func (u *upgradedLife) upgrade(a arguments) {
	s := u.site(a)
	n := u.clusters[s].Nodes()[a.number(1)%(1+groups)]
	var err error
	if a.number(2)%2 == 1 {
		err = n.Kill()
	} else {
		_, err = n.Stop()
	}
	if n.Bin, u.hasBegun = u.current, true; err == nil {
		err = n.Run()
	}
	if err != nil {
		u.Fatalf("upgrading %s of %s: %v", n.Name, s.name(), err)
	}
	u.awaitProcesses(s)
}

// runsRelease reports whether a node still runs the release.
func (u *upgradedLife) runsRelease() bool {
	return slices.ContainsFunc(u.sites, func(s *site) bool {
		return slices.ContainsFunc(u.clusters[s].Nodes(), func(n *systest.Node) bool { return n.Bin == u.released })
	})
}

// meetsFault reports whether version 0.1.0-a988e687 is known to get a step wrong. It accepts changes of definitions that hide values, and
// after other ones, it does not recognize the old values. It cannot delete a graph node with a gcounter, nor merge a value that is too long
// for an index. Such steps run only after the upgrade, where they meet the data of the release.
func (u *upgradedLife) meetsFault(verb string, a arguments) bool {
	switch verb {
	case "set", "delete", "clear":
		return u.stale[a[2]] || verb == "set" && a.number(3) == 9 && len(u.sites) > 1
	case "delete-node":
		return len(u.stale)+len(u.model.facts.of("views")) > 0
	case "type", "list", "lang":
		values := u.model.facts.of(a[0])
		for f := range values {
			if f.lang != "" || verb == "type" && len(f.value) > 1 { // only the numbers with one digit fit all types
				return true
			}
		}
		if len(values) > 0 {
			u.stale[a[0]] = true
		}
	}
	return false
}
