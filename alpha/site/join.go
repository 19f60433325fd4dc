package site

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"time"

	"dragg/alpha/txn"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// publish stores the state of this site when its links start.
func (x *Exchange) publish(ctx context.Context, own *pb.OwnSite) error {
	id := graph.SiteID(own.Id)
	if err := x.createPredicates(ctx); err != nil {
		return err
	}
	if err := x.merging.Acquire(ctx, 1); err != nil {
		return err
	}
	defer x.merging.Release(1)
	build := func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error) {
		var all []graph.SiteID
		for _, s := range own.Topology.Sites {
			all = append(all, graph.SiteID(s.Id))
		}
		states, err := readStates(ctx, ts, snapshot, all...)
		if err != nil {
			return nil, err
		}
		next, edges := states[id], []graph.Edge(nil)
		if next == nil || next.Cluster != x.cfg.Cluster { // this is the first site; states in its data were restored from another cluster
			next = &State{Cluster: x.cfg.Cluster, Has: Vector{}}
			for other := range states {
				edges = append(edges, graph.Edge{Subject: other.FirstUID(), Predicate: graph.Pred(schema.SiteState), Op: graph.DeleteAll})
			}
		}
		next.Starts = append(next.Starts, start{Last: next.Has[id], First: ts})
		next.Starts = next.Starts[max(0, len(next.Starts)-maxStarts):]
		if next.Homes != homesOf(own.Topology) {
			next.Homes = 0
		}
		maps.DeleteFunc(next.Compared, func(other graph.SiteID, _ comparison) bool { return x.linkTo(other) == nil })
		next.Format = max(next.Format, x.supportedFormat(ctx))
		next.Topology, next.Has[id] = own.Topology.Version, ts
		e, err := next.edge(id)
		return append(edges, e), err
	}
	_, err := x.cfg.Txns.Merge(ctx, txn.MergeOptions{}, build)
	return err
}

// createPredicates creates the predicates of sites.
func (x *Exchange) createPredicates(ctx context.Context) error {
	return x.define(ctx, []*pb.SchemaChange{
		{Predicate: schema.SiteState, Definition: schema.SiteState + ": string ."},
		{Predicate: schema.SiteConflicts, Definition: schema.SiteConflicts + ": string ."},
		{Predicate: schema.SiteUnreachable, Definition: schema.SiteUnreachable + ": string ."},
	}, nil)
}

// join copies the data of a neighbor, and then what it has committed in the meantime. After that, this site serves clients and other sites.
func (x *Exchange) join(ctx context.Context, own *pb.OwnSite, links []*link) {
	keepTrying(ctx, x.cfg.Logger, "joining the other sites", func() error {
		if len(links) == 0 {
			x.greetOthers(ctx, own)
			return errors.New("this site has no neighbor in the topology")
		}
		var failed []error
		for _, l := range links {
			err := l.join(ctx)
			if err == nil || ctx.Err() != nil {
				return err
			}
			failed = append(failed, fmt.Errorf("from site %s: %w", l.peer.Name, err))
		}
		x.greetOthers(ctx, own)
		return errors.Join(failed...)
	})
}

// greetOthers exchanges the topology with the sites that are no neighbors. If the only neighbor of a new site is lost, the new site
// learns of its removal in this way, and the others learn of the new site.
func (x *Exchange) greetOthers(ctx context.Context, own *pb.OwnSite) {
	id := graph.SiteID(own.Id)
	if topology.Find(own.Topology, id).GetRemoved() {
		return
	}
	for _, s := range own.Topology.Sites {
		if s.Id == own.Id || s.Removed || x.linkTo(graph.SiteID(s.Id)) != nil {
			continue
		}
		l := &link{Exchange: x, own: own, id: id, peer: s, lg: x.cfg.Logger.With("site", s.Name)}
		for range s.Addresses {
			if err := l.greetOnce(ctx); err == nil {
				break
			}
		}
	}
}

// greetOnce greets the site at its next address. The network need not permit this connection, so it does not wait long.
func (l *link) greetOnce(ctx context.Context) error {
	client, err := l.connect()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, greetInterval)
	defer cancel()
	_, err = l.greet(ctx, client)
	return err
}

// join copies the data of this neighbor.
func (l *link) join(ctx context.Context) error {
	client, err := l.connect()
	if err != nil {
		return err
	}
	reply, err := l.greet(ctx, client)
	if err != nil {
		return err
	}
	if !reply.Joined {
		return fault.New(fault.Unavailable, "site %s has not joined yet", l.peer.Name)
	}
	if hasData(l.cfg.Shard.State().Schema()) { // copied by an earlier attempt, which was interrupted
		if err := l.cfg.Alterer.DropCopied(ctx, l.own); err != nil {
			return err
		}
	}
	if err := l.createPredicates(ctx); err != nil {
		return err
	}
	if err := l.moveUsers(ctx); err != nil {
		return err
	}
	began := time.Now()
	n, err := l.copy(ctx, client)
	if err != nil {
		return err
	}
	if err := l.restoreTypes(ctx); err != nil {
		return err
	}
	copied := l.cfg.Shard.Watermark()
	for more := true; more; {
		if more, err = l.pull(ctx, client, true); err != nil {
			return err
		}
	}
	l.lg.Info("copied the data of another site", "edges", n, "duration", time.Since(began).Round(time.Millisecond))
	own := l.cfg.Shard.State().Site()
	return l.cfg.Alterer.ChangeSite(ctx, &pb.OwnSite{Id: own.Id, Topology: own.Topology, JoinedTs: uint64(copied)})
}

// restoreTypes writes the types of this site's own users, groups and permissions. DropCopied deletes all types after an interrupted copy.
func (l *link) restoreTypes(ctx context.Context) error {
	if !l.cfg.Shard.State().Schema().Has(graph.Pred(schema.UserPassword)) {
		return nil
	}
	build := func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) (edges []graph.Edge, err error) {
		typed := map[graph.UID]bool{}
		for _, kind := range [...]struct{ predicate, typ string }{
			{schema.UserPassword, schema.UserType}, {schema.UserName, schema.GroupType}, {schema.RulePredicate, schema.RuleType},
		} {
			has := task.Task{Kind: task.Match, Root: true, Predicate: graph.Pred(kind.predicate), Func: task.Func{Name: task.Has}}
			found, err := snapshot.Run(ctx, ts, []task.Task{has})
			if err != nil {
				return nil, err
			}
			for _, node := range found[0].Set.Slice() {
				if !typed[node] { // users also have a name
					edges = append(edges, graph.Edge{Subject: node, Predicate: graph.Pred(schema.TypePredicate), Value: types.OfString(kind.typ)})
				}
				typed[node] = true
			}
		}
		return edges, nil
	}
	_, err := l.cfg.Txns.Merge(ctx, txn.MergeOptions{}, build)
	return err
}

// copy merges all data of the neighbor, and stores the first state of this site. It returns the number of copied values and edges.
func (l *link) copy(ctx context.Context, client pb.SiteExchangeClient) (n int, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, err := client.Copy(ctx, &pb.SiteCopyRequest{Site: l.own.Id})
	if err != nil {
		return 0, fault.FromPeer(err)
	}
	var used graph.UIDBounds // a cluster that an earlier version has restored does not know these bounds
	for {
		part, err := in.Recv()
		if errors.Is(err, io.EOF) {
			return n, fault.New(fault.Unavailable, "the copy ended early")
		}
		if err != nil {
			return n, fault.FromPeer(err)
		}
		if err := l.define(ctx, part.Definitions, part.Edges); err != nil {
			return n, err
		}
		edges := make([]graph.Edge, 0, len(part.Edges)+1)
		for _, m := range part.Edges {
			e, ok, err := decodeWrite(l.cfg.Shard.State().Schema(), m)
			if err != nil {
				return n, err
			}
			if used.Add(e.Subject); m.Value == nil {
				used.Add(e.Object)
			}
			if ok && e.Subject != l.id.FirstUID() { // only this site writes what it publishes about itself
				edges = append(edges, e)
			}
		}
		n += len(edges)
		_, err = l.cfg.Txns.Merge(ctx, txn.MergeOptions{}, func(_ context.Context, ts graph.Timestamp, _ task.Runner) ([]graph.Edge, error) {
			if part.Upto == 0 {
				return edges, nil
			}
			first := &State{Cluster: l.cfg.Cluster, Topology: l.own.Topology.Version, Has: Vector{}, Format: l.supportedFormat(ctx)}
			return l.withState(edges, first, vectorOf(part.Has), ts)
		})
		if err != nil {
			return n, err
		}
		if part.Upto != 0 {
			return n, l.reserveUIDs(ctx, graph.UIDBounds{used.End(l.id)})
		}
	}
}
