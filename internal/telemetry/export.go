package telemetry

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	bridge "go.opentelemetry.io/contrib/bridges/prometheus"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlpmetric/otlpmetricgrpc"
	"go.opentelemetry.io/otel/exporters/otlp/otlpmetric/otlpmetrichttp"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/resource"
	"go.opentelemetry.io/otel/sdk/trace"
)

// Config configures Start.
type Config struct {
	Settings Settings
	Node     string // kind of this node, such as alpha
	Address  string // address of this node for other nodes
	Version  string
	Metrics  []prometheus.Gatherer // of the nodes in this process
	Logger   *slog.Logger
}

// Start sends the signals that have a destination from now on. Requests whose client does not trace them are traced, too; the
// environment variable OTEL_TRACES_SAMPLER limits their number. The function stop sends the remaining data and ends the sending.
func Start(ctx context.Context, c Config) (stop func(context.Context) error, err error) {
	var stops []func(context.Context) error
	stop = func(ctx context.Context) (err error) {
		for _, one := range stops {
			err = errors.Join(err, one(ctx))
		}
		return err
	}
	for _, warning := range c.Settings.warnings {
		c.Logger.Warn("ignoring a setting of OpenTelemetry", "reason", warning)
	}
	if !c.Settings.IsTraced() && c.Settings.metrics.url == "" {
		return stop, nil
	}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { c.Logger.Warn("traces or metrics were not sent", "err", err) }))
	about := c.resource(ctx)
	if to := c.Settings.traces; to.url != "" {
		spans, err := newSpanExporter(ctx, to)
		if err != nil {
			return nil, fmt.Errorf("connecting to the collector: %w", err)
		}
		tracer := trace.NewTracerProvider(trace.WithBatcher(spans), trace.WithResource(about))
		otel.SetTracerProvider(tracer)
		otel.SetTextMapPropagator(newPropagator(c.Settings.propagators))
		stops = append(stops, tracer.Shutdown)
	}
	if to := c.Settings.metrics; to.url != "" {
		values, err := newMetricExporter(ctx, to)
		if err != nil {
			return nil, errors.Join(fmt.Errorf("connecting to the collector: %w", err), stop(ctx))
		}
		producer := bridge.NewMetricProducer(bridge.WithGatherer(union(c.Metrics)))
		reader := metric.NewPeriodicReader(values, metric.WithProducer(producer))
		stops = append(stops, metric.NewMeterProvider(metric.WithReader(reader), metric.WithResource(about)).Shutdown)
	}
	return stop, nil
}

// resource returns the identity of this process. The variables replace its attributes. The id of the instance is random, as the
// conventions recommend, because nodes of different clusters can have the same id, host name and address.
func (c *Config) resource(ctx context.Context) *resource.Resource {
	about, err := resource.New(ctx, resource.WithTelemetrySDK(), resource.WithHost(), resource.WithAttributes(
		attribute.String("service.name", "dragg-"+c.Node), attribute.String("service.version", c.Version),
		attribute.String("service.instance.id", uuid.NewString()),
		attribute.String("dragg.node.kind", c.Node), attribute.String("dragg.node.address", c.Address),
	), resource.WithFromEnv())
	if err != nil { // about has the valid attributes
		c.Logger.Warn("ignoring a setting of OpenTelemetry", "reason", err)
	}
	return about
}

func newSpanExporter(ctx context.Context, to destination) (trace.SpanExporter, error) {
	if to.isHTTP {
		return otlptracehttp.New(ctx, otlptracehttp.WithEndpointURL(to.url))
	}
	return otlptracegrpc.New(ctx, otlptracegrpc.WithEndpointURL(to.url))
}

func newMetricExporter(ctx context.Context, to destination) (metric.Exporter, error) {
	if to.isHTTP {
		return otlpmetrichttp.New(ctx, otlpmetrichttp.WithEndpointURL(to.url))
	}
	return otlpmetricgrpc.New(ctx, otlpmetricgrpc.WithEndpointURL(to.url))
}

func newPropagator(names []string) propagation.TextMapPropagator {
	var all []propagation.TextMapPropagator
	if slices.Contains(names, "tracecontext") {
		all = append(all, propagation.TraceContext{})
	}
	if slices.Contains(names, "baggage") {
		all = append(all, propagation.Baggage{})
	}
	return propagation.NewCompositeTextMapPropagator(all...)
}

// union is a Gatherer that has each series of several gatherers once. A Zero and an Alpha in one process both have those of the process.
// prometheus.Gatherers would report them as errors.
type union []prometheus.Gatherer

// Gather implements prometheus.Gatherer.
func (u union) Gather() (all []*dto.MetricFamily, err error) {
	byName := map[string]*dto.MetricFamily{}
	for _, g := range u {
		families, gatherErr := g.Gather()
		err = errors.Join(err, gatherErr)
		for _, f := range families {
			first := byName[f.GetName()]
			if first == nil {
				byName[f.GetName()], all = f, append(all, f)
				continue
			}
			first.Metric = append(first.Metric, slices.DeleteFunc(f.Metric, func(m *dto.Metric) bool {
				return slices.ContainsFunc(first.Metric, func(o *dto.Metric) bool { return slices.EqualFunc(m.Label, o.Label, isSameLabel) })
			})...)
		}
	}
	return all, err
}

func isSameLabel(a, b *dto.LabelPair) bool {
	return a.GetName() == b.GetName() && a.GetValue() == b.GetValue()
}
