package admin

import (
	"context"
	"math"
	"net/http"
	"slices"
	"strconv"
	"time"

	"dragg/cluster/vitals"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Measurements is the response of GET /v1/measurements.
type Measurements struct {
	Time   time.Time          `json:"time"`
	Nodes  []NodeMeasurements `json:"nodes"`
	Points []MeasuredPoint    `json:"points"`
}

// NodeMeasurements is the last report of a node.
type NodeMeasurements struct {
	ID               uint64    `json:"id"`
	Kind             string    `json:"kind"` // zero or alpha
	Version          string    `json:"version"`
	StartedAt        time.Time `json:"started_at"`
	ReportedAt       time.Time `json:"reported_at"`
	MemoryBytes      int64     `json:"memory_bytes"`
	MemoryLimitBytes int64     `json:"memory_limit_bytes"` // 0 for a Zero
	ProcessorsUsed   float64   `json:"processors_used"`
	Processors       uint32    `json:"processors"`
	DiskFreeBytes    int64     `json:"disk_free_bytes"`
	DiskBytes        int64     `json:"disk_bytes"` // 0 if it is unknown
	LagMs            int64     `json:"lag_ms"`     // time for which an Alpha has failed to confirm that it has every commit
	UnappliedEntries uint64    `json:"unapplied_entries"`
}

// MeasuredPoint describes the ten seconds before its time. Requests are sums over the nodes, per second. Resources are maxima.
type MeasuredPoint struct {
	Time           time.Time `json:"time"`
	Queries        float64   `json:"queries"`
	Changes        float64   `json:"changes"`
	Failures       float64   `json:"failures"`
	P99Ms          float64   `json:"p99_ms"` // 0 without queries
	ProcessorsUsed float64   `json:"processors_used"`
	MemoryBytes    int64     `json:"memory_bytes"`
	LagMs          int64     `json:"lag_ms"`
}

// historian is an Operator that has the measurements of the nodes.
type historian interface {
	History(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error)
}

func errNoMeasurements() error {
	return fault.New(fault.Disabled, "this cluster keeps no measurements")
}

// History returns the measurements of the nodes. It needs no leading Zero.
func (z LeadingZero) History(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error) {
	if z.Monitor != nil {
		return z.Monitor.History(ctx, r)
	}
	if m, ok := z.Zero().(vitals.Monitor); ok {
		return m.History(ctx, r)
	}
	return nil, errNoMeasurements()
}

func (v *V1) history(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error) {
	zeros, ok := v.zeros.(historian)
	if !ok {
		return nil, errNoMeasurements()
	}
	return zeros.History(ctx, r)
}

// nodes returns the nodes with the versions of their last reports.
func (v *V1) nodes(r *http.Request) (any, error) {
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	out := nodesOf(st)
	if h, err := v.history(r.Context(), &pb.HistoryRequest{Id: math.MaxUint64}); err == nil { // no node has this id, so there are no points
		out.SetVersions(measurementsOf(h))
	}
	return out, nil
}

// SetVersions sets the version of each node that has a report in m.
func (all Nodes) SetVersions(m Measurements) {
	for _, nodes := range [][]Node{all.Nodes, all.Removed} {
		for i, n := range nodes {
			if j := slices.IndexFunc(m.Nodes, func(r NodeMeasurements) bool { return r.ID == n.ID && r.Kind == n.Kind }); j >= 0 {
				nodes[i].Version = m.Nodes[j].Version
			}
		}
	}
}

// measurements returns the last report of each node, and the last hour of the cluster or of the node that the parameters select.
func (v *V1) measurements(r *http.Request) (any, error) {
	kind, node := r.URL.Query().Get("kind"), r.URL.Query().Get("node")
	if kind != "" && kind != "alpha" && kind != "zero" {
		return nil, fault.New(fault.Invalid, "kind: must be alpha or zero, not %q", kind)
	}
	id, err := strconv.ParseUint(node, 10, 64)
	if node != "" && (err != nil || id == 0) {
		return nil, fault.New(fault.Invalid, "node: %q is not the id of a node; GET /v1/nodes lists the nodes", node)
	}
	h, err := v.history(r.Context(), &pb.HistoryRequest{Id: id, IsZero: kind == "zero"})
	if err != nil {
		return nil, err
	}
	return measurementsOf(h), nil
}

func measurementsOf(h *pb.HistoryReply) Measurements {
	out := Measurements{Time: time.Now().UTC(), Nodes: []NodeMeasurements{}, Points: []MeasuredPoint{}}
	for _, s := range h.Nodes {
		n := NodeMeasurements{
			ID: s.Id, Kind: "alpha", Version: s.Version,
			StartedAt: time.UnixMilli(s.ReceivedMs - s.UptimeMs).UTC(), ReportedAt: time.UnixMilli(s.ReceivedMs).UTC(),
			MemoryBytes: s.MemoryBytes, MemoryLimitBytes: s.MemoryLimitBytes,
			ProcessorsUsed: float64(s.ProcessorMs) / float64(max(s.IntervalMs, 1)), Processors: s.Processors,
			DiskFreeBytes: s.DiskFreeBytes, DiskBytes: s.DiskBytes, LagMs: s.LagMs, UnappliedEntries: s.Unapplied,
		}
		if s.Group == 0 {
			n.Kind = "zero"
		}
		out.Nodes = append(out.Nodes, n)
	}
	for _, p := range h.Points {
		out.Points = append(out.Points, MeasuredPoint{
			Time: time.UnixMilli(p.TimeMs).UTC(), Queries: p.Queries, Changes: p.Changes, Failures: p.Failures, P99Ms: p.P99Ms,
			ProcessorsUsed: p.Processors, MemoryBytes: p.MemoryBytes, LagMs: p.LagMs,
		})
	}
	return out
}
