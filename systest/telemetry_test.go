//go:build systest

package systest

import (
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	metrics "go.opentelemetry.io/proto/otlp/collector/metrics/v1"
	traces "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	common "go.opentelemetry.io/proto/otlp/common/v1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	"dragg/internal/await"
)

// collector receives traces and metrics as an OpenTelemetry collector does.
type collector struct {
	traces.UnimplementedTraceServiceServer

	mu    sync.Mutex
	spans map[string][]string // names of the spans by trace
}

func (c *collector) Export(_ context.Context, r *traces.ExportTraceServiceRequest) (*traces.ExportTraceServiceResponse, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, resource := range r.ResourceSpans {
		for _, scope := range resource.ScopeSpans {
			for _, s := range scope.Spans {
				id := hex.EncodeToString(s.TraceId)
				c.spans[id] = append(c.spans[id], s.Name)
			}
		}
	}
	return &traces.ExportTraceServiceResponse{}, nil
}

type metricsCollector struct {
	metrics.UnimplementedMetricsServiceServer
	names chan string
}

func (c *metricsCollector) Export(_ context.Context, r *metrics.ExportMetricsServiceRequest) (*metrics.ExportMetricsServiceResponse, error) {
	for _, resource := range r.ResourceMetrics {
		for _, scope := range resource.ScopeMetrics {
			for _, m := range scope.Metrics {
				select {
				case c.names <- m.Name:
				default:
				}
			}
		}
	}
	return &metrics.ExportMetricsServiceResponse{}, nil
}

// An OpenTelemetry collector receives the steps of a request in the trace of the client, and the metrics. Slow queries are in the log with
// their plan and trace.
func TestTelemetry(t *testing.T) {
	t.Parallel() // the test mostly waits
	on, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	received, values, s := &collector{spans: map[string][]string{}}, &metricsCollector{names: make(chan string, 10_000)}, grpc.NewServer()
	traces.RegisterTraceServiceServer(s, received)
	metrics.RegisterMetricsServiceServer(s, values)
	var serving sync.WaitGroup
	serving.Go(func() { _ = s.Serve(on) })
	defer serving.Wait()
	defer s.Stop()
	d := start(t, "--otlp", "http://"+on.Addr().String(), "--slow-query", "1ns")
	const trace = "0af7651916cd43dd8448eb211c80319c"
	ctx := metadata.AppendToOutgoingContext(t.Context(), "traceparent", "00-"+trace+"-b7ad6b7169203331-01")
	client := connect(t, d)
	for _, r := range []*api.Request{
		{Mutations: []*api.Mutation{{SetNquads: []byte(`_:a <name> "Ann" .`)}}, CommitNow: true}, {Query: "{ q(func: has(name)) { name } }"},
	} {
		if _, err := client.API.Query(ctx, r); err != nil {
			t.Fatal(err)
		}
	}
	var trailer metadata.MD
	if _, err := client.API.Query(ctx, &api.Request{Query: "{"}, grpc.Trailer(&trailer)); err == nil || !slices.Equal(trailer["x-trace-id"], []string{trace}) {
		t.Errorf("invalid query: error %v, trailer %v", err, trailer)
	}
	r, err := http.Get(d.HTTP() + "/query")
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Body.Close(); err != nil || len(r.Header.Get("X-Trace-Id")) != 32 {
		t.Errorf("error %v, header %v", err, r.Header)
	}
	await.Until(t, "the spans", func() error {
		received.mu.Lock()
		defer received.mu.Unlock()
		spans := received.spans[trace]
		if !slices.Contains(spans, "write") || !slices.Contains(spans, "api.Dgraph/Query") {
			return fmt.Errorf("got %q", received.spans)
		}
		return nil
	})
	if log := d.Log(); !strings.Contains(log, `msg="slow query"`) || !strings.Contains(log, "trace="+trace) || !strings.Contains(log, `\"name\"`) {
		t.Errorf("the log lacks the slow query:\n%s", log)
	}
	if _, err := d.Stop(); err != nil { // sends the last metrics
		t.Fatal(err)
	}
	close(values.names)
	var names []string
	for n := range values.names {
		names = append(names, n)
	}
	if !slices.Contains(names, "dragg_build_info") {
		t.Errorf("got the metrics %q\n%s", names, d.Log())
	}
}

// httpCollector receives OTLP over HTTP.
type httpCollector struct {
	mu      sync.Mutex // guards the following fields
	metrics []*metrics.ExportMetricsServiceRequest
	traces  []*traces.ExportTraceServiceRequest
	refused []string
}

func (c *httpCollector) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch m, s := new(metrics.ExportMetricsServiceRequest), new(traces.ExportTraceServiceRequest); {
	case err != nil: // the node was killed
	case r.Header.Get("Tenant") != "shop":
		c.refused = append(c.refused, "no header")
	case r.URL.Path == "/otlp/v1/metrics" && proto.Unmarshal(body, m) == nil:
		c.metrics = append(c.metrics, m)
	case r.URL.Path == "/otlp/v1/traces" && proto.Unmarshal(body, s) == nil:
		c.traces = append(c.traces, s)
	default:
		c.refused = append(c.refused, r.URL.Path)
	}
}

func textsOf(attributes []*common.KeyValue) map[string]string {
	out := map[string]string{}
	for _, a := range attributes {
		out[a.Key] = a.Value.GetStringValue()
	}
	return out
}

// seriesOf returns the name and attributes of each series in an export.
func seriesOf(r *metrics.ExportMetricsServiceRequest) (all []string) {
	for _, scope := range r.ResourceMetrics[0].ScopeMetrics {
		for _, m := range scope.Metrics {
			for _, p := range slices.Concat(m.GetGauge().GetDataPoints(), m.GetSum().GetDataPoints()) {
				all = append(all, fmt.Sprint(m.Name, " ", textsOf(p.Attributes)))
			}
			for _, p := range m.GetHistogram().GetDataPoints() {
				all = append(all, fmt.Sprint(m.Name, " ", textsOf(p.Attributes)))
			}
		}
	}
	return all
}

// Nodes follow the standard variables and send over HTTP. Each has its own identity, and no export has a series twice, although a Zero
// and an Alpha share the process.
func TestTelemetryFollowsTheStandard(t *testing.T) {
	t.Parallel() // the test mostly waits
	received := &httpCollector{}
	server := httptest.NewServer(received)
	t.Cleanup(server.Close)
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	for _, own := range []string{"OTEL_SERVICE_NAME=shop-db", "OTEL_TRACES_EXPORTER=none"} {
		received.mu.Lock()
		before := len(received.metrics)
		received.mu.Unlock()
		d := &Dragg{Bin: bin, Data: t.TempDir(), Env: []string{
			own, "OTEL_EXPORTER_OTLP_ENDPOINT=" + server.URL + "/otlp", "OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf",
			"OTEL_EXPORTER_OTLP_HEADERS=tenant=shop", "OTEL_METRIC_EXPORT_INTERVAL=200", "OTEL_RESOURCE_ATTRIBUTES=team=a",
		}}
		if err := d.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = d.Kill() }()
		await.Until(t, "a periodic export", func() bool {
			received.mu.Lock()
			defer received.mu.Unlock()
			return len(received.metrics) > before
		})
		if _, err := d.Stop(); err != nil { // sends the last data
			t.Fatal(err)
		}
	}
	received.mu.Lock()
	defer received.mu.Unlock()
	names := map[string]string{} // of the services, by instance
	for _, r := range received.metrics {
		about, series := textsOf(r.ResourceMetrics[0].Resource.Attributes), seriesOf(r)
		names[about["service.instance.id"]] = about["service.name"] + " of " + about["team"]
		if distinct := slices.Compact(slices.Sorted(slices.Values(series))); len(distinct) != len(series) {
			t.Fatalf("an export has %d series, but only %d different ones", len(series), len(distinct))
		}
	}
	if got := slices.Sorted(maps.Values(names)); !slices.Equal(got, []string{"dragg-up of a", "shop-db of a"}) || len(received.refused) > 0 {
		t.Fatalf("got the services %q, and refused %q", names, received.refused)
	}
	last := seriesOf(received.metrics[len(received.metrics)-1])
	if !slices.Contains(last, "dragg_raft_has_leader map[group:0]") || !slices.Contains(last, "dragg_raft_has_leader map[group:1]") {
		t.Errorf("the export lacks the Zero or the Alpha: %q", last)
	}
	for _, r := range received.traces {
		if id := textsOf(r.ResourceSpans[0].Resource.Attributes)["service.instance.id"]; names[id] != "shop-db of a" {
			t.Errorf("got spans of the instance %q, %s", id, names[id])
		}
	}
	if len(received.traces) == 0 {
		t.Error("got no spans of the health checks")
	}
}
