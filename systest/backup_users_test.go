package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/systest/embedded"
)

// The commands write an encrypted backup to an S3 service and restore it. The new cluster has the users, passwords and namespaces of the
// old one, also a namespace that was deleted after the restored moment, and access control is enabled.
func TestBackupOfUsers(t *testing.T) {
	startS3(t)
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	key := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(key, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	old := serveTCP(t, embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: file}))
	login := func(address, user, namespace string) (*dgo.Dgraph, error) {
		return dgo.Open("dgraph://" + user + ":password@" + address + "?sslmode=disable&namespace=" + namespace)
	}
	root, err := login(old, "groot", "0")
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	commit(t, root, `_:u <dgraph.xid> "rita" .
_:u <dgraph.password> "password" .`)
	ns, err := root.CreateNamespace(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	tenant, err := login(old, "groot", fmt.Sprint(ns))
	if err != nil {
		t.Fatal(err)
	}
	defer tenant.Close()
	alter(t, tenant, &api.Operation{Schema: "name: string .\ntype Tenant { name }"})
	const ofTenant = `_:x <name> "of the tenant" .
_:x <dgraph.type> "Tenant" .`
	commit(t, tenant, ofTenant)
	if _, err := runDragg(t, "backup", "--to", "s3://backups/shop", "--alpha", old, "--encryption-key", key); err == nil {
		t.Error("a backup without a login succeeded")
	}
	creds := "user=groot;password=password"
	var before uint64
	for range 2 {
		if out, err := runDragg(t, "backup", "--to", "s3://backups/shop", "--alpha", old, "--encryption-key", key, "--creds", creds); err != nil {
			t.Fatal(out, err)
		}
		alter(t, tenant, &api.Operation{DropOp: api.Operation_DATA})
		before = commit(t, tenant, ofTenant).Txn.CommitTs
	}
	if out, err := runDragg(t, "backup", "check", "s3://backups/shop"); err == nil || !strings.Contains(err.Error(), "encrypted") {
		t.Errorf("a check without the key: %s, error %v", out, err)
	}
	if _, err := root.CreateNamespace(t.Context()); err != nil {
		t.Fatal(err)
	}
	for to, want := range map[uint64]string{ns: "drop it", ns + 1: "", ns + 2: "does not exist"} {
		out, err := runDragg(t, "restore", "--from", "s3://backups/shop", "--alpha", old, "--encryption-key", key, "--creds", creds,
			"--namespace", fmt.Sprint(ns), "--into-namespace", fmt.Sprint(to))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("restoring namespace %d into %d: %s, error %v", ns, to, out, err)
		}
	}
	second, err := login(old, "groot", fmt.Sprint(ns+1))
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	r, err := second.NewReadOnlyTxn().Query(t.Context(), `{
		q(func: type(Tenant)) { expand(_all_) }
		tenants(func: type(Tenant)) { count(uid) }
		users(func: type(dgraph.type.User)) { count(uid) }
	}`)
	if err != nil || string(r.Json) != `{"q":[{"name":"of the tenant"}],"tenants":[{"count":1}],"users":[{"count":1}]}` {
		t.Errorf("the restored namespace has %s, error %v", r.GetJson(), err)
	}
	if err := root.DropNamespace(t.Context(), ns); err != nil {
		t.Fatal(err)
	}
	if out, err := runDragg(t, "backup", "--to", "s3://backups/shop", "--alpha", old, "--encryption-key", key, "--creds", creds); err != nil {
		t.Fatal(out, err)
	}
	fresh := serveTCP(t, embedded.ForTest(t))
	out, err := runDragg(t, "restore", "--from", "s3://backups/shop", "--alpha", fresh, "--encryption-key", key, "--at", fmt.Sprint(before))
	if err != nil {
		t.Fatal(out, err)
	}
	for _, who := range [][2]string{{"rita", "0"}, {"groot", "0"}, {"groot", fmt.Sprint(ns)}} {
		c, err := login(fresh, who[0], who[1])
		if err != nil {
			t.Errorf("login as %s after the restore: %v", who, err)
			continue
		}
		if who[1] != "0" {
			r, err := c.NewReadOnlyTxn().Query(t.Context(), `{ q(func: type(Tenant)) { expand(_all_) } }`)
			if err != nil || string(r.Json) != `{"q":[{"name":"of the tenant"}]}` {
				t.Errorf("the namespace has %s, error %v", r.GetJson(), err)
			}
		}
		c.Close()
	}
}
