//go:build systest

package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
	"dragg/systest/servers"
)

const teaItems = "MATCH (p:purchase)-[r:item]->(tea {`product.sku`: 'tea'}) "

// newAdapterCluster returns a running adapter whose graph has two sites or two groups.
func newAdapterCluster(t *testing.T, flag, ready string) *adapterTest {
	t.Helper()
	offset, err := ports.Offsets(2)
	if err != nil {
		t.Fatal(err)
	}
	a := newAdapterGraphOf(t, &Dragg{Args: []string{flag, "2"}, offset: offset})
	t.Cleanup(func() { _, _ = a.db.Stop() }) // it also ends the processes of the nodes
	await.Until(t, "the cluster", func() bool { return strings.Contains(a.db.Log(), ready) })
	a.propose(servers.StartPostgres(t), shop)
	a.start()
	a.want(`{ q(func: has(adapter.position)) { count(uid) } }`, `{"q":[{"count":1}]}`)
	return a
}

// awaitOutput repeats a command for the first or the second Alpha until it succeeds, and its output ends with want.
func (a *adapterTest) awaitOutput(alpha int, want string, args ...string) (out string) {
	a.Helper()
	await.Until(a.TB, strings.Join(args, " "), func() (err error) {
		out, err = runDragg(a.TB, append(args, "--port-offset", fmt.Sprint(a.db.offset+alpha))...)
		if out = strings.TrimSpace(out); err == nil && !strings.HasSuffix(out, want) {
			err = fmt.Errorf("got %q, want %q", out, want)
		}
		return err
	})
	return out
}

// exchangeThroughSecondAlpha changes a pair with two relationships in both directions.
func (a *adapterTest) exchangeThroughSecondAlpha() {
	const sum = teaItems + "RETURN sum(r.quantity), count(r.note)"
	a.awaitOutput(1, "\n3,0", "cypher", "--csv", sum)
	a.awaitOutput(1, "", "cypher", teaItems+"SET r.quantity = 4, r.note = 'x' CREATE (p)-[:item {quantity: 100}]->(tea)")
	a.wantRow("SELECT quantity FROM item WHERE sku = 'tea'", "4")
	a.shop.Exec("UPDATE item SET quantity = 5")
	a.awaitOutput(1, "\n105,1", "cypher", "--csv", sum)
	a.shop.Exec("DELETE FROM item WHERE sku = 'tea'")
	a.awaitOutput(1, "\n0,0", "cypher", "--csv", sum)
	a.awaitOutput(0, "", "adapter", "verify", a.mapping)
}

func TestAdapterWithSites(t *testing.T) {
	t.Parallel()
	newAdapterCluster(t, "--sites", "sites are running").exchangeThroughSecondAlpha()
}

func TestAdapterWithSplit(t *testing.T) {
	t.Parallel()
	a := newAdapterCluster(t, "--groups", "Ctrl-C stops all of them.")
	_, uid, _ := strings.Cut(a.awaitOutput(0, "", "query", "--csv", "{ q(func: has(item)) { uid } }"), "\n")
	_, tablet, _ := strings.Cut(a.awaitOutput(0, "", "cluster", "tablets"), "\nitem ")
	other := map[string]string{"1": "2", "2": "1"}[strings.Fields(tablet)[0]]
	a.awaitOutput(0, "", "cluster", "split", "item", uid, other)
	a.exchangeThroughSecondAlpha()
}

// If the database deletes a row whose node a rule protects, no data of the node stays without that protection.
func TestAdapterWithRules(t *testing.T) {
	t.Parallel()
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password1"), 0o600); err != nil {
		t.Fatal(err)
	}
	const creds, secrets = "--creds=user=groot;password=password1", "{ q(func: has(secret)) { count(uid) } }"
	a := newAdapterGraphOf(t, &Dragg{Args: []string{"--access", "--root-password-file", password}})
	a.propose(servers.StartPostgres(t), shop)
	token := a.awaitOutput(0, "", "login", creds)
	a.start(creds)
	a.awaitOutput(0, "\n1", "query", creds, "--csv", "{ q(func: has(adapter.position)) { count(uid) } }")
	a.awaitOutput(0, "", "access", "rule", "set", "staff", "product", `eq(product.sku, "cup")`, "--token", token)
	a.awaitOutput(0, "", "cypher", creds, teaItems+"SET tea.secret = 'recipe'")
	a.awaitOutput(0, "\n1", "query", creds, "--csv", secrets)
	a.shop.Exec("DELETE FROM item; DELETE FROM product WHERE sku = 'tea'")
	a.awaitOutput(0, "\n0", "query", creds, "--csv", secrets)
	a.awaitOutput(0, "", "adapter", "verify", a.mapping, creds)
}
