//go:build systest

package systest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/internal/await"
)

// During an upgrade from a release without serializable transactions, none commits unchecked, and no directive reaches an Alpha that would
// stop at it. The test upgrades one Alpha, then Zero, and then the other Alpha.
func TestIsolationDuringUpgrade(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewCluster(BinaryOf(secondRelease, bin), t.TempDir(), 1, 2, 1)
	if err != nil {
		t.Fatal(err)
	}
	c.Alphas[0].Bin = bin
	clients, ctx := runCluster(t, c), guarded(t)
	current, other := clients[0], clients[1]
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	await.Until(t, "the schema", func() error { return current.Alter(ctx, &api.Operation{Schema: "a: int .\nb: int ."}) })
	round := 0
	set := func(ctx context.Context, x *dgo.Txn, node int) error {
		round++
		_, err := x.Mutate(ctx, &api.Mutation{CommitNow: true, SetNquads: fmt.Appendf(nil, "<%#x> <a> \"%d\" .\n<%#[1]x> <b> \"1\" .", node, round)})
		return err
	}
	// overtake reads graph node 1, lets the other Alpha write a graph node, and commits.
	overtake := func(node int) error {
		ctx, x := metadata.AppendToOutgoingContext(ctx, "isolation", "serializable"), current.NewTxn()
		if _, err := x.Query(ctx, "{ q(func: uid(1)) { a b } }"); err != nil {
			return err
		}
		await.Until(t, "the other write", func() error { return set(guarded(t), other.NewTxn(), node) })
		return set(ctx, x, 9)
	}
	upgrade := func(n *Node) {
		if _, err := n.Stop(); err != nil {
			t.Fatal(err)
		}
		n.Bin = bin
		if err := n.Run(); err != nil {
			t.Fatal(err)
		}
		await.Until(t, "a write after the upgrade", func() error { return set(ctx, current.NewTxn(), 3) })
	}
	if err := overtake(1); err == nil || !strings.Contains(err.Error(), "upgrade all nodes") {
		t.Errorf("with the old Zero: %v", err)
	}
	upgrade(c.Zeros[0])
	if err := overtake(1); !errors.Is(err, dgo.ErrAborted) {
		t.Errorf("after a write of the old Alpha: %v", err)
	}
	directives := &api.Operation{Schema: "parts: [uid] @owns ."}
	if err := current.Alter(ctx, directives); err == nil || !strings.Contains(err.Error(), "upgrade") {
		t.Errorf("@owns with the old Alpha: %v", err)
	}
	upgrade(c.Alphas[1])
	if read, unread := overtake(1), overtake(2); !errors.Is(read, dgo.ErrAborted) || unread != nil {
		t.Errorf("after the upgrade: %v and %v", read, unread)
	}
	await.Until(t, "@owns", func() error { return current.Alter(ctx, directives) })
}
