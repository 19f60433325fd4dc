//go:build systest

package systest

import (
	"errors"
	"io"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/protos/pb"
)

// An Alpha of a new group streams the schema changes from before the group was founded, including those of dropped predicates.
func TestChangeStreamOfNewGroup(t *testing.T) {
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewCluster(bin, t.TempDir(), 1, 2, 1)
	if err != nil {
		t.Fatal(err)
	}
	endCluster(t, c)
	for _, n := range c.Nodes() {
		n.Env = []string{keepHistory}
	}
	late := c.Alphas[1]
	c.Alphas = c.Alphas[:1]
	ctx := guarded(t)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	client := connect(t, c.Alphas[0].Dragg)
	for _, op := range []*api.Operation{{Schema: "name: string .\nage: int ."}, {DropAttr: "age"}} {
		if err := client.Alter(ctx, op); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := client.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`_:a <name> "a" .`), CommitNow: true}); err != nil {
		t.Fatal(err)
	}
	c.Alphas = append(c.Alphas, late)
	if err := late.Run(); err != nil {
		t.Fatal(err)
	}
	awaitReady(t, late.Dragg)
	conn, err := grpc.NewClient(late.GRPC(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	stream, err := pb.NewChangeStreamClient(conn).Follow(ctx, &pb.FollowRequest{After: 1, Once: true})
	definitions := map[string][]string{}
	for err == nil {
		var tx *pb.Transaction
		if tx, err = stream.Recv(); err == nil {
			for _, s := range tx.Schema {
				definitions[s.Predicate] = append(definitions[s.Predicate], s.Definition)
			}
		}
	}
	if age := definitions["age"]; !errors.Is(err, io.EOF) || len(age) != 2 || age[1] != "" || len(definitions["name"]) != 1 {
		t.Errorf("the stream contains the definitions %q, error %v", definitions, err)
	}
}
