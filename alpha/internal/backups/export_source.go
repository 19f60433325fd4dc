package backups

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// ExportSource returns the data of the cluster. The audit log names sender as its reader. withPasswords adds the hashes of passwords.
func (s *Service) ExportSource(sender access.Identity, withPasswords bool) Source {
	return exportSource{s, sender, withPasswords}
}

// exportSource implements Source. The audit log names the sender of the request.
type exportSource struct {
	service       *Service
	sender        access.Identity
	withPasswords bool
}

// CheckSpace implements Source.
func (e exportSource) CheckSpace(dir string, bytes int64) error {
	return e.service.CheckSpace(dir, bytes)
}

// Query implements Source.
func (e exportSource) Query(
	ctx context.Context, ns graph.Namespace, text string, startTs uint64, maxBytes int,
) (json []byte, ts uint64, err error) {
	request := &api.Request{Query: text, ReadOnly: true, StartTs: startTs}
	r, err := e.service.Txns.QueryForExport(ctx, access.SystemFor(e.sender, ns), request, maxBytes, e.withPasswords)
	if fault.ClassOf(err) == fault.Aborted {
		return nil, startTs, fault.New(fault.Aborted, "the Alphas no longer keep the snapshot of the export: free disk space, or start "+
			"them with a higher --max-history-disk or --max-history: %w", err)
	}
	if err != nil {
		return nil, startTs, err
	}
	return r.Json, r.Txn.StartTs, e.checkDrops(ctx, ns, graph.Timestamp(r.Txn.StartTs))
}

// checkDrops returns an error of class fault.Aborted if data was dropped after the snapshot at startTs. Queries cannot read it any longer:
// the predicate appears to be empty, even if it was created again.
func (e exportSource) checkDrops(ctx context.Context, ns graph.Namespace, startTs graph.Timestamp) error {
	_, newestTs, err := e.service.Zero.Timestamps(ctx, 1)
	if err != nil || newestTs <= startTs {
		return err
	}
	all, err := e.service.Peers.SchemaChanges(ctx, startTs, newestTs)
	for _, c := range all {
		if c.Namespace == uint64(ns) && c.Predicate != "" && c.Definition == "" {
			return fault.New(fault.Aborted, "the data of predicate %s was dropped during the export: export again", c.Predicate)
		}
	}
	return err
}

// GraphQL implements Source.
func (e exportSource) GraphQL(ns graph.Namespace) string {
	if definition := e.service.Shard.State().Schema().GraphQL(ns); definition != nil {
		return definition.GraphQLText()
	}
	return ""
}

// exportFollower is the prefix of the name of a follower; the id of the node follows. The cluster keeps the history for this follower
// during an export.
const exportFollower = "dragg.export."

// Retain implements Source.
func (e exportSource) Retain(ctx context.Context) error {
	if err := e.service.ReleaseExports(ctx); err != nil {
		return err
	}
	f := &pb.Follower{Name: fmt.Sprint(exportFollower, e.service.ID.Node)}
	_, err := e.service.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: f})
	return err
}

// releaseTimeout limits the wait for Zero when the node stops during an export.
const releaseTimeout = time.Second

// Release implements Source.
func (e exportSource) Release(ctx context.Context) {
	if ctx.Err() != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), releaseTimeout)
		defer cancel()
	}
	name := fmt.Sprint(exportFollower, e.service.ID.Node)
	if err := e.service.removeFollower(ctx, name); err != nil {
		e.service.Logger.Warn("the follower of an export could not be removed", "name", name, "err", err)
	}
}

// ReleaseExports removes the followers of exports that ended with their process: those of this node, and of nodes that have left the
// cluster. It waits until Zero responds.
func (s *Service) ReleaseExports(ctx context.Context) error {
	var st *pb.ZeroState
	err := s.zeroRetrier().Do(ctx, func(ctx context.Context) (err error) {
		st, err = s.Zero.State(ctx)
		return err
	})
	if err != nil {
		return err
	}
	for _, f := range st.Followers {
		text, isExport := strings.CutPrefix(f.Name, exportFollower)
		node, err := strconv.ParseUint(text, 10, 64)
		isOther := func(m *pb.Member) bool { return m.Group != 0 && m.Id == node && node != s.ID.Node }
		if !isExport || err != nil || f.Namespace != 0 || slices.ContainsFunc(st.Members, isOther) {
			continue
		}
		if err := s.removeFollower(ctx, f.Name); err != nil {
			return err
		}
	}
	return nil
}

// removeFollower removes a follower if it exists. It waits until Zero responds.
func (s *Service) removeFollower(ctx context.Context, name string) error {
	return s.zeroRetrier().Do(ctx, func(ctx context.Context) error {
		_, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: &pb.Follower{Name: name}, Remove: true})
		if fault.ClassOf(err) == fault.NotFound {
			return nil
		}
		return err
	})
}

func (s *Service) zeroRetrier() cluster.Retrier {
	return cluster.Retrier{Peer: "Zero", Logger: s.Logger}
}
