package site

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// Vector contains, for each site, the timestamp up to which its commits have arrived.
type Vector map[graph.SiteID]graph.Timestamp

// State is what a site publishes about itself. The graph node with the first uid of the site stores it in the predicate
// schema.SiteState, which is replicated like other data.
type State struct {
	Cluster  string `json:"cluster"`  // id of the cluster
	Topology uint64 `json:"topology"` // version of the topology that the site has
	Has      Vector `json:"has"`
	// Starts has the last starts of the site's links.
	Starts []start `json:"starts,omitempty"`
	// Errors contains the last error of each link that does not work.
	Errors map[graph.SiteID]string `json:"errors,omitempty"`
	// Dropped is the last Topology.DroppingSince for which the site has dropped the predicates.
	Dropped uint64 `json:"dropped,omitempty"`
	// Refusals contains, for each neighbor that responds but whose changes the site cannot take, the reason.
	Refusals map[graph.SiteID]string `json:"refusals,omitempty"`
	// Compared contains the result of the comparisons with each neighbor.
	Compared map[graph.SiteID]comparison `json:"compared,omitempty"`
	// Homes is homesOf the site's topology, once no former home can write under an earlier one; see leaseKeeper.
	Homes uint64 `json:"homes,omitempty"`
	// Format is a log format that all nodes of the site support. Older programs publish none. Package alter reads it.
	Format uint32 `json:"format,omitempty"`
}

// start contains the timestamps of two successive states of a site: the last one before a start of its links, and the first one after it.
// Another site never knows a state between them, unless this one was started with an older copy of its data.
type start struct {
	Last  graph.Timestamp `json:"last"`
	First graph.Timestamp `json:"first"`
}

// maxStarts is the maximum number of starts in a state.
const maxStarts = 20

// readStates returns the states of the given sites in a snapshot. A site that has not joined has none.
func readStates(ctx context.Context, ts graph.Timestamp, r task.Runner, sites ...graph.SiteID) (map[graph.SiteID]*State, error) {
	texts, err := readTexts(ctx, ts, r, schema.SiteState, sites)
	if err != nil {
		return nil, err
	}
	out := map[graph.SiteID]*State{}
	for id, text := range texts {
		out[id] = &State{}
		if err := json.Unmarshal([]byte(text), out[id]); err != nil {
			return nil, fmt.Errorf("state of site %d: %w", id, err)
		}
	}
	return out, nil
}

// readTexts returns the values of a predicate for the given sites. Sites without a value are omitted.
func readTexts(
	ctx context.Context, ts graph.Timestamp, r task.Runner, predicate string, sites []graph.SiteID,
) (map[graph.SiteID]string, error) {
	out := map[graph.SiteID]string{}
	t := task.Task{Kind: task.Values, Predicate: graph.Pred(predicate)}
	for _, id := range sites {
		t.Frontier = append(t.Frontier, id.FirstUID())
	}
	res, err := r.Run(ctx, ts, []task.Task{t})
	if err != nil || len(res[0].Offsets) == 0 {
		return out, err
	}
	for i, id := range sites {
		for _, v := range res[0].Values[res[0].Offsets[i]:res[0].Offsets[i+1]] {
			out[id] = v.Text()
		}
	}
	return out, nil
}

// edge returns the edge that stores the state of a site.
func (s *State) edge(id graph.SiteID) (graph.Edge, error) {
	text, err := json.Marshal(s)
	return graph.Edge{Subject: id.FirstUID(), Predicate: graph.Pred(schema.SiteState), Value: types.OfString(string(text))}, err
}

// merge raises the timestamps of v to those of other.
func (v Vector) merge(other Vector) {
	for id, ts := range other {
		v[id] = max(v[id], ts)
	}
}

// covers reports whether a write with the given stamp has arrived. It returns false for copied data, whose stamp names no site.
func (v Vector) covers(s graph.Stamp) bool { return s.Ts <= v[s.Site] }

func (v Vector) message() map[uint32]uint64 {
	out := map[uint32]uint64{}
	for id, ts := range v {
		out[uint32(id)] = uint64(ts)
	}
	return out
}

func vectorOf(m map[uint32]uint64) Vector {
	v := Vector{}
	for id, ts := range m {
		v[graph.SiteID(id)] = graph.Timestamp(ts)
	}
	return v
}

func (s *State) clone() *State {
	c := *s
	c.Has, c.Errors = maps.Clone(s.Has), maps.Clone(s.Errors)
	return &c
}

// isShared reports whether sites exchange the data of a predicate. Users, user groups, permissions and the namespaces of tenants belong
// to one site. The data of a predicate with a CRDT follows from that of its merge predicate.
func isShared(t *pb.Topology, now schema.Snapshot, p graph.Predicate) bool {
	name, isMerge := schema.MergedPredicate(p.Name)
	switch {
	case p.Namespace != 0: // each cluster numbers its namespaces itself, so the same number may stand for another tenant
		return false
	case isMerge:
	case schema.IsCompanion(p.Name):
		name, _ = schema.Accompanied(p.Name)
	case schema.IsReserved(p.Name):
		return p.Name == schema.TypePredicate || p.Name == schema.SiteState || p.Name == schema.SiteConflicts ||
			p.Name == schema.SiteUnreachable
	default:
		if def, ok := now.Predicate(p); ok && def.CRDT != schema.LastWriterWins {
			return false
		}
	}
	return !storedname.Covers(t.GetStay(), name) && !slices.Contains(t.GetDropping(), name)
}
