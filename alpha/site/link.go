package site

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/txn"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/internal/sleep"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// link pulls and merges the changes of one neighbor.
type link struct {
	*Exchange
	own  *pb.OwnSite
	id   graph.SiteID // of this site
	peer *pb.Site
	lg   *slog.Logger
	next int // index of the address of the peer that is tried next

	mu       sync.Mutex
	err      string          // error of the last attempt, or ""; guarded by mu
	cause    cause           // of err; guarded by mu
	compared comparison      // result of the comparisons with the neighbor; guarded by mu
	works    bool            // whether the last attempt has succeeded; false before the first one ends; guarded by mu
	greeted  bool            // whether the neighbor has received the topology of this link; guarded by mu
	merged   int64           // number of merged values and edges; guarded by mu
	lost     int64           // number of writes that lost a conflict in these merges; guarded by mu
	arrived  graph.Timestamp // end of the last merged window; guarded by mu
}

// greetInterval is the interval at which neighbors compare their topologies.
const greetInterval = 5 * time.Second

// run exchanges changes with the neighbor until ctx ends.
func (l *link) run(ctx context.Context) {
	for ctx.Err() == nil {
		err := l.exchange(ctx)
		if ctx.Err() != nil {
			return
		}
		if l.setError(err) && err != nil {
			l.lg.Warn("the exchange with another site failed and is tried again", "err", err)
		}
		_ = sleep.For(ctx, retryDelay) // the loop checks ctx
	}
}

// exchange pulls and merges windows until an error occurs.
func (l *link) exchange(ctx context.Context) error {
	client, err := l.connect()
	if err != nil {
		return err
	}
	for {
		reply, err := l.greet(ctx, client)
		if err != nil {
			return err
		}
		if !reply.Joined {
			l.setError(nil)
			return nil // the neighbor first copies the data of another site
		}
		for greeted := time.Now(); time.Since(greeted) < greetInterval; {
			if _, err := l.pull(ctx, client, false); err != nil {
				return err
			}
			if l.setError(nil) {
				l.lg.Info("the exchange with another site works")
			}
		}
	}
}

// connect returns a client of the neighbor. Each call uses the next address of the neighbor.
func (l *link) connect() (pb.SiteExchangeClient, error) {
	address := l.peer.Addresses[l.next%len(l.peer.Addresses)]
	l.next++
	conn, err := l.cfg.Pool.Conn(address)
	if err != nil {
		return nil, err
	}
	return pb.NewSiteExchangeClient(conn), nil
}

// greet exchanges the topology with the neighbor, and adopts that of the neighbor if it is newer.
func (l *link) greet(ctx context.Context, client pb.SiteExchangeClient) (*pb.Greeting, error) {
	states, err := l.states(ctx, l.own.Topology)
	if err != nil {
		return nil, err
	}
	g := &pb.Greeting{
		Cluster: l.cfg.Cluster, Site: l.own.Id, Receiver: l.peer.Id, Topology: l.own.Topology, Joined: l.own.JoinedTs != 0,
	}
	// Until this site has joined, its data may contain an outdated state of the neighbor.
	if s := states[graph.SiteID(l.peer.Id)]; s != nil && l.own.JoinedTs != 0 {
		g.ReceiverCluster = s.Cluster
	}
	reply, err := client.Greet(ctx, g)
	if status.Code(err) == codes.Unimplemented {
		return nil, fault.New(fault.Invalid, "the addresses %s of site %s are not those for other nodes: use the ports that its Alphas "+
			"have for other nodes, by default 7080", strings.Join(l.peer.Addresses, ", "), l.peer.Name)
	}
	if err != nil {
		return nil, fault.FromPeer(err)
	}
	l.mu.Lock()
	l.greeted = true
	l.mu.Unlock()
	if err := l.checkAge(ctx, states[l.id], reply); err != nil {
		return nil, err
	}
	if reply.Topology.GetVersion() > l.own.Topology.Version {
		if err := l.adopt(ctx, reply.Topology); err != nil {
			return nil, err
		}
	}
	return reply, l.reserveUIDs(ctx, reply.UidBounds)
}

// checkAge removes this site from the topology if the neighbor knows a later state of it than this cluster. In this case, this
// cluster was started with an older copy of its data. It lacks commits that the other sites have, and would use uids a second time.
func (l *link) checkAge(ctx context.Context, own *State, reply *pb.Greeting) error {
	known := graph.Timestamp(reply.Known)
	if own == nil || !slices.ContainsFunc(own.Starts, func(s start) bool { return s.Last < known && known < s.First }) {
		return nil
	}
	l.lg.Error("this site was started with an older copy of its data, and leaves the others: start it with an empty --data directory, "+
		"and add it to the topology with a new id", "known_by_others_until", known.Time())
	next := proto.CloneOf(l.own)
	if reply.Topology.GetVersion() > next.Topology.Version {
		next.Topology = proto.CloneOf(reply.Topology)
	}
	topology.Find(next.Topology, l.id).Removed = true
	replaceHome(next.Topology, l.own.Id, l.peer.Id)
	next.Topology.Version = topology.NextVersion(next.Topology)
	return l.cfg.Alterer.ChangeSite(ctx, next)
}

// pull merges the next window of the neighbor, and reports whether the neighbor has more. If once is set, the neighbor does not wait
// for changes.
func (l *link) pull(ctx context.Context, client pb.SiteExchangeClient, once bool) (more bool, err error) {
	states, err := l.readStates(ctx, l.cfg.Shard.Watermark(), l.id)
	if err != nil {
		return false, err
	}
	own := states[l.id]
	if own == nil {
		return false, fault.New(fault.Unavailable, "this site has not published its state yet")
	}
	from := graph.SiteID(l.peer.Id)
	after := own.Has[from]
	w, err := receive(ctx, client, &pb.PullRequest{Site: l.own.Id, After: uint64(after), Has: own.Has.message(), Once: once})
	if fault.ClassOf(err) == fault.Aborted {
		return false, &linkError{lostHistory, errApart(l.own.Topology, l.id, from)}
	}
	if err != nil {
		return false, err
	}
	if w.Topology > l.own.Topology.Version { // this site might ignore edges that it must merge under the new topology
		if _, err := l.greet(ctx, client); err != nil {
			return false, err
		}
		return true, sleep.For(ctx, checkInterval) // the links restart with the new topology
	}
	if err := l.checkHistory(ctx, w); err != nil {
		return false, err
	}
	if err := l.define(ctx, w.Definitions, w.Edges); err != nil {
		return false, &linkError{failedMerge, err}
	}
	ctx, end := telemetry.RootSpan(ctx, "merge changes of a site", attribute.String("site", l.peer.Name), attribute.Int("edges", len(w.Edges)))
	err = l.merge(ctx, w, after)
	end(err)
	if err != nil {
		return false, &linkError{failedMerge, err}
	}
	return w.More, nil
}

// checkHistory returns an error if this site no longer keeps the history that decides about the writes of a window. The neighbor may still
// have sent them, because the history of a site without commits does not age.
func (l *link) checkHistory(ctx context.Context, w *pb.Window) error {
	oldest := graph.MaxTimestamp
	for _, e := range w.Edges {
		if !schema.IsOfSites(e.Predicate) {
			oldest = min(oldest, graph.Timestamp(e.StampTs))
		}
	}
	needed := max(oldest, graph.Timestamp(w.Has[l.own.Id]), graph.Timestamp(l.own.JoinedTs))
	if l.own.JoinedTs == 0 || needed >= l.cfg.Shard.Watermark() || time.Since(needed.Time()) < quietInterval {
		return nil // for recent writes, the check is not worth a call to each group; the merge refuses discarded versions in any case
	}
	has, err := l.hasHistory(ctx, needed)
	if err == nil && !has {
		return &linkError{lostHistory, errApart(l.own.Topology, l.id, graph.SiteID(l.peer.Id))}
	}
	return err
}

// receive returns a window as one message.
func receive(ctx context.Context, client pb.SiteExchangeClient, r *pb.PullRequest) (*pb.Window, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, err := client.Pull(ctx, r)
	if err != nil {
		return nil, fault.FromPeer(err)
	}
	all := &pb.Window{}
	for {
		part, err := in.Recv()
		if errors.Is(err, io.EOF) {
			return nil, fault.New(fault.Unavailable, "the window ended early")
		}
		if err != nil {
			return nil, fault.FromPeer(err)
		}
		all.Edges, all.Definitions = append(all.Edges, part.Edges...), append(all.Definitions, part.Definitions...)
		if part.Upto != 0 {
			all.Upto, all.Has, all.More, all.Topology = part.Upto, part.Has, part.More, part.Topology
			return all, nil
		}
	}
}

// The delay between attempts of a merge that conflicts with local transactions grows from mergeDelay to maxMergeDelay.
const mergeDelay, maxMergeDelay = 250 * time.Microsecond, 20 * time.Millisecond

// A merge fails after minMergeAttempts attempts that took at least mergeTimeout. The link then reports the error, other links get their
// turn, and the window is pulled again.
const (
	minMergeAttempts = 5
	mergeTimeout     = 5 * time.Second
)

// maxSealedAttempts is the number of attempts after which a merge sets OmitsSeals. It is less than minMergeAttempts.
const maxSealedAttempts = 4

// merge merges the window that begins at after. If another transaction has written the same data in the meantime, it tries again.
func (l *link) merge(ctx context.Context, w *pb.Window, after graph.Timestamp) error {
	edges := make([]graph.Edge, 0, len(w.Edges)+1)
	newest := graph.Timestamp(0)
	now := l.cfg.Shard.State().Schema()
	if err := checkDefined(now, w); err != nil {
		return err
	}
	for _, m := range w.Edges {
		e, ok, err := decodeWrite(now, m)
		if err != nil {
			return err
		}
		// Only this site writes what it publishes about itself.
		if ok && isShared(l.own.Topology, now, e.Predicate) && e.Stamp.Site != l.id && e.Subject != l.id.FirstUID() {
			edges, newest = append(edges, e), max(newest, e.Stamp.Ts)
		}
	}
	if err := l.merging.Acquire(ctx, 1); err != nil {
		return err
	}
	defer l.merging.Release(1)
	policy := retry.Policy{
		Delay: mergeDelay, MaxDelay: maxMergeDelay, Attempts: minMergeAttempts, Timeout: mergeTimeout,
		If: retry.Classes(fault.Aborted, fault.Unknown),
	}
	err := policy.Do(ctx, func(a *retry.Attempt) error {
		var written []graph.Edge // ends with the state of this site
		var startTs graph.Timestamp
		build := func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error) {
			if err := checkDefined(l.cfg.Shard.State().Schema(), w); err != nil {
				return nil, err
			}
			out, err := l.build(ctx, ts, snapshot, edges, w, after)
			written, startTs = out, ts
			return out, err
		}
		options := txn.MergeOptions{
			Newest: newest, Claim: a.Failures > 0, OmitsSeals: a.Failures >= maxSealedAttempts, SeenTs: graph.Timestamp(w.Has[uint32(l.id)]),
		}
		lost, err := l.cfg.Txns.Merge(ctx, options, build)
		if err == nil {
			l.note(graph.Timestamp(w.Upto), max(len(written)-1, 0), len(lost))
			l.conflicts.add(l.lg, l.own.Topology, lost)
			l.requestResolution(l.own.Topology, lost)
			l.reportViolations(ctx, written, startTs)
		}
		return err
	})
	if ctx.Err() == nil && policy.If(err) {
		return fmt.Errorf("the merge of its changes keeps failing: %w", err)
	}
	return err
}

// build returns the edges of a merge: the writes that have not arrived in another way, and the new state of this site. It returns none if
// the window was merged already, by this or another leader.
func (l *link) build(
	ctx context.Context, ts graph.Timestamp, snapshot task.Runner, edges []graph.Edge, w *pb.Window, after graph.Timestamp,
) ([]graph.Edge, error) {
	states, err := readStates(ctx, ts, snapshot, l.id)
	if err != nil || states[l.id] == nil {
		return nil, err
	}
	own := states[l.id]
	if own.Has[graph.SiteID(l.peer.Id)] != after {
		return nil, nil
	}
	out := slices.DeleteFunc(slices.Clone(edges), func(e graph.Edge) bool { return own.Has.covers(e.Stamp) })
	has := vectorOf(w.Has)
	has[graph.SiteID(l.peer.Id)] = graph.Timestamp(w.Upto)
	return l.withState(out, own, has, ts)
}

// withState adds the edges that store the new state of this site.
func (l *link) withState(edges []graph.Edge, own *State, has Vector, ts graph.Timestamp) ([]graph.Edge, error) {
	next := own.clone()
	next.Has.merge(has)
	next.Has[l.id] = ts
	next.Errors = l.linkErrors()
	e, err := next.edge(l.id)
	return append(edges, e), err
}

// setError records the error of the last attempt, or nil for success. It reports whether the error has changed.
func (l *link) setError(err error) bool {
	text := ""
	if err != nil {
		text = err.Error()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	changed := l.err != text
	l.err, l.cause, l.works = text, causeOf(err), err == nil
	return changed
}

func (l *link) lastError() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.err
}

func (l *link) note(upto graph.Timestamp, merged, lost int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.arrived, l.merged, l.lost = upto, l.merged+int64(merged), l.lost+int64(lost)
}

// linkErrors returns the errors of the links that do not work.
func (x *Exchange) linkErrors() map[graph.SiteID]string {
	x.mu.Lock()
	links := slices.Clone(x.links)
	x.mu.Unlock()
	out := map[graph.SiteID]string{}
	for _, l := range links {
		if err := l.lastError(); err != "" {
			out[graph.SiteID(l.peer.Id)] = err
		}
	}
	return maps.Clone(out)
}
