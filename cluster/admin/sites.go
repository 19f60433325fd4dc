package admin

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// Sites is the response of GET and PUT /v1/topology.
type Sites struct {
	Site   string `json:"site,omitempty"`   // name of this cluster as a site
	Joined bool   `json:"joined,omitempty"` // false while this site copies the data of another one
	// Differences describes what a request changes, or would change.
	Differences []string          `json:"differences,omitempty"`
	Topology    topology.Document `json:"topology"`
	Progress    []SiteProgress    `json:"progress,omitempty"` // progress of the exchange with each other site
}

// SiteProgress is the progress of the exchange with another site. Even without writes, the times advance every few seconds.
type SiteProgress struct {
	Site     string    `json:"site"`
	Received time.Time `json:"received,omitzero"` // this site has the commits of the other one up to this time
	Sent     time.Time `json:"sent,omitzero"`     // the other site has the commits of this one up to this time
	Needed   time.Time `json:"needed,omitzero"`   // this site keeps its history from this time on, because the other one may need it
	// Waiting is the number of values and edges that the other site lacks. If MoreWaiting is true, it is only a part of them.
	Waiting     uint64 `json:"waiting"`
	MoreWaiting bool   `json:"more_waiting,omitempty"`
	Merged      uint64 `json:"merged"`          // values and edges that were merged
	Lost        uint64 `json:"lost"`            // writes of the other site that lost against a later write of this site
	Error       string `json:"error,omitempty"` // error of the last attempt
	// LacksTopology is true until the other site is known to have the topology of this one.
	LacksTopology bool `json:"lacks_topology,omitempty"`
	// Equal is the beginning of the last comparison that found all shared data equal.
	Equal time.Time `json:"equal,omitzero"`
	// Differing lists predicates whose data differs. If the site is no neighbor, it differs from one of its own neighbors.
	// Both lists are nil if they are empty. They are pointers, so that programs can still compare a SiteProgress with ==.
	Differing *[]string `json:"differing,omitempty"`
	// Uncompared lists predicates that cannot be compared, because their definitions differ.
	Uncompared *[]string `json:"uncompared,omitempty"`
}

func sitesOf(s *pb.ZeroState) Sites {
	if s.Site == nil {
		return Sites{Topology: topology.Document{Sites: []topology.Site{}}}
	}
	out := Sites{
		Site: topology.Find(s.Site.Topology, graph.SiteID(s.Site.Id)).GetName(), Joined: s.Site.JoinedTs != 0,
		Topology: *topology.NewDocument(s.Site.Topology),
	}
	for _, other := range s.Site.Topology.Sites {
		for _, f := range s.Followers {
			if f.Namespace == 0 && f.Name == topology.Follower(other) {
				out.Progress = append(out.Progress, SiteProgress{
					Site: other.Name, Received: timeOf(f.Site.GetReceived()), Sent: timeOf(f.Site.GetSent()), Needed: timeOf(f.Position),
					Waiting: f.Site.GetWaiting(), MoreWaiting: f.Site.GetMoreWaiting(), Merged: f.Site.GetMerged(), Lost: f.Site.GetLost(), Error: f.Error,
					LacksTopology: f.Site.GetTopology() < s.Site.Topology.Version,
					Equal:         timeOf(f.Site.GetEqual()), Differing: listOf(f.Site.GetDiffering()), Uncompared: listOf(f.Site.GetUncompared()),
				})
			}
		}
	}
	return out
}

func listOf(names []string) *[]string {
	if len(names) == 0 {
		return nil
	}
	return &names
}

func timeOf(ts uint64) time.Time {
	if ts == 0 {
		return time.Time{}
	}
	return graph.Timestamp(ts).Time()
}

// setTopology replaces the topology of all sites. With the parameter preview, it only returns the differences. The parameter site
// is the name of this cluster. It is only necessary if no site has the address of one of the cluster's Alphas.
func (v *V1) setTopology(r *http.Request) (any, error) {
	var in topology.Document
	if err := readBody(r, &in); err != nil {
		return nil, err
	}
	next, err := in.Convert()
	if err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	own := &pb.OwnSite{Topology: next, JoinedTs: st.Decided}
	if st.Site != nil {
		if err := topology.Prepare(st.Site.Topology, next); err != nil {
			return nil, fault.Wrap(fault.Invalid, err)
		}
		own.Id, own.JoinedTs, own.Isolated = st.Site.Id, st.Site.JoinedTs, st.Site.Isolated
	} else if own.Id, err = ownSite(st, next, r.URL.Query().Get("site")); err != nil {
		return nil, err
	}
	for _, p := range next.Dropping {
		if err := cmp.Or(checkDroppable(st, p), v.checkUnusedByRules(r.Context(), st, p)); err != nil {
			return nil, err
		}
	}
	differences := topology.Differences(st.Site.GetTopology(), next)
	if !r.URL.Query().Has("preview") && len(differences) > 0 {
		next.Version = topology.NextVersion(st.Site.GetTopology())
		if next.DroppingSince = st.Site.GetTopology().GetDroppingSince(); !slices.Equal(next.Dropping, st.Site.GetTopology().GetDropping()) {
			next.DroppingSince = next.Version
		}
		if err := v.zeros.ChangeSite(r.Context(), own); err != nil {
			return nil, err
		}
	}
	out := sitesOf(&pb.ZeroState{Site: own})
	out.Differences = differences
	return out, nil
}

// checkUnusedByRules returns an error if the sites would begin to drop a predicate that a rule for graph nodes of this site uses.
func (v *V1) checkUnusedByRules(ctx context.Context, st *pb.ZeroState, name string) error {
	reviewer, ok := v.zeros.(ruleReviewer)
	if !ok || slices.Contains(st.Site.GetTopology().GetDropping(), name) {
		return nil
	}
	return reviewer.checkRuleUpdate(ctx, st, schema.Update{DropPredicates: []graph.Predicate{graph.Pred(name)}})
}

// checkDroppable returns an error if the sites cannot begin to drop a predicate.
func checkDroppable(st *pb.ZeroState, name string) error {
	if slices.Contains(st.Site.GetTopology().GetDropping(), name) {
		return nil
	}
	if !slices.ContainsFunc(st.Tablets, func(t *pb.Tablet) bool { return t.Predicate == name }) {
		return fault.New(fault.NotFound, "there is no predicate %q to drop", name)
	}
	for _, ch := range st.Types {
		t, err := schema.DecodeType(ch.Definition)
		if err != nil {
			return fmt.Errorf("type %s: %w", ch.Name, err)
		}
		for _, r := range t.UniqueRules() {
			if ch.Namespace == 0 && slices.Contains(r.Fields, name) {
				return fault.New(fault.Invalid, "predicate %s cannot be dropped, because %s needs it: change or drop the type at each site first",
					name, r)
			}
		}
	}
	return nil
}

// ownSite returns the id of this cluster in a topology. It finds the site by its name or, if name is empty, by the address of one
// of the cluster's Alphas.
func ownSite(st *pb.ZeroState, t *pb.Topology, name string) (uint32, error) {
	var own []string
	for _, m := range st.Members {
		if m.Group != 0 && m.Address != "" {
			own = append(own, m.Address)
		}
	}
	for _, s := range t.Sites {
		if s.Name == name || name == "" && slices.ContainsFunc(s.Addresses, func(a string) bool { return slices.Contains(own, a) }) {
			return s.Id, nil
		}
	}
	if name != "" {
		return 0, fault.New(fault.Invalid, "the topology has no site %q", name)
	}
	return 0, fault.New(fault.Invalid, "no site has the address of an Alpha of this cluster (%s): correct the file, "+
		"or name this site with --site", strings.Join(own, ", "))
}
