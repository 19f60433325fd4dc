//go:build systest

package systest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
)

// voting returns an error unless a Zero reports the given number of voters.
func voting(n *Node, want int) error {
	body, err := tryGet(n.ZeroHTTP() + "/metrics")
	if err == nil && !strings.Contains(string(body), fmt.Sprintf("dragg_raft_members{group=\"0\",role=\"voter\"} %d\n", want)) {
		err = fmt.Errorf("number of voters is not %d", want)
	}
	return err
}

// Zeros can be added and replaced while the cluster is in use. A cluster grows from one Zero to three, and then each Zero is
// killed, removed with /removeNode and replaced. The id of a removed Zero cannot be used again.
func TestReplaceZeros(t *testing.T) {
	t.Parallel() // the test mostly waits
	c, clients := startCluster(t, 1, 1, 1)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	b, err := newBank(ctx, clients[0])
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	join := func(id int) *Node {
		t.Helper()
		n, err := c.AddZero(c.Zeros[0].Bin, dir, id)
		if err != nil {
			t.Fatal(err)
		}
		if err := n.Run(); err != nil {
			t.Fatal(err)
		}
		c.Zeros = append(c.Zeros, n)
		return n
	}
	work := func(what string) {
		t.Helper()
		before := b.inserts.Load()
		await.Until(t, "an insert "+what, func() error {
			b.insert(ctx, clients[0], 1)
			if b.inserts.Load() == before {
				return fmt.Errorf("insert failed")
			}
			return nil
		})
	}
	work("with one Zero")
	for id := 2; id <= 3; id++ {
		n := join(id)
		await.Until(t, fmt.Sprint(id, " Zeros to be voters"), func() error { return voting(n, id) })
		work(fmt.Sprint("with ", id))
	}
	for id := 4; id <= 6; id++ {
		gone := c.Zeros[0]
		if err := gone.Kill(); err != nil {
			t.Fatal(err)
		}
		c.Zeros = slices.Clone(c.Zeros[1:])
		work("after a crash of one Zero")
		await.Until(t, "the removal of a Zero", func() error {
			_, err := tryPost(fmt.Sprintf("%s/removeNode?group=0&id=%d", c.Zeros[0].ZeroHTTP(), id-3))
			return err
		})
		n := join(id)
		await.Until(t, "three Zeros to be voters", func() error { return voting(n, 3) })
		work("with another Zero")
	}
	old, err := c.AddZero(c.Zeros[0].Bin, dir, 1)
	if err != nil {
		t.Fatal(err)
	}
	old.Data += "-again"
	old.args[slices.Index(old.args, "--data")+1] = old.Data
	if err := old.Run(); err != nil {
		t.Fatal(err)
	}
	<-old.done
	if !strings.Contains(old.Log(), "its number is not used again") {
		t.Errorf("a Zero started with the id of a removed one: %s", old.Log())
	}
	for i, n := range c.Alphas {
		b.verify(ctx, t, n.Name, clients[i])
	}
	b.check(ctx, t, c)
}
