//go:build systest

package systest

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"

	adapterplugin "dragg/adapter/plugin"
	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/internal/ports"
	"dragg/systest/servers"
)

// localCerts creates certificates for this machine and the client ann. It returns their directory, and a client that trusts them.
func localCerts(t *testing.T) (string, *http.Client) {
	t.Helper()
	dir := t.TempDir()
	err := errors.Join(certs.CreateCA(dir), certs.CreateNode(dir, []string{"127.0.0.1"}, time.Hour),
		certs.CreateClient(dir, "ann", certs.UserRole("ann"), time.Hour))
	store, failed := certs.OpenClient(dir, "ann")
	if err = errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	return dir, &http.Client{Transport: &http.Transport{TLSClientConfig: store.DialServer(), DisableKeepAlives: true}}
}

// expect runs a command of dragg adapter until its output and its error contain some texts.
func (a *adapterTest) expect(command string, fails bool, want ...string) {
	a.Helper()
	args := append([]string{"adapter"}, strings.Fields(strings.Replace(command, "FILE", a.mapping, 1))...)
	await.Until(a.TB, command, func() error {
		out, err := runDragg(a.TB, append(args, "--port-offset", fmt.Sprint(a.db.offset))...)
		for _, text := range want {
			if !strings.Contains(fmt.Sprint(out, err), text) || fails != (err != nil) {
				return fmt.Errorf("got %s\nwant %q", fmt.Sprint(out, err), text)
			}
		}
		return nil
	})
}

// An operator sees a refused row in the status and the metrics, tries it again, repairs the graph, and removes the adapter.
func TestAdapterCommands(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), shop)
	a.expect("verify FILE", false, "Rows in the database: 7. Differences: 0.")
	a.kill()
	if log := a.log.String(); !strings.Contains(log, "- create the replication slot dragg_shop") {
		t.Errorf("the adapter has not announced its changes:\n%s", log)
	}
	dir, trusting := localCerts(t)
	address := fmt.Sprint("127.0.0.1:", ports.One(t))
	a.start("--listen", address, "--listen-certs", dir)
	a.mutate("_:n <dgraph.type> \"customer\" .\n_:n <customer.id> \"9\" .", "")
	a.expect("status", false, "running", "Rows that adapter shop has set aside: 1", "violates not-null constraint")
	a.expect("status --json", false, `"set_aside":[{"table":"customer","key":"9","by":"database"`)
	await.Until(t, "the metrics", func() error {
		resp, err := trusting.Get("https://" + address + "/metrics")
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		if text, _ := io.ReadAll(resp.Body); !strings.Contains(string(text), `dragg_adapter_rows_set_aside{adapter="shop",by="database"} 1`) {
			return fmt.Errorf("got %s", text)
		}
		return nil
	})
	a.expect("retry FILE", true, "some rows are still refused")
	a.expect("verify FILE", true, `table customer, row "9": only in the graph`, "add --repair")
	a.expect("verify FILE --repair", false, "Repaired: 1.")
	a.expect("retry FILE", false, "No rows are set aside.")
	a.expect("run FILE --dry-run", false, "would change only rows")
	a.expect("remove FILE", true, "is running")
	a.kill()
	a.expect("remove FILE", false, "drop the replication slot dragg_shop", "delete the state of adapter shop")
	a.expect("status", false, "There are no adapters")
	if out, err := runDragg(t, "changes", "followers", "--port-offset", fmt.Sprint(a.db.offset)); err != nil || strings.Contains(out, "adapter-") {
		t.Errorf("%s %v", out, err)
	}
	a.expect("run FILE --dry-run", false, "create the publication dragg_shop")
}

// interrupt stops the adapter with Ctrl-C.
func (a *adapterTest) interrupt() {
	a.Helper()
	if err := errors.Join(a.adapter.Process.Signal(os.Interrupt), a.adapter.Wait()); err != nil {
		a.Fatal(err)
	}
}

// The commands verify and remove report the changes that an adapter has not passed on, also those of nodes without a key.
func TestAdapterReportsUnsentChanges(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), shop)
	create := func(typ string) string {
		return a.mutate(fmt.Sprintf("_:n <dgraph.type> %q .\n_:n <customer.name> \"Jo\" .", typ), "")["n"]
	}
	remove := func() string {
		out, err := exec.Command(a.db.Bin, "adapter", "remove", a.mapping, "--port-offset", fmt.Sprint(a.db.offset)).CombinedOutput()
		if err != nil || !strings.Contains(string(out), "drop the replication slot") {
			t.Fatalf("%v\n%s", err, out)
		}
		return string(out)
	}
	a.expect("status", false, "running")
	a.interrupt()
	a.expect("verify FILE", true, "table customer, node "+create("customer")+": only in the graph, without a key", "Differences: 1.", "start it")

	t.Log("the adapter passes the node on, and leaves nothing to warn of")
	a.start()
	a.wantRow("SELECT count(*) FROM customer", "3")
	a.expect("verify FILE", false, "Differences: 0.")
	a.interrupt()
	if out := remove(); strings.Contains(out, "Warning") {
		t.Error(out)
	}

	t.Log("a repair keeps a node for which the database has no key")
	a.start()
	a.expect("status", false, "running")
	refused := a.mutate(`_:n <dgraph.type> "product" .`, "")["n"]
	a.expect("verify FILE --repair", true, "table product, node "+refused, "Repaired: 0.", "give each node a key")
	a.interrupt()
	waiting := create("customer")
	a.shop.Exec("UPDATE product SET title = 'Mug' WHERE sku = 'cup'")
	want := fmt.Sprintf("(2):\n- table customer, node %s\n- table product, node %s\nMake these changes", waiting, refused)
	if out := remove(); !strings.Contains(out, want) || !strings.Contains(out, "the graph has not received") {
		t.Error(out)
	}

	t.Log("a new adapter does not pass the node on")
	a.start()
	a.expect("verify FILE", true, "table customer, node "+waiting, "give each node a key")
}

// An adapter continues with the mapping and the positions of the last release, and corrects what that one has copied wrongly.
func TestAdapterUpgrade(t *testing.T) {
	longOnly(t, "starts PostgreSQL and the last release")
	t.Parallel()
	a := newAdapterTest(t, servers.StartPostgres(t), "CREATE TABLE unused (id int PRIMARY KEY)")
	a.expect("status", false, "running")
	a.kill()
	a.shop.Exec(shop + `; DROP TABLE unused; CREATE DOMAIN year AS int; CREATE TABLE host (ip inet PRIMARY KEY, since year);
		INSERT INTO host VALUES ('10.0.0.1', 2006)`)
	released := BinaryOf("a988e687", a.db.Bin)
	mapping, err := exec.Command(released, "adapter", "init", a.shop.Address(), "--name", "old").Output()
	a.mapping = filepath.Join(t.TempDir(), "old.yaml")
	if err = errors.Join(err, os.WriteFile(a.mapping, mapping, 0o600)); err != nil {
		t.Fatal(err)
	}
	current := a.db.Bin
	a.db.Bin = released
	a.start()
	a.want(`{ q(func: has(adapter.position)) { count(uid) } }`, `{"q":[{"count":2}]}`)
	a.mutate("_:n <dgraph.type> \"customer\" .\n_:n <customer.name> \"Cid\" .", "")
	a.wantRow("SELECT count(*) FROM customer", "3")
	a.kill()
	a.mutate("_:n <dgraph.type> \"customer\" .\n_:n <customer.name> \"Dee\" .", "")
	a.shop.Exec("UPDATE customer SET name = 'Anna' WHERE id = 1")
	a.db.Bin = current
	a.start()
	a.wantRow("SELECT string_agg(name, ' ' ORDER BY id) FROM customer", "Anna Bob Cid Dee")
	a.want(`{ q(func: has(host.ip)) { host.ip host.since } }`, `{"q":[{"host.ip":"10.0.0.1","host.since":"2006"}]}`)
	a.expect("verify FILE", false, "Differences: 0.")
}

// A plugin can require TLS and a certificate of the client. An unknown option in its address is an error.
func TestPluginOverTLS(t *testing.T) {
	dir, _ := localCerts(t)
	store, err := certs.Open(dir, slog.New(slog.DiscardHandler))
	listener, failed := net.Listen("tcp", "127.0.0.1:0")
	if err = errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	service := grpc.NewServer(grpc.Creds(credentials.NewTLS(store.ForClients(true))))
	adapterplugin.Register(service, &notes{})
	go func() { _ = service.Serve(listener) }() // ends with Stop
	defer service.Stop()
	for options, want := range map[string]string{
		"ca=DIR/ca.crt&cert=DIR/client.ann.crt&key=DIR/client.ann.key": "note.id",
		"tls=true":                "certificate signed by unknown authority",
		"tls=false&ca=DIR/ca.crt": "must be true",
		"ssl=true":                "unknown option ssl",
	} {
		out, err := runDragg(t, "adapter", "init", "--name", "n", "grpc://"+listener.Addr().String()+"?"+strings.ReplaceAll(options, "DIR", dir))
		if !strings.Contains(fmt.Sprint(out, err), want) {
			t.Errorf("%s: got %s %v, want %q", options, out, err, want)
		}
	}
}
