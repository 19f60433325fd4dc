//go:build systest

package systest

import (
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/status"
)

// Clients can compress gRPC requests with gzip. The limit on the request size applies to the uncompressed data.
func TestGzipOverGRPC(t *testing.T) {
	ctx := guarded(t)
	client := connect(t, start(t, "--limit-request-size", "1MiB")).API
	packed := grpc.UseCompressor(gzip.Name)
	set := func(value string) error {
		_, err := client.Query(ctx, &api.Request{CommitNow: true, Mutations: []*api.Mutation{
			{SetNquads: []byte(`_:a <text> "` + value + `" .`)},
		}}, packed)
		return err
	}
	if err := set("hello"); err != nil {
		t.Fatal(err)
	}
	resp, err := client.Query(ctx, &api.Request{Query: `{ q(func: has(text)) { text } }`, ReadOnly: true}, packed)
	if err != nil || string(resp.Json) != `{"q":[{"text":"hello"}]}` {
		t.Errorf("got %s, %v", resp.GetJson(), err)
	}
	if err := set(strings.Repeat("x", 8<<20)); status.Code(err) != codes.ResourceExhausted {
		t.Errorf("8 MiB in a compressed request: %v", err)
	}
}
