package metrics

import (
	"slices"

	dto "github.com/prometheus/client_model/go"
	"google.golang.org/protobuf/proto"
)

// dgraphFamilies contains the names of Dgraph for families that mean the same, by their name in Dragg.
var dgraphFamilies = map[string]string{
	"dragg_disk_free_bytes":            "dgraph_disk_free_bytes",
	"dragg_raft_applied_index":         "dgraph_raft_applied_index",
	"dragg_raft_has_leader":            "dgraph_raft_has_leader",
	"dragg_raft_is_leader":             "dgraph_raft_is_leader",
	"dragg_raft_leader_changes_total":  "dgraph_raft_leader_changes_total",
	"dragg_raft_proposals_pending":     "dgraph_pending_proposals_total",
	"dragg_requests_in_flight":         "dgraph_pending_queries_total",
	"dragg_stream_watermark_timestamp": "dgraph_max_assigned_ts",
	"dragg_transactions_pending":       "dgraph_active_mutations_total",
	"dragg_zero_commits_total":         "dgraph_txn_commits_total",
	"dragg_zero_decided_timestamp":     "dgraph_max_assigned_ts",
	"go_memstats_alloc_bytes":          "dgraph_memory_alloc_bytes",
	"go_memstats_heap_idle_bytes":      "dgraph_memory_idle_bytes",
	"go_memstats_heap_inuse_bytes":     "dgraph_memory_inuse_bytes",
	"process_resident_memory_bytes":    "dgraph_memory_proc_bytes",
}

// dgraphRequests contains Dgraph's counter and the value of its label method, by the kind of a request.
var dgraphRequests = map[string]struct{ counter, method string }{
	"query":  {"dgraph_num_queries_total", "Server.Query"},
	"mutate": {"dgraph_num_mutations_total", "Server.Mutate"},
}

// dgraphMetrics collects the families that Dgraph's dashboards and alerts read.
type dgraphMetrics []*dto.MetricFamily

// derive adds the series that follow from one of Dragg's families.
func (d *dgraphMetrics) derive(f *dto.MetricFamily) {
	for _, m := range f.Metric {
		request, isRequest := dgraphRequests[labelOf(m, "kind")]
		switch name := f.GetName(); {
		case dgraphFamilies[name] != "":
			d.add(dgraphFamilies[name], f, f.GetType(), m)
		case name == "dragg_ready" && labelOf(m, "group") != "":
			d.add("dgraph_alpha_health_status", f, f.GetType(), m)
		case name == "dragg_zero_aborts_total" && labelOf(m, "reason") == "discarded":
			d.count("dgraph_txn_discards_total", f, m.Counter.GetValue(), nil)
		case name == "dragg_zero_aborts_total":
			d.count("dgraph_txn_aborts_total", f, m.Counter.GetValue(), nil)
		case name == "dragg_requests_failed_total" && isRequest:
			d.count(request.counter, f, m.Counter.GetValue(), requestLabels(request.method, "error"))
		case name == "dragg_request_duration_seconds" && isRequest:
			labels := requestLabels(request.method, "ok")
			d.count(request.counter, f, float64(m.Histogram.GetSampleCount()), labels)
			d.add("dgraph_latency", f, f.GetType(), &dto.Metric{Label: labels, Histogram: inMilliseconds(m.Histogram)})
		}
	}
}

// add adds a series to a family, which it creates if necessary.
func (d *dgraphMetrics) add(name string, source *dto.MetricFamily, typ dto.MetricType, m *dto.Metric) {
	f := d.family(name, source, typ)
	f.Metric = append(f.Metric, m)
}

// count adds a number to the series of a counter with the given labels.
func (d *dgraphMetrics) count(name string, source *dto.MetricFamily, n float64, labels []*dto.LabelPair) {
	f := d.family(name, source, dto.MetricType_COUNTER)
	for _, m := range f.Metric {
		if slices.EqualFunc(m.Label, labels, func(a, b *dto.LabelPair) bool { return proto.Equal(a, b) }) {
			*m.Counter.Value += n
			return
		}
	}
	f.Metric = append(f.Metric, &dto.Metric{Label: labels, Counter: &dto.Counter{Value: &n}})
}

func (d *dgraphMetrics) family(name string, source *dto.MetricFamily, typ dto.MetricType) *dto.MetricFamily {
	if i := slices.IndexFunc(*d, func(f *dto.MetricFamily) bool { return f.GetName() == name }); i >= 0 {
		return (*d)[i]
	}
	f := &dto.MetricFamily{Name: &name, Help: new("For dashboards of Dgraph; see " + source.GetName() + "."), Type: &typ}
	*d = append(*d, f)
	return f
}

func labelOf(m *dto.Metric, name string) string {
	for _, l := range m.Label {
		if l.GetName() == name {
			return l.GetValue()
		}
	}
	return ""
}

func requestLabels(method, status string) []*dto.LabelPair {
	return []*dto.LabelPair{{Name: new("method"), Value: &method}, {Name: new("status"), Value: &status}}
}

func inMilliseconds(seconds *dto.Histogram) *dto.Histogram {
	h := &dto.Histogram{SampleCount: seconds.SampleCount, SampleSum: new(1000 * seconds.GetSampleSum())}
	for _, b := range seconds.Bucket {
		h.Bucket = append(h.Bucket, &dto.Bucket{CumulativeCount: b.CumulativeCount, UpperBound: new(1000 * b.GetUpperBound())})
	}
	return h
}
