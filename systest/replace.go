package systest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"dragg/internal/await"
	"dragg/protos/pb"
)

// replaceTime is the timeout for the removal of a node, and for a new node to become a voter.
const replaceTime = await.Limit

// replace removes an Alpha from its group and starts a new one with an empty directory at the same address. It waits until the
// new Alpha is a voter. A group would lose data if its members were removed faster than new members catch up.
func (c *Cluster) replace(n *Node) error {
	ctx, cancel := context.WithTimeout(context.Background(), replaceTime)
	defer cancel()
	z := c.Zero()
	group, voters := uint32(0), int64(0)
	for removed := false; !removed; {
		st, err := z.State(ctx)
		if err == nil {
			var gone *pb.Member
			voters = 0
			for _, m := range st.Members {
				if m.Address == c.advertised(n, 7080) {
					gone = m
				}
			}
			if gone == nil && group > 0 {
				break // the removal succeeded, but its response was lost
			}
			for _, m := range st.Members {
				if m.Group == gone.GetGroup() {
					voters++
				}
			}
			group = gone.GetGroup()
			_, err = z.RemoveMember(ctx, &pb.RemoveNodeRequest{Id: gone.GetId(), Group: group})
		}
		if removed = err == nil; !removed && !pause(ctx) {
			return fmt.Errorf("remove member: %w", err)
		}
	}
	select {
	case <-n.done:
	case <-ctx.Done():
		return errors.New("removed node is still running")
	}
	if err := errors.Join(os.RemoveAll(n.Data), n.Run()); err != nil {
		return err
	}
	ctx, cancel = context.WithTimeout(context.Background(), replaceTime)
	defer cancel()
	line := fmt.Sprintf(`dragg_raft_members{group="%d",role="voter"}`, group)
	for metric(n, line) < voters {
		if !pause(ctx) {
			return fmt.Errorf("group %d has %d voters instead of %d after a new node joined", group, metric(n, line), voters)
		}
	}
	return nil
}

// pause sleeps briefly. It returns false if ctx has ended.
func pause(ctx context.Context) bool {
	wait(ctx, 100*time.Millisecond)
	return ctx.Err() == nil
}
