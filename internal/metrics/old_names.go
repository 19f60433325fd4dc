package metrics

import (
	"slices"
	"strings"

	dto "github.com/prometheus/client_model/go"
	"google.golang.org/protobuf/proto"
)

// oldFamilies contains the earlier names of families by their current name.
var oldFamilies = map[string]string{
	"dragg_raft_snapshot_restores_failed_total": "dragg_raft_snapshots_failed_total",
	"dragg_replica_comparison_mismatches_total": "dragg_replica_comparisons_differing_total",
	"dragg_stream_applied_seq":                  "dragg_stream_position",
	"dragg_tablet_copies_retired":               "dragg_tablets_retired",
	"dragg_tablets_indexing":                    "dragg_tablets_building",
	"dragg_zero_commits_queued":                 "dragg_zero_verdicts_pending",
	"dragg_zero_is_leader":                      "dragg_zero_leading",
	"dragg_zero_moves_started_total":            "dragg_zero_moves_begun_total",
	"dragg_zero_oldest_move_age_seconds":        "dragg_zero_oldest_move_seconds",
	"dragg_zero_timestamp_lease_end":            "dragg_zero_timestamps_leased",
	"dragg_zero_uid_lease_end":                  "dragg_zero_uids_leased",
}

// labelValue is a value of a label in a family.
type labelValue struct{ family, label, value string }

// oldLabelValues contains the earlier values of labels by their current value.
var oldLabelValues = map[labelValue]string{
	{"dragg_zero_moves_ended_total", "outcome", "digest_mismatch"}: "differed",
	{"dragg_zero_moves_ended_total", "outcome", "fence_timed_out"}: "slow",
	{"dragg_zero_moves_ended_total", "outcome", "schema_changed"}:  "changed",
	{"dragg_zero_moves_ended_total", "outcome", "timed_out"}:       "silent",
}

// gatherWithOldNames returns all metrics, and a copy of each renamed family and series under its earlier name. It adds those of
// Dgraph.
func (r *Registry) gatherWithOldNames() ([]*dto.MetricFamily, error) {
	families, err := r.all.Gather()
	var copies []*dto.MetricFamily
	var ofDgraph dgraphMetrics
	for _, f := range families {
		ofDgraph.derive(f)
		f.Metric = append(f.Metric, oldSeries(f)...)
		if name, ok := oldFamilies[f.GetName()]; ok {
			help := "Deprecated: use " + f.GetName() + "."
			copies = append(copies, &dto.MetricFamily{Name: &name, Help: &help, Type: f.Type, Metric: f.Metric})
		}
	}
	families = slices.Concat(families, copies, ofDgraph)
	slices.SortFunc(families, func(a, b *dto.MetricFamily) int { return strings.Compare(a.GetName(), b.GetName()) })
	return families, err
}

// oldSeries returns a copy of each series whose label had another value, with that value.
func oldSeries(f *dto.MetricFamily) (copies []*dto.Metric) {
	for _, m := range f.Metric {
		for i, l := range m.Label {
			if value, ok := oldLabelValues[labelValue{f.GetName(), l.GetName(), l.GetValue()}]; ok {
				series := proto.CloneOf(m)
				series.Label[i].Value = &value
				copies = append(copies, series)
			}
		}
	}
	return copies
}
