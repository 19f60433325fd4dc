package systest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"

	"dragg/cmd/command"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// openBackups returns a client of a database, and its services for backups.
func openBackups(t *testing.T, d *embedded.Database) (*dgo.Dgraph, backup.Client) {
	t.Helper()
	return openBackupsAt(t, serveTCP(t, d))
}

func openBackupsAt(t *testing.T, address string) (*dgo.Dgraph, backup.Client) {
	t.Helper()
	plain := grpc.WithTransportCredentials(insecure.NewCredentials())
	client, err := dgo.NewClient(address, dgo.WithGrpcOption(plain))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	conn, err := grpc.NewClient(address, plain)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return client, backup.Client{Backups: pb.NewBackupClient(conn), Changes: pb.NewChangeStreamClient(conn)}
}

// contentsAt returns all values and edges as of ts in their stored form. If ts is 0, it returns the newest values and edges, and
// the definitions of predicates and types.
func contentsAt(ctx context.Context, t *testing.T, c backup.Client, ts uint64) (data, definitions map[string]bool) {
	t.Helper()
	in, err := c.Backups.Read(ctx, &pb.BackupRequest{Follower: "test", Upto: ts})
	if err != nil {
		t.Fatal(err)
	}
	data, definitions = map[string]bool{}, map[string]bool{}
	for {
		part, err := in.Recv()
		if errors.Is(err, io.EOF) {
			return data, definitions
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, tx := range part.Transactions {
			for _, s := range tx.Schema {
				definitions[fmt.Sprint(s.Namespace, s.Predicate, s.Type, s.Definition)] = true
			}
			for _, c := range tx.Changes {
				c.CommitTs = 0
				b, err := proto.MarshalOptions{Deterministic: true}.Marshal(c)
				if err != nil {
					t.Fatal(err)
				}
				data[string(b)] = true
			}
		}
	}
}

func compareContents(t *testing.T, got, want map[string]bool) {
	t.Helper()
	if len(want) == 0 {
		t.Error("there is nothing to compare")
	}
	for line := range want {
		if !got[line] {
			t.Errorf("the restored database lacks %q", line)
		}
	}
	for line := range got {
		if !want[line] {
			t.Errorf("only the restored database has %q", line)
		}
	}
}

func alter(t *testing.T, c *dgo.Dgraph, op *api.Operation) {
	t.Helper()
	if err := c.Alter(t.Context(), op); err != nil {
		t.Fatal(err)
	}
}

func commit(t *testing.T, c *dgo.Dgraph, quads string) *api.Response {
	t.Helper()
	r, err := c.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: []byte(quads), CommitNow: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// runDragg runs a command in this process and returns its output.
func runDragg(t testing.TB, args ...string) (string, error) {
	t.Helper()
	root, out := command.Root(), &strings.Builder{}
	root.SetArgs(args)
	root.SetOut(out)
	root.SetErr(io.Discard)
	root.SilenceErrors, root.SilenceUsage = true, true
	err := root.ExecuteContext(t.Context())
	return out.String(), err
}

// startS3 starts an S3 service that holds its data in memory, and sets the environment for its clients.
func startS3(t *testing.T) {
	t.Helper()
	buckets := s3mem.New()
	if err := buckets.CreateBucket("backups"); err != nil { // concurrent first requests would fail to create it
		t.Fatal(err)
	}
	service := httptest.NewServer(gofakes3.New(buckets, gofakes3.WithAutoBucket(true)).Server())
	t.Cleanup(service.Close)
	for name, value := range map[string]string{
		"AWS_ENDPOINT_URL": service.URL, "AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret", "AWS_REGION": "eu-central-1",
	} {
		t.Setenv(name, value)
	}
}
