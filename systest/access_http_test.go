package systest

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/alpha"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// With access control, the HTTP API returns the status codes, error codes and tokens that its clients rely on.
func TestHTTPWithAccessControl(t *testing.T) {
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	d := embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: password})
	_, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	header, token := "X-Dgraph-AccessToken", ""
	call := func(method, path, body string) (status int, text string) {
		t.Helper()
		r, err := http.NewRequestWithContext(t.Context(), method, url+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/json")
		if token != "" {
			r.Header.Set(header, token)
		}
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = resp.Body.Close() }()
		b, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		return resp.StatusCode, string(b)
	}
	for _, c := range []struct {
		method, path, body string
		status             int
		want               string
	}{
		{"GET", "/login", "", 400, `"code":"ErrorInvalidMethod"`},
		{"POST", "/login", "userid=groot", 200, `"data":null`},
		{"POST", "/login", `{"userid":"groot","password":"wrong"}`, 200, `"code":"ErrorInvalidRequest"`},
		{"GET", "/health", "", 200, `"ee_features":["acl","multi_tenancy","backup_restore","cdc"]`},
		{"GET", "/health?all", "", 200, "no accessJwt available"},
		{"POST", "/alter?dryRun=true", "name: int .", 200, "no accessJwt available"},
	} {
		if status, text := call(c.method, c.path, c.body); status != c.status || !strings.Contains(text, c.want) {
			t.Errorf("%s %s: status %d, %s; want %d and %s", c.method, c.path, status, text, c.status, c.want)
		}
	}
	var in struct{ Data struct{ AccessJWT string } }
	_, text := call("POST", "/login", `{"userid":"groot","password":"password"}`)
	if err := json.Unmarshal([]byte(text), &in); err != nil {
		t.Fatal(err)
	}
	token = in.Data.AccessJWT
	var changed struct {
		Extensions struct {
			Txn struct {
				StartTs json.Number `json:"start_ts"`
				Hash    string
			}
		}
	}
	_, text = call("POST", "/mutate", `{"set":[{"name":"Ann"}]}`)
	if err := json.Unmarshal([]byte(text), &changed); err != nil {
		t.Fatal(err)
	}
	txn := changed.Extensions.Txn
	if len(txn.Hash) != 64 {
		t.Errorf("the hash of the transaction is missing: %s", text)
	}
	if _, text := call("POST", "/commit?startTs="+txn.StartTs.String()+"&hash="+strings.Repeat("0", 64), ""); !strings.Contains(text, "hash mismatch") {
		t.Errorf("a commit with a wrong hash: %s", text)
	}
	if _, text := call("POST", "/commit?startTs="+txn.StartTs.String()+"&hash="+txn.Hash, ""); !strings.Contains(text, "Success") {
		t.Errorf("a commit: %s", text)
	}
	if _, text := call("POST", "/mutate?commitNow=true", `{"set":[{"salary":"123 euros"},
		{"dgraph.xid":"rita","dgraph.type":"dgraph.type.User","dgraph.password":"password","dgraph.user.group":{"dgraph.xid":"modelers",
		"dgraph.acl.rule":[{"dgraph.rule.predicate":"salary","dgraph.rule.permission":1}]}}]}`); !strings.Contains(text, "Success") {
		t.Fatal(text)
	}
	root := token
	_, text = call("POST", "/login", `{"userid":"rita","password":"password"}`)
	if err := json.Unmarshal([]byte(text), &in); err != nil {
		t.Fatal(err)
	}
	token = in.Data.AccessJWT
	for _, path := range []string{"/alter", "/alter?dryRun=true"} {
		if _, text := call("POST", path, "salary: int ."); !strings.Contains(text, "ask a guardian") || strings.Contains(text, "123") {
			t.Errorf("%s by a user who may not read the predicate: %s", path, text)
		}
	}
	token = root
	const policy = `{"off":true}`
	if status, text := call("PUT", "/v1/rebalance/policy", policy); status != http.StatusForbidden {
		t.Errorf("a change of the cluster with the token for data: status %d, %s", status, text)
	}
	_, text = call("POST", "/login?operator=true", `{"userid":"groot","password":"password"}`)
	if err := json.Unmarshal([]byte(text), &in); err != nil {
		t.Fatal(err)
	}
	header, token = "Authorization", "Bearer "+in.Data.AccessJWT
	if status, text := call("PUT", "/v1/rebalance/policy", policy); status != http.StatusOK {
		t.Errorf("a change of the cluster with the token of an operator: status %d, %s", status, text)
	}
	changeAccess(t, d, &pb.AccessChange{Disable: true})
	token = ""
	await.Until(t, "disable access control", func() error {
		if _, text := call("GET", "/health", ""); strings.Contains(text, `"acl"`) {
			return errors.New(text)
		}
		return nil
	})
	for _, path := range []string{"/debug/list?predicate=dgraph.password", "/debug/log", "/debug/shard"} {
		if _, text := call("GET", path, ""); !strings.Contains(text, "passwords of users") {
			t.Errorf("%s after access control was disabled: %s", path, text)
		}
	}
}
