package admin

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"dragg/cluster/noderule"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// ruleReviewer is an Operator that can check rules for graph nodes against the schema and the data.
type ruleReviewer interface {
	reviewRule(ctx context.Context, st *pb.ZeroState, all schema.Snapshot, r *pb.NodeRule) (note string, err error)
	checkRuleUpdate(ctx context.Context, st *pb.ZeroState, u schema.Update) error
}

// schemaOf returns the definitions in Zero's state.
func schemaOf(st *pb.ZeroState) (schema.Snapshot, error) {
	var all schema.Update
	for _, t := range st.Tablets {
		if len(t.Schema) == 0 {
			continue
		}
		def, err := schema.DecodePredicate(t.Schema)
		if err != nil {
			return schema.Snapshot{}, fmt.Errorf("predicate %s: %w", t.Predicate, err)
		}
		all.Predicates = append(all.Predicates, def)
	}
	for _, ch := range st.Types {
		t, err := schema.DecodeType(ch.Definition)
		if err != nil {
			return schema.Snapshot{}, fmt.Errorf("type %s: %w", ch.Name, err)
		}
		all.Types = append(all.Types, t)
	}
	return schema.Snapshot{}.With(all), nil
}

// reviewRule returns an error if a rule cannot be evaluated, and otherwise a note about names that may be misspelled.
func (z LeadingZero) reviewRule(ctx context.Context, st *pb.ZeroState, all schema.Snapshot, r *pb.NodeRule) (note string, err error) {
	if z.Tasks == nil {
		return "", nil
	}
	found, err := noderule.Verify(context.WithoutCancel(ctx), r, all, z.Tasks) // it does not wait, and a timeout is no problem of the rule
	if err != nil {
		return "", err
	}
	var notes []string
	ns := graph.Namespace(r.Namespace)
	if z.lacksValue(ctx, st, graph.Predicate{Namespace: ns, Name: schema.UserName}, r.Group) {
		notes = append(notes, "there is no group "+r.Group)
	}
	if _, isDefined := all.In(&schema.View{Namespace: ns}).Type(storedname.Resolve(r.Type)); !isDefined &&
		z.lacksValue(ctx, st, graph.Predicate{Namespace: ns, Name: schema.TypePredicate}, storedname.Spellings(r.Type)...) {
		notes = append(notes, "neither the schema nor a graph node has the type "+r.Type)
	}
	for _, name := range found.UnknownPredicates {
		notes = append(notes, "there is no predicate "+name)
	}
	if found.NeedsNumericUser {
		notes = append(notes, "the queries of a user fail unless its name is a number")
	}
	return strings.Join(notes, "; "), nil
}

// checkRuleUpdate returns an error if a change of the schema would break a rule for graph nodes.
func (z LeadingZero) checkRuleUpdate(ctx context.Context, st *pb.ZeroState, u schema.Update) error {
	all, err := schemaOf(st)
	if err != nil || z.Tasks == nil {
		return err
	}
	return noderule.CheckUpdate(ctx, st.Access.GetNodeRules(), all, u, z.Tasks)
}

// searchTimeout limits a search for a name. The result is only a note, so a slow group must not delay the request for long.
const searchTimeout = 2 * time.Second

// lacksValue reports whether certainly no graph node has one of the values of an indexed predicate. It returns false if a group does not
// respond.
func (z LeadingZero) lacksValue(ctx context.Context, st *pb.ZeroState, p graph.Predicate, values ...string) bool {
	pool := cmp.Or(z.AlphaPool, z.Pool)
	if pool == nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	ts, maxCommitTs, err := z.Zero().Timestamps(ctx, 1)
	if err != nil {
		return false
	}
	for _, t := range st.Tablets {
		if t.Namespace != uint64(p.Namespace) || schema.PredicateOf(t.Predicate) != p.Name {
			continue
		}
		conn, err := pool.Conn(addressOfGroup(st, t.Group))
		if err != nil {
			return false
		}
		reply, err := pb.NewPeerClient(conn).Run(ctx, &pb.TaskRequest{
			Group: t.Group, ReadTs: uint64(ts), MaxCommitTs: uint64(maxCommitTs),
			Tasks: wire.EncodeTasks([]task.Task{{
				Kind: task.Match, Root: true, Predicate: graph.Predicate{Namespace: p.Namespace, Name: t.Predicate},
				Func: task.Func{Name: task.Eq, Args: values}, Page: graph.Page{First: 1},
			}}),
		})
		if err != nil {
			return false
		}
		if found, err := wire.DecodeResults(reply.Results); err != nil || len(found) != 1 || !found[0].Set.IsEmpty() {
			return false
		}
	}
	return true
}

// addressOfGroup returns the address of a group's leader or, if that is unknown, of any member.
func addressOfGroup(st *pb.ZeroState, group uint32) (address string) {
	for _, m := range st.Members {
		if m.Group == group && (address == "" || m.Id == st.Leaders[group]) {
			address = m.Address
		}
	}
	return address
}
