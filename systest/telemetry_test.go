//go:build systest

package systest

import (
	"context"
	"encoding/hex"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	metrics "go.opentelemetry.io/proto/otlp/collector/metrics/v1"
	traces "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"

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
