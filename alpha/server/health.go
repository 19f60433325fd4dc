package server

import (
	"context"
	"encoding/json"
	"math"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/schema/tok"
)

// health is the state of one node in the response of /health. Existing tools expect these names.
type health struct {
	Instance string   `json:"instance"`
	Address  string   `json:"address"`
	Status   string   `json:"status"`
	Group    string   `json:"group"`
	Version  string   `json:"version,omitempty"`
	Uptime   int64    `json:"uptime,omitempty"`
	LastEcho int64    `json:"lastEcho,omitempty"`
	Ongoing  []string `json:"ongoing,omitempty"`  // this and the following fields are set only for this node
	Indexing []string `json:"indexing,omitempty"` // predicates with an index, reverse edges or counts under construction
	MaxTs    uint64   `json:"max_assigned,omitempty"`
	Features []string `json:"ee_features,omitempty"` // lets tools decide which features to offer

	Builds []buildHealth `json:"builds,omitempty"` // progress of the predicates in Indexing that this group stores
}

// buildHealth is the progress of an index build on this node.
type buildHealth struct {
	Predicate string   `json:"predicate"`
	Indexes   []string `json:"indexes"`
	Done      float64  `json:"done"` // estimate from 0 to 1
}

// The status of a node in /health.
const (
	healthy   = "healthy"
	notReady  = "not ready"
	unhealthy = "unhealthy"
)

// addBuilds adds the predicates whose indexes are being built, so that tools can wait for them, and the progress of the builds on
// this node. It omits the names of predicates in namespaces that isVisible excludes.
func (h *health) addBuilds(building []graph.Predicate, own []shard.IndexBuild, isVisible func(graph.Namespace) bool) {
	for _, p := range building {
		h.Ongoing = []string{"opIndexing"}
		if isVisible(p.Namespace) {
			h.Indexing = append(h.Indexing, p.String())
		}
	}
	for _, b := range own {
		if isVisible(b.Predicate.Namespace) {
			h.Builds = append(h.Builds, buildHealth{b.Predicate.String(), tok.NamesOfBuilds(b.Indexes), math.Round(b.Done*1000) / 1000})
		}
	}
}

// healthReporter reports the state of this node and of the others.
type healthReporter struct {
	*permissions
	cfg     *Config
	started time.Time
	outages *outageFinder
}

// nodes returns the state of all nodes for a guardian.
func (s *healthReporter) nodes(ctx context.Context, guardian *access.User) any {
	return append([]health{s.ownHealth(visibleTo(guardian))}, s.healthOfOthers(ctx)...)
}

// visibleNamespaces returns a function that reports whether the sender of a request may see the names of predicates in a namespace.
// With access control, guardians see those of their own namespace, and superadmins all. The function identifies the sender on its first
// call, because this needs Zero.
func (s *healthReporter) visibleNamespaces(r *http.Request) func(graph.Namespace) bool {
	isVisible := sync.OnceValue(func() func(graph.Namespace) bool { return s.visibleToSender(r) })
	return func(ns graph.Namespace) bool { return isVisible()(ns) }
}

func (s *healthReporter) visibleToSender(r *http.Request) func(graph.Namespace) bool {
	none := func(graph.Namespace) bool { return false }
	identity := identityOf(r)
	switch {
	case !s.shard.State().Access().GetEnabled() || s.authorizer.IsSuperadmin(r):
		return visibleTo(nil)
	case identity.Token() == "" || r.URL.Query().Has("live"): // a load balancer, whose requests are not refused logins
		return none
	}
	ctx, cancel := context.WithTimeout(r.Context(), healthTimeout)
	defer cancel()
	user, err := s.require(ctx, identity, guardians)
	if err != nil {
		return none
	}
	return visibleTo(user)
}

// visibleTo returns a function that reports whether a guardian may see the names of predicates in a namespace.
func visibleTo(guardian *access.User) func(graph.Namespace) bool {
	isSuperadmin := guardian.RequireSuperadmin() == nil
	return func(ns graph.Namespace) bool { return isSuperadmin || ns == guardian.Namespace }
}

// serve serves /health. It reports whether this node serves requests. With ?all, it reports the state of every node of the
// cluster; with ?live, only that the process runs.
func (s *healthReporter) serve(w http.ResponseWriter, r *http.Request) {
	params, nodes := r.URL.Query(), []health{s.ownHealth(s.visibleNamespaces(r))}
	status := http.StatusOK
	if !s.cfg.Peers.Ready() && !params.Has("live") && !params.Has("all") {
		status = http.StatusServiceUnavailable
	}
	if params.Has("all") {
		if s.shard.State().Access().GetEnabled() {
			if err := s.permit(r, guardians); err != nil {
				sendError(w, codeError, err, false)
				return
			}
		}
		nodes = append(nodes, s.healthOfOthers(r.Context())...)
	}
	b, err := json.Marshal(nodes)
	if err != nil {
		sendError(w, codeError, err, false)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	if _, err := w.Write(b); err != nil {
		return // the client has disconnected
	}
}

// ownHealth returns the state of this node. It omits the names of predicates in namespaces that isVisible excludes.
func (s *healthReporter) ownHealth(isVisible func(graph.Namespace) bool) health {
	now := time.Now()
	h := health{
		Instance: "alpha", Address: s.cfg.Address, Status: healthy, Group: strconv.Itoa(int(s.cfg.ID.Group)), Version: s.cfg.Version,
		Uptime: int64(time.Since(s.started).Seconds()), LastEcho: now.Unix(), MaxTs: uint64(s.shard.State().Watermark()),
	}
	if !s.cfg.Peers.Ready() {
		h.Status = notReady
	}
	if s.shard.State().Access().GetEnabled() {
		h.Features = []string{"acl", "multi_tenancy"}
	}
	h.Features = append(h.Features, "backup_restore", "cdc")
	h.addBuilds(s.shard.State().Schema().Building(), s.shard.IndexBuilds(), isVisible)
	return h
}

// healthTimeout limits the wait for other nodes.
const healthTimeout = time.Second

// healthOfOthers returns the state of every other node. It calls them concurrently.
func (s *healthReporter) healthOfOthers(ctx context.Context) []health {
	ctx, cancel := context.WithTimeout(ctx, healthTimeout)
	defer cancel()
	members := slices.DeleteFunc(slices.Clone(s.shard.State().Members()), func(m *pb.Member) bool {
		return m.Group == s.cfg.ID.Group && m.Id == s.cfg.ID.Node
	})
	slices.SortFunc(members, func(a, b *pb.Member) int {
		if a.Group != b.Group {
			return int(a.Group) - int(b.Group)
		}
		return int(a.Id) - int(b.Id)
	})
	out := make([]health, len(members))
	var asking sync.WaitGroup
	for i, m := range members {
		asking.Go(func() { out[i] = s.healthOf(ctx, m) })
	}
	asking.Wait()
	return out
}

// healthOf returns the state of another node.
func (s *healthReporter) healthOf(ctx context.Context, m *pb.Member) health {
	h := health{Instance: "alpha", Address: m.Address, Status: unhealthy, Group: strconv.Itoa(int(m.Group))}
	if m.Group == 0 {
		h.Instance = "zero"
	}
	other, err := s.checkHealth(ctx, m)
	if err != nil {
		return h
	}
	h.Version, h.Uptime = other.Version, other.Uptime
	if other.Ready {
		h.Status, h.LastEcho = healthy, time.Now().Unix()
	}
	return h
}

// checkHealth requests the state of another node. If this node has no connections to others, the only other node is the Zero in the same
// process.
func (s *healthReporter) checkHealth(ctx context.Context, m *pb.Member) (rpc.Health, error) {
	if s.cfg.Pool == nil {
		_, err := s.cfg.Zero.State(ctx)
		return rpc.Health{Ready: err == nil, Version: s.cfg.Version, Uptime: int64(time.Since(s.started).Seconds())}, err
	}
	conn, err := s.cfg.Pool.Conn(m.Address)
	if err != nil {
		return rpc.Health{}, err
	}
	return rpc.CheckHealth(ctx, conn)
}
