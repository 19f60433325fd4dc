// Package telemetry sends traces and metrics to an OpenTelemetry collector. It is off unless Start is called.
//
// gRPC and HTTP servers record a span for each request, which belongs to the trace of the client. The function Span adds a span for a
// step of a request.
package telemetry

import (
	"context"
	"net/http"
	"strings"

	"go.opentelemetry.io/contrib/instrumentation/google.golang.org/grpc/otelgrpc"
	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	traces "go.opentelemetry.io/otel/trace"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
)

// traceKey is the name of the response header or trailer with the id of the trace, which helps to find the trace of an error.
const traceKey = "x-trace-id"

// ServerOptions returns the options of a gRPC server that traces its requests.
func ServerOptions() []grpc.ServerOption {
	return []grpc.ServerOption{grpc.StatsHandler(otelgrpc.NewServerHandler()), grpc.ChainUnaryInterceptor(sendTraceID)}
}

func sendTraceID(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
	if id := TraceID(ctx); id != "" {
		_ = grpc.SetTrailer(ctx, metadata.Pairs(traceKey, id)) // fails only if the request has ended
	}
	return handle(ctx, request)
}

// DialOption returns the option of a gRPC connection that traces its calls.
func DialOption() grpc.DialOption { return grpc.WithStatsHandler(otelgrpc.NewClientHandler()) }

// Handler returns an HTTP handler that traces its requests.
func Handler(h http.Handler) http.Handler {
	name := func(_ string, r *http.Request) string { return r.Method + " " + r.URL.Path }
	withID := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if id := TraceID(r.Context()); id != "" {
			w.Header().Set(traceKey, id)
		}
		h.ServeHTTP(w, r)
	})
	return otelhttp.NewHandler(withID, "http", otelhttp.WithSpanNameFormatter(name))
}

// Span begins a step of a traced request. end ends it with the error of the step. Without a trace, Span does nothing.
func Span(ctx context.Context, name string, attributes ...attribute.KeyValue) (_ context.Context, end func(error)) {
	if !traces.SpanContextFromContext(ctx).IsSampled() {
		return ctx, func(error) {}
	}
	return begin(ctx, name, traces.WithAttributes(attributes...))
}

// RootSpan begins a step that belongs to no request.
func RootSpan(ctx context.Context, name string, attributes ...attribute.KeyValue) (_ context.Context, end func(error)) {
	return begin(ctx, name, traces.WithAttributes(attributes...))
}

func begin(ctx context.Context, name string, option traces.SpanStartOption) (context.Context, func(error)) {
	ctx, span := otel.Tracer("dragg").Start(ctx, name, option)
	return ctx, func(err error) {
		if err != nil {
			span.RecordError(err)
			span.SetStatus(codes.Error, err.Error())
		}
		span.End()
	}
}

// TraceID returns the id of the trace that a request belongs to, or "" without one.
func TraceID(ctx context.Context) string {
	if c := traces.SpanContextFromContext(ctx); c.IsSampled() {
		return c.TraceID().String()
	}
	return ""
}

// CallSpan begins the span of a call to another node that does not pass through gRPC's handlers. The other node must pass the result
// parent to ServeSpan. Without a trace, parent is nil.
func CallSpan(ctx context.Context, method string) (parent map[string]string, end func(error)) {
	if !traces.SpanContextFromContext(ctx).IsSampled() {
		return nil, func(error) {}
	}
	ctx, end = begin(ctx, strings.TrimPrefix(method, "/"), traces.WithSpanKind(traces.SpanKindClient))
	parent = map[string]string{}
	otel.GetTextMapPropagator().Inject(ctx, propagation.MapCarrier(parent))
	return parent, end
}

// ServeSpan begins the span in which a node serves a call; see CallSpan.
func ServeSpan(ctx context.Context, method string, parent map[string]string) (_ context.Context, end func(error)) {
	if len(parent) == 0 {
		return ctx, func(error) {}
	}
	ctx = otel.GetTextMapPropagator().Extract(ctx, propagation.MapCarrier(parent))
	return begin(ctx, strings.TrimPrefix(method, "/"), traces.WithSpanKind(traces.SpanKindServer))
}

// Untraced returns a context that ends with ctx, and belongs to no trace.
func Untraced(ctx context.Context) context.Context {
	return traces.ContextWithSpanContext(ctx, traces.SpanContext{})
}
