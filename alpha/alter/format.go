package alter

import (
	"context"
	"fmt"
	"slices"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// errOldNodes reports that a node would stop at a definition, because it cannot decode it.
var errOldNodes = fault.New(fault.Disabled, "@owns and @unique of a type need a newer version than some nodes run or have reported: "+
	"upgrade and start all nodes, and try again")

// Zero does not know the version of a group that has just started, nor any version just after a failover. checkFormat waits for it.
const (
	reportTimeout  = 10 * time.Second
	reportInterval = 100 * time.Millisecond
)

// checkFormat returns an error if a change adds @owns or has a type with @unique, and not every node knows these directives. It
// also calls checkCypherForms.
func (a *Alterer) checkFormat(ctx context.Context, r *pb.AlterRequest) error {
	if err := a.checkCypherForms(ctx, r); err != nil {
		return err
	}
	current := a.shard.State().Schema()
	addsOwns := func(ch *pb.PredicateChange) bool {
		old, exists := current.Predicate(graph.Predicate{Namespace: graph.Namespace(ch.Namespace), Name: ch.Predicate})
		return !(exists && old.Owns) && fsm.HasOwns(ch.Schema)
	}
	if !slices.ContainsFunc(r.Predicates, addsOwns) && !slices.ContainsFunc(r.Types, fsm.HasUniqueRule) {
		return nil
	}
	return a.awaitFormat(ctx, fsm.IntegrityFormat, errOldNodes)
}

// awaitFormat returns refusal unless every node supports a log format.
func (a *Alterer) awaitFormat(ctx context.Context, format uint32, refusal error) error {
	for waited := time.Duration(0); ; waited += reportInterval {
		st, err := a.zero.State(ctx)
		switch {
		case err != nil:
			return fmt.Errorf("reading the versions of the nodes: %w", err)
		case st.LogFormat >= format:
			return nil
		case st.LogFormat != 0 || waited >= reportTimeout:
			return refusal
		}
		if err := sleep.For(ctx, reportInterval); err != nil {
			return err
		}
	}
}
