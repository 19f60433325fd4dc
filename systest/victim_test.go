//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
)

// maxHostileMemory is the maximum anonymous memory of the server, whose limit is 1 GiB. It excludes mapped files and includes
// some overhead of the garbage collector.
const maxHostileMemory = 1200 << 20

// attackedServer is a server that receives malicious requests.
type attackedServer struct {
	*Dragg
	t   *testing.T
	c   *Client
	pid int
}

func newAttackedServer(t *testing.T) *attackedServer {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(t.TempDir(), "data"), Args: []string{"--memory-limit", "1GiB", "--log-level", "warn"}}
	startConfigured(t, d)
	v := &attackedServer{Dragg: d, t: t, c: connect(t, d), pid: d.PID()}
	v.createData()
	return v
}

// createData creates the data that checkHealthy reads.
func (v *attackedServer) createData() {
	v.t.Helper()
	ctx := context.Background()
	err := v.c.Alter(ctx, &api.Operation{Schema: "name: string @index(exact, term, trigram) @lang .\nage: int @index(int) .\n" +
		"friend: [uid] @reverse @count .\nborn: datetime .\nloc: geo .\nok: bool .\nscore: float .\nsecret: password ."})
	if err == nil {
		_, err = v.c.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`_:a <name> "alive" .`), CommitNow: true})
	}
	if err != nil {
		v.t.Fatal(err)
	}
}

// checkHealthy checks that the server responds over gRPC and HTTP, has not panicked, and does not use too much memory.
func (v *attackedServer) checkHealthy(attack string) {
	v.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), await.Limit)
	defer cancel()
	resp, err := v.c.NewReadOnlyTxn().Query(ctx, `{ q(func: eq(name, "alive")) { name } }`)
	if err != nil || string(resp.Json) != `{"q":[{"name":"alive"}]}` {
		v.t.Fatalf("after %s: %s %v\n%s", attack, resp.GetJson(), err, v.Log())
	}
	await.Until(v.t, "/health after "+attack, func() bool { return v.Healthy(ctx) })
	if n := v.memory(); n > maxHostileMemory {
		v.t.Errorf("after %s: the server uses %d MiB", attack, n>>20)
	}
	if strings.Contains(v.Log(), "panic") {
		v.t.Fatalf("panic after %s:\n%s", attack, v.Log())
	}
}

// memory returns the anonymous memory of the process in bytes.
func (v *attackedServer) memory() int64 {
	v.t.Helper()
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", v.pid))
	if err != nil {
		v.t.Fatalf("the server has ended: %v\n%s", err, v.Log())
	}
	for line := range strings.Lines(string(b)) {
		if rest, ok := strings.CutPrefix(line, "RssAnon:"); ok {
			n, err := strconv.ParseInt(strings.Fields(rest)[0], 10, 64)
			if err != nil {
				v.t.Fatal(err)
			}
			return n << 10
		}
	}
	v.t.Fatal("no RssAnon")
	return 0
}

// checkRefused checks the error of a malicious request. It must have a message and a code that identifies the request as the cause.
// If ok is true, the request may also succeed.
func (v *attackedServer) checkRefused(request string, err error, ok bool) {
	v.t.Helper()
	switch s, _ := status.FromError(err); {
	case err == nil && !ok:
		v.t.Errorf("%s was accepted", request)
	case err != nil && strings.TrimSpace(s.Message()) == "":
		v.t.Errorf("%s: error without a message: %v", request, err)
	case err != nil && s.Code() != codes.InvalidArgument && s.Code() != codes.ResourceExhausted:
		v.t.Errorf("%s: %v", request, short(err.Error()))
	case err != nil && len(err.Error()) > 64<<10:
		v.t.Errorf("%s: the error has %d bytes", request, len(err.Error()))
	}
}

func short(s string) string { return s[:min(len(s), 300)] }

// post sends a request over HTTP and returns the error messages in the response. There are none if it was accepted.
func (v *attackedServer) post(path, contentType string, body io.Reader, header ...string) ([]string, error) {
	ctx := guarded(v.t)
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, v.HTTP()+path, body)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", contentType)
	for i := 0; i+1 < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return nil, err
	}
	var out struct{ Errors []struct{ Message string } }
	if err := json.Unmarshal(b, &out); err != nil {
		return nil, fmt.Errorf("%s: the response is not JSON: %q", resp.Status, short(string(b)))
	}
	var texts []string
	for _, e := range out.Errors {
		texts = append(texts, e.Message)
	}
	return texts, nil
}

// checkRefusedHTTP is like checkRefused, but for the results of post.
func (v *attackedServer) checkRefusedHTTP(request string, texts []string, err error, ok bool) {
	v.t.Helper()
	if err != nil {
		v.t.Errorf("%s over HTTP: %v", request, err)
	}
	if len(texts) == 0 && err == nil && !ok {
		v.t.Errorf("%s over HTTP was accepted", request)
	}
	for _, text := range texts {
		if strings.TrimSpace(text) == "" || len(text) > 64<<10 {
			v.t.Errorf("%s over HTTP: an error of %d bytes", request, len(text))
		}
	}
}
