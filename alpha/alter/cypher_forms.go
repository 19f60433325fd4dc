package alter

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/raftgroup/fsm"
	"dragg/schema"
)

// cypherForms names what needs fsm.CypherFormat.
const cypherForms = "the stored forms of Cypher (the type any and its values, parallel relationships, named indexes)"

var errNodesLackForms = fault.New(fault.Disabled, "%s need a newer version than some nodes run or have reported: "+
	"upgrade and start all nodes, and try again", cypherForms)

// ForOtherSites returns an Alterer for changes that come from another site. That site has already checked the versions of all sites.
func (a *Alterer) ForOtherSites() *Alterer {
	other := *a
	other.isForOtherSites = true
	return &other
}

// PermitValues must be called before edges are written. If they have values that older programs cannot read, it defines
// schema.FormsMarker, or returns an error if such a program still runs.
func (a *Alterer) PermitValues(ctx context.Context, steps [][]graph.Edge) error {
	for _, edges := range steps {
		for i := range edges {
			e := &edges[i]
			if !schema.NeedsFormsMarker(e) {
				continue
			}
			marker := graph.Predicate{Namespace: e.Predicate.Namespace, Name: schema.FormsMarker}
			if a.shard.State().Schema().Has(marker) {
				continue
			}
			creator := a
			if e.Stamp != (graph.Stamp{}) {
				creator = a.ForOtherSites()
			}
			if err := creator.CreatePredicates(ctx, []*schema.Predicate{schema.FormsMarkerIn(marker.Namespace)}); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkCypherForms returns an error if a change defines the first stored form of Cypher, and a node or site does not know these forms.
// Later ones need no check, so they do not fail while a node is down.
func (a *Alterer) checkCypherForms(ctx context.Context, r *pb.AlterRequest) error {
	if !fsm.DefinesCypherForms(r) || a.shard.State().Schema().HasCypherForms() {
		return nil
	}
	if err := a.awaitFormat(ctx, fsm.CypherFormat, errNodesLackForms); err != nil || a.isForOtherSites {
		return err
	}
	// A site publishes its format a moment after its upgrade, and an idle link passes that on after ten seconds.
	const siteTimeout = 15 * time.Second
	for waited := time.Duration(0); ; waited += reportInterval {
		name, err := a.findOlderSite(ctx)
		switch {
		case err != nil || name == "":
			return err
		case waited >= siteTimeout:
			return fault.New(fault.Disabled, "%s need a newer version than site %s runs or has reported: "+
				"upgrade and start all its nodes, and try again", cypherForms, name)
		}
		if err := sleep.For(ctx, reportInterval); err != nil {
			return err
		}
	}
}

// findOlderSite returns the name of another site that has not published fsm.CypherFormat in its state, or "". A site without a state
// counts too: it may have copied the data already, and would then stop receiving changes.
func (a *Alterer) findOlderSite(ctx context.Context) (string, error) {
	own := a.shard.State().Site()
	if own == nil {
		return "", nil
	}
	others := slices.DeleteFunc(slices.Clone(own.Topology.Sites), func(s *pb.Site) bool { return s.Removed || s.Id == own.Id })
	slices.SortFunc(others, func(a, b *pb.Site) int { return cmp.Compare(a.Id, b.Id) }) // a frontier ascends
	if len(others) == 0 {
		return "", nil
	}
	if !a.shard.State().Schema().Has(graph.Pred(schema.SiteState)) {
		return others[0].Name, nil
	}
	t := task.Task{Kind: task.Values, Predicate: graph.Pred(schema.SiteState)}
	for _, s := range others {
		t.Frontier = append(t.Frontier, graph.SiteID(s.Id).FirstUID())
	}
	ts := a.shard.Watermark()
	reader := a.peers.NewReader(ts, false, new(lookup.Scratch))
	res, err := reader.Run(ctx, ts, []task.Task{t})
	if err != nil {
		return "", fmt.Errorf("reading the versions of the sites: %w", err)
	}
	for i, site := range others {
		var state struct { // a part of site.State
			Format uint32 `json:"format"`
		}
		values := res[0].Values[res[0].Offsets[i]:res[0].Offsets[i+1]]
		if len(values) == 0 || json.Unmarshal([]byte(values[0].Str()), &state) != nil || state.Format < fsm.CypherFormat {
			return site.Name, nil //nolint:nilerr // a site with an unreadable state counts as old
		}
	}
	return "", nil
}
