package site

import (
	"context"
	"fmt"
	"time"

	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/protos/resolver"
	"dragg/query/task"
	"dragg/schema"
)

const (
	resolveTimeout = 5 * time.Second
	// maxUnresolved is the number of conflicts that wait for a resolver. In further conflicts, the later write stays.
	maxUnresolved = 1000
)

// requestResolution passes the lost writes of predicates with a resolver to resolveConflicts.
func (x *Exchange) requestResolution(t *pb.Topology, lost []posting.LostWrite) {
	for i := range lost {
		if t.Resolvers[lost[i].Edge.Predicate.Name] == "" || lost[i].DuplicateOf != 0 || lost[i].Unindexed != "" {
			continue
		}
		select {
		case x.unresolved <- lost[i]:
		default:
			x.cfg.Logger.Warn("too many conflicts wait for a resolver, so the later write stays", "predicate", lost[i].Edge.Predicate.Name)
		}
	}
}

// resolveConflicts lets the resolvers decide conflicts until ctx ends. A decision is an ordinary write of this site.
func (x *Exchange) resolveConflicts(ctx context.Context, own *pb.OwnSite) {
	for {
		select {
		case l := <-x.unresolved:
			if err := x.resolve(ctx, own, &l); err != nil && ctx.Err() == nil {
				x.cfg.Logger.Warn("a conflict was not resolved, so the later write stays", "predicate", l.Edge.Predicate.Name,
					"uid", l.Edge.Subject, "err", err)
			}
		case <-ctx.Done():
			return
		}
	}
}

// resolve lets the resolver of a predicate decide one conflict. If a concurrent transaction writes the same value, the resolver decides
// again.
func (x *Exchange) resolve(ctx context.Context, own *pb.OwnSite, l *posting.LostWrite) error {
	ctx, cancel := context.WithTimeout(ctx, resolveTimeout)
	defer cancel()
	p, ok := x.cfg.Shard.State().Schema().Predicate(l.Edge.Predicate)
	if !ok || p.CRDT != schema.LastWriterWins || p.List {
		return fmt.Errorf("resolvers decide only single values and edges")
	}
	conn, err := x.cfg.Pool.Conn(own.Topology.Resolvers[p.Name.Name])
	if err != nil {
		return err
	}
	decide := func(ctx context.Context, ts graph.Timestamp, r task.Runner) ([]graph.Edge, error) {
		won, err := readValue(ctx, ts, r, p, &l.Edge)
		if err != nil {
			return nil, err
		}
		won.Site, won.TimeUs = uint32(l.Won.Site), int64(l.Won.Ts)
		c := &resolver.Conflict{
			Namespace: uint64(p.Name.Namespace), Predicate: p.Name.Name, Uid: l.Edge.Subject.String(), Lang: l.Edge.Lang, Won: won,
			Lost: &resolver.Write{
				Value: valueText(&l.Edge), Deleted: l.Edge.Op != graph.Set, Site: uint32(l.Edge.Stamp.Site), TimeUs: int64(l.Edge.Stamp.Ts),
			},
		}
		decided, err := resolver.NewConflictResolverClient(conn).Resolve(ctx, c)
		if err != nil || !decided.Change || decided.Value == won.Value && !won.Deleted {
			return nil, err
		}
		v, err := types.Convert(types.OfString(decided.Value), p.Type)
		if err != nil {
			return nil, fmt.Errorf("value %q of the resolver: %w", decided.Value, err)
		}
		e := graph.Edge{Subject: l.Edge.Subject, Predicate: p.Name, Lang: l.Edge.Lang, Value: v}
		if p.IsUID() {
			e.Object, e.Value = graph.UID(v.UID()), types.Value{}
		}
		return []graph.Edge{e}, nil
	}
	policy := retry.Policy{Delay: mergeDelay, MaxDelay: maxMergeDelay, If: retry.Classes(fault.Aborted)}
	return policy.Do(ctx, func(a *retry.Attempt) error {
		_, err := x.cfg.Txns.Merge(ctx, txn.MergeOptions{Claim: a.Failures > 0}, decide)
		return err
	})
}

// readValue returns the value or edge that e has tried to replace.
func readValue(ctx context.Context, ts graph.Timestamp, r task.Runner, p *schema.Predicate, e *graph.Edge) (*resolver.Write, error) {
	t := task.Task{Kind: task.Values, Predicate: p.Name, Frontier: []graph.UID{e.Subject}}
	if e.Lang != "" {
		t.Langs = []string{e.Lang}
	}
	if p.IsUID() {
		t.Kind = task.Edges
	}
	res, err := r.Run(ctx, ts, []task.Task{t})
	switch {
	case err != nil:
		return nil, err
	case len(res[0].Targets) > 0:
		return &resolver.Write{Value: res[0].Targets[0].String()}, nil
	case len(res[0].Values) > 0:
		return &resolver.Write{Value: res[0].Values[0].Text()}, nil
	}
	return &resolver.Write{Deleted: true}, nil
}

// valueText returns the value or edge that e sets as text, or "" if e deletes something.
func valueText(e *graph.Edge) string {
	switch {
	case e.Op != graph.Set:
		return ""
	case e.Object != 0:
		return e.Object.String()
	}
	return e.Value.Text()
}
