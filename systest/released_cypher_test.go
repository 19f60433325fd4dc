//go:build systest

package systest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// releaseBeforeCypher is the last release that cannot read the stored forms of Cypher.
const releaseBeforeCypher = "08dd9995"

// Cypher stores none of its forms while a node of its own site or another site runs a release that cannot read them. Until it has, the
// release can take over the directories again.
func TestCypherFormsWaitForReleasedPrograms(t *testing.T) {
	t.Parallel()
	if seed.Rounds(0, 1) == 0 {
		t.Skip("waits twice 15 seconds for the other site; runs with TEST_LONG=1")
	}
	a, b := startRelease(t, releaseBeforeCypher, 2, false), startRelease(t, releaseBeforeCypher, 1, false)
	a.alter("groot", "name: string @index(exact) .\nfriend: [uid] .")
	sites := a.writeFile("sites.yaml", fmt.Sprintf("sites: [{id: 1, name: a, address: [%q]}, {id: 2, name: b, address: [%q]}]",
		a.Alphas[0].NodeAddress(), b.Alphas[0].NodeAddress()))
	a.operate("site", "apply", sites, "--site", "a")
	await.Until(t, "the second site has the schema", func() bool { return strings.Contains(b.query("groot", "schema {}"), "friend") })
	expect := func(c *releasedCluster, statement, want string) {
		t.Helper()
		await.Until(t, want, func() error {
			text, err := c.tryRequest(http.MethodPost, c.Alphas[0].HTTP()+"/cypher", "text/plain", c.token("groot"), statement)
			if got := fmt.Sprint(text, err); !strings.Contains(got, want) {
				return fmt.Errorf("got %s", got)
			}
			return nil
		})
	}
	const create = "CREATE (:Person {born: date('2024-02-29')})"
	refuse := func(reason string) {
		t.Helper()
		expect(a, create, reason)
		expect(a, "MATCH (p:Person) RETURN count(p)", `"rows":[[0]]`)
	}
	old := a.Alphas[1].Bin
	restart := func(c *releasedCluster, upgraded ...*Node) {
		c.stop(false)
		for _, n := range c.Nodes() {
			n.Bin = old
		}
		for _, n := range upgraded {
			n.Bin = currentProgram(t)
		}
		c.start()
	}
	restart(a, a.Zeros[0], a.Alphas[0])
	refuse("than some nodes run")
	restart(a, a.Nodes()...)
	refuse("than site b runs") // its state has usually not arrived yet
	a.checkpoint()
	restart(a)
	b.mutate("groot", `set { _:b <name> "from b" . }`)
	await.Until(t, "a write of b", func() bool { return strings.Contains(a.query("groot", "{ q(func: has(name)) { name } }"), "from b") })
	restart(a, a.Nodes()...)
	refuse("than site b runs")
	restart(b, b.Nodes()...)
	expect(a, create, "nodes-created")
	expect(b, "MATCH (p:Person) RETURN p.born", `"rows":[[{"$type":"date","value":"2024-02-29"}]]`)
}
