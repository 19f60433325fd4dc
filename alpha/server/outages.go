package server

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/internal/rpc"
	"dragg/protos/pb"
)

// outage is a group of which no majority responds to this node. Group 0 is the Zeros.
type outage struct {
	Group        uint32   `json:"group"`
	Voters       int      `json:"voters"`
	Unresponsive []uint64 `json:"unresponsive"` // ids of voters
}

const (
	// outageTimeout is the time after which a node counts as unresponsive.
	outageTimeout = 2 * time.Second
	// outageLifetime is the time for which requests share a result, so that their number does not increase the calls to other nodes.
	outageLifetime = time.Second
)

// outageFinder serves /outages. It calls the nodes itself and needs no login, because neither the state of the Zeros nor the users may be
// readable during an outage. The response contains only numbers.
type outageFinder struct {
	cfg *Config

	mu      sync.Mutex // guards found and foundAt; held during a search
	found   []outage   // immutable
	foundAt time.Time
}

// ServeHTTP implements http.Handler.
func (f *outageFinder) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	f.mu.Lock()
	if time.Since(f.foundAt) > outageLifetime {
		f.found = f.find(f.cfg.Context)
		f.foundAt = time.Now()
	}
	found := f.found
	f.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(map[string][]outage{"outages": found}) // fails only if the client has disconnected
}

// find returns the outages in the order of their groups.
func (f *outageFinder) find(ctx context.Context) []outage {
	st := &pb.ZeroState{Members: f.cfg.Shard.State().Members()}
	responds := make([]bool, len(st.Members))
	var probes sync.WaitGroup
	for i, m := range st.Members {
		probes.Go(func() { responds[i] = m.Learner || f.responds(ctx, m) })
	}
	probes.Wait()
	for i, m := range st.Members {
		if !responds[i] {
			st.Unresponsive = append(st.Unresponsive, m)
		}
	}
	found := outagesOf(st)
	if len(found) == 0 {
		return found
	}
	// Only the leading Zero knows which members have no vote yet, and which ones were removed while this node's group was down.
	ctx, cancel := context.WithTimeout(ctx, outageTimeout)
	defer cancel()
	if current, err := f.cfg.Zero.State(ctx); err == nil {
		st.Members, st.Joining = current.Members, current.Joining
	}
	return outagesOf(st)
}

// responds reports whether a node responds, even if it cannot serve requests.
func (f *outageFinder) responds(ctx context.Context, m *pb.Member) bool {
	_, isZeroRemote := f.cfg.Zero.(*cluster.Client)
	if f.cfg.Pool == nil || m.Group == 0 && !isZeroRemote || m.Group == uint32(f.cfg.ID.Group) && m.Id == f.cfg.ID.Node {
		return true // it is in this process
	}
	conn, err := f.cfg.Pool.Conn(m.Address)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, outageTimeout)
	defer cancel()
	_, err = rpc.CheckHealth(ctx, conn)
	return err == nil || status.Code(err) == codes.Unimplemented
}

// outagesOf returns the groups in which at least half of the voters are unresponsive.
func outagesOf(st *pb.ZeroState) []outage {
	groups := map[uint32]outage{}
	for _, m := range st.Members {
		if m.Learner || admin.IsJoining(st, m) {
			continue
		}
		g := groups[m.Group]
		g.Group, g.Voters = m.Group, g.Voters+1
		if admin.IsUnresponsive(st, m) {
			g.Unresponsive = append(g.Unresponsive, m.Id)
		}
		groups[m.Group] = g
	}
	found := []outage{} // JSON clients expect a list
	for _, id := range slices.Sorted(maps.Keys(groups)) {
		if g := groups[id]; 2*len(g.Unresponsive) >= g.Voters {
			slices.Sort(g.Unresponsive)
			found = append(found, g)
		}
	}
	return found
}
