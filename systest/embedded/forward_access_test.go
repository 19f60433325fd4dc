package embedded

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/audit"
	"dragg/protos/pb"
)

// withAccess returns a function that returns the settings of an Alpha with access control.
func withAccess(t *testing.T) func() alpha.Config {
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	return func() alpha.Config { return alpha.Config{Access: true, RootPasswordFile: file} }
}

func (c client) change(change *pb.AccessChange) {
	c.Helper()
	if err := c.ChangeAccess(c.Context(), change); err != nil {
		c.Fatal(err)
	}
}

// asStaff returns the client of a program that may read key, and read and write name, knows and age.
func (c client) asStaff() client {
	quads := `_:g <dgraph.xid> "staff" .`
	for p, permission := range map[string]int{"key": 4, "name": 6, "knows": 6, "age": 6} {
		quads += fmt.Sprintf(`
			_:g <dgraph.acl.rule> _:%s .
			_:%[1]s <dgraph.rule.predicate> %[1]q .
			_:%[1]s <dgraph.rule.permission> "%d" .`, p, permission)
	}
	c.as(access.System(0)).send(kept, upsert("", quads), "committed=true")
	const token = "secret"
	hash := sha256.Sum256([]byte(token))
	end := time.Now().Add(time.Hour).UnixMilli()
	c.change(&pb.AccessChange{AddProgram: &pb.ProgramToken{Name: "app", Hash: hash[:], Groups: []string{"staff"}, EndMs: end}})
	return c.as(access.Program(token).WithHost("client.test"))
}

func (c client) asGroot(creds access.Credentials) client {
	c.Helper()
	creds.User, creds.Password = "groot", "password"
	t, err := c.alpha.Login(c.Context(), creds)
	if err != nil {
		c.Fatal(err)
	}
	return c.as(access.Client(t.Access))
}

// A forwarded upsert obeys the rules for graph nodes, also if these read other groups. Here, they hide k2 and k3 because of their age,
// and every graph node with the name "hidden".
func TestForwardedUnderNodeRules(t *testing.T) {
	likeLocal(t, withAccess(t), func(c client) {
		system, staff := c.as(access.System(0)), c.asStaff()
		system.send(kept, upsert(`{ n as var(func: has(key)) }`, `uid(n) <dgraph.type> "Person" .`), "committed=true")
		var k2 struct{ Q []struct{ UID string } }
		if err := json.Unmarshal(system.send(kept, read(`{ q(func: eq(key, "k2")) { uid } }`), "0x").Json, &k2); err != nil {
			c.Fatal(err)
		}
		c.change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Person", Filter: `lt(age, 2) and not eq(name, "hidden")`}})

		staff.send(forwarded, upsert(`{ n as var(func: has(key)) }`, `uid(n) <name> "seen" .`), "mutation_cost:2")
		staff.send(declined, upsert(nameK0, `<`+k2.Q[0].UID+`> <name> "x" .`), "may not see")
		staff.send(declined, upsert(findK0, `uid(n) <knows> <`+k2.Q[0].UID+`> .`), "may not see")
		staff.send(declined, upsert(findK0, `uid(n) <key> "x" .`), "denied")
		staff.send(forwarded, upsert(findK0, `uid(n) <name> "hidden" .`), "could not see afterwards")

		r := staff.send(forwarded, uncommitted(upsert(find("k1"), `uid(n) <name> "lost" .`)), "token=true")
		staff.send(forwarded, after(r, uncommitted(upsert(findK0, `uid(n) <name> "hidden" .`))), "could not see afterwards")
		staff.end(r, false, "aborted")

		// A graph node that was hidden after the transaction began is hidden from it, too.
		r = staff.send(forwarded, &api.Request{Query: nameOf("k1")}, `"seen"`)
		system.send(kept, upsert(find("k1"), `uid(n) <age> "9" .`), "committed=true")
		staff.send(forwarded, after(r, &api.Request{Query: nameOf("k1")}), `{"q":[]}`)

		system.send(kept, read(`{ q(func: has(key), orderasc: key) { name count(knows) } }`),
			`[{"name":"seen","count(knows)":1},{"name":"seen","count(knows)":1},{"name":"n2","count(knows)":1},{"name":"n3","count(knows)":1}]`)
	})
}

// The limits of a user apply to forwarded requests.
func TestForwardedUserLimits(t *testing.T) {
	likeLocal(t, withAccess(t), func(c client) {
		staff := c.asStaff()
		c.change(&pb.AccessChange{SetGroupLimits: &pb.GroupLimits{
			Group: "staff", Requests: 1, PendingBytes: 150, QueryEdges: 3, QueryTimeoutMs: 1000,
		}})
		staff.send(declined, read(`{ q(func: has(key)) { knows { name } } }`), "limit of 3 edges")

		set := func(key string) *api.Request {
			return upsert(find(key), `uid(n) <name> "`+strings.Repeat("x", 50)+`" .`)
		}
		r := staff.send(kept, uncommitted(set("k0")), "token=true")
		staff.send(kept, uncommitted(set("k1")), "limit pending-bytes")
		staff.send(forwarded, after(r, set("k1")), "committed=true")
		staff.send(kept, uncommitted(set("k2")), "token=true") // the commit has released the bytes

		if c.alpha != c.Executor() {
			return // a local request has no call that could be delayed
		}
		c.setDisturb(func(_ any, send func() error) error {
			_, err := c.alpha.Execute(c.Context(), staff.sender, read(nameK0), txn.Options{})
			if !strings.Contains(fmt.Sprint(err), "limit requests") {
				c.Errorf("a second request: %v", err)
			}
			time.Sleep(2 * time.Second)
			return send()
		})
		staff.send(forwarded, read(nameK0), "limit of 1s")
	})
}

// A forwarded request stays in the namespace of its user, or in the one that a superadmin has selected.
func TestForwardedNamespaces(t *testing.T) {
	likeLocal(t, withAccess(t), func(c client) {
		root := c.asGroot(access.Credentials{})
		ns, err := c.alpha.CreateNamespace(c.Context(), root.sender, "password")
		if err != nil {
			c.Fatal(err)
		}
		tenant := c.asGroot(access.Credentials{Namespace: ns})
		const schema = "key: string @index(exact) .\nname: string ."
		if err := c.alpha.Alter(c.Context(), tenant.sender, &api.Operation{Schema: schema}); err != nil {
			c.Fatal(err)
		}
		c.PlaceIn(c.T, ns, func(p string) uint32 { return map[string]uint32{"key": 2, "name": 2}[p] })

		tenant.send(forwarded, upsert(findK0, "uid(n) <key> \"k0\" .\nuid(n) <name> \"tenant\" ."), `uids=["uid(n)"]`)
		tenant.send(forwarded, read(nameK0), `[{"name":"tenant"}]`)
		root.send(forwarded, read(nameK0), `[{"name":"n0"}]`)
		root.as(root.sender.InNamespace(ns)).send(forwarded, read(nameK0), `[{"name":"tenant"}]`)
		tenant.as(tenant.sender.InNamespace(0)).send(kept, read(nameK0), "denied")
	})
}

// The audit log has each refusal and each change of users once, wherever the tablets are. If it contains all requests, none is forwarded.
func TestForwardedAudit(t *testing.T) {
	for _, logsAll := range []bool{false, true} {
		cfg, dir := withAccess(t)(), t.TempDir()
		log, err := audit.Open(dir, audit.Options{Logger: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		cfg.Audit, cfg.AuditRequests = log, logsAll
		via := func(r route) route { return map[bool]route{false: r, true: kept}[logsAll] }
		withGroups(t, cfg, func(w *watched) {
			c := client{watched: w, alpha: w.Executor(), outcomes: new([]string)}
			staff, root := c.asStaff(), c.asGroot(access.Credentials{})
			root.sender = root.sender.WithHost("client.test")
			c.as(access.System(0)).send(kept, upsert(findK0, `uid(n) <dgraph.type> "Person" .`), "committed=true")
			c.change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Person", Filter: `not eq(name, "hidden")`}})
			w.Place(w.T, func(p string) uint32 { return map[string]uint32{"dgraph.xid": 2}[p] })
			staff.send(via(declined), upsert(findK0, `uid(n) <key> "x" .`), "denied")
			staff.send(via(forwarded), upsert(findK0, `uid(n) <name> "hidden" .`), "denied")
			root.send(via(declined), upsert(`{ g as var(func: eq(dgraph.xid, "staff")) }`, `uid(g) <dgraph.xid> "crew" .`), "committed=true")
		})
		if err := log.Close(); err != nil {
			t.Fatal(err)
		}
		want := map[string]int{"app: mutate, denied": 2, "groot: change users, done": 1}
		if logsAll {
			want["groot: mutate, done"] = 1
		}
		if got := eventsFrom(t, dir, "client.test"); !maps.Equal(got, want) {
			t.Errorf("all requests: %v; got the events %v, want %v", logsAll, got, want)
		}
	}
}

// eventsFrom counts the events of a host in an audit log.
func eventsFrom(t *testing.T, dir, host string) map[string]int {
	text, err := os.ReadFile(filepath.Join(dir, "audit-000000000001.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	counts := map[string]int{}
	for line := range bytes.Lines(text) {
		var e audit.Event
		if err := json.Unmarshal(line, &e); err != nil {
			t.Fatal(err)
		}
		if e.From == host {
			counts[fmt.Sprintf("%s: %s, %s", e.User, e.What, e.Outcome)] += max(e.Times, 1)
		}
	}
	return counts
}
