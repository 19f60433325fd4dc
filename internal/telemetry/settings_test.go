package telemetry

import (
	"fmt"
	"strings"
	"testing"
)

// The flag and the standard variables select the destinations. The test connects to none of them.
func TestReadSettings(t *testing.T) {
	for _, c := range []struct{ flag, variables, want string }{
		{"", "", "{ false} { false}"},
		{"http://c:4317", "~ENDPOINT=http://d:1 ~TRACES_ENDPOINT=http://e:1", "{http://c:4317 false} {http://c:4317 false}"},
		{"", "~ENDPOINT=https://c:9/x", "{https://c:9/x false} {https://c:9/x false}"},
		{"http://c:4318", "", "{http://c:4318/v1/traces true} {http://c:4318/v1/metrics true}"},
		{"http://c:4318", "~PROTOCOL=GRPC", "{http://c:4318 false} {http://c:4318 false}"},
		{"", "~ENDPOINT=https://c/otlp/ ~PROTOCOL=http/protobuf", "{https://c/otlp/v1/traces true} {https://c/otlp/v1/metrics true}"},
		{"http://c:1", "~PROTOCOL=grpc ~METRICS_PROTOCOL=http/json", "{http://c:1 false} {http://c:1/v1/metrics true}"},
		{"", "~TRACES_ENDPOINT=http://c:1/v1/traces", "{http://c:1/v1/traces true} { false}"},
		{"", "~ENDPOINT=http://c:1 ~METRICS_ENDPOINT=http://d:4318/m", "{http://c:1 false} {http://d:4318/m true}"},
		{"http://c:1", "OTEL_SDK_DISABLED=TRUE", "{ false} { false}"},
		{"http://c:1", "OTEL_METRICS_EXPORTER=none", "{http://c:1 false} { false}"},
		{"http://c:1", "OTEL_TRACES_EXPORTER=zipkin OTEL_METRICS_EXPORTER=otlp,", `{ false} {http://c:1 false} [tracecontext baggage] [OTEL_TRACES_EXPORTER: "zipkin"`},
		{"", "OTEL_TRACES_EXPORTER=otlp", "{http://localhost:4318/v1/traces true} { false}"},
		{"", "OTEL_TRACES_EXPORTER=otlp ~PROTOCOL=grpc", "{http://localhost:4317 false} { false}"},
		{"http://c:1", "~PROTOCOL=udp OTEL_PROPAGATORS=none", `{http://c:1 false} [none] [OTEL_EXPORTER_OTLP_PROTOCOL: "udp" is none of grpc, http/protobuf, http/json]`},
		{"127.0.0.1:4317", "", "{http://127.0.0.1:4317 false}"},
		{"[::1]:4317", "~INSECURE=false", "{https://[::1]:4317 false}"},
		{"", "~ENDPOINT=c:4317 ~METRICS_INSECURE=true", "{https://c:4317 false} {http://c:4317 false}"},
		{"collector", "", "--otlp: the address of the collector must"},
		{":4317", "", "--otlp: the address"},
		{"", "~METRICS_ENDPOINT=grpc://c:4317", "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: the address"},
	} {
		env := map[string]string{}
		for one := range strings.FieldsSeq(strings.ReplaceAll(c.variables, "~", "OTEL_EXPORTER_OTLP_")) {
			name, value, _ := strings.Cut(one, "=")
			env[name] = value
		}
		s, err := ReadSettings(c.flag, func(name string) string { return env[name] })
		if got := fmt.Sprint(s, err); !strings.Contains(got, c.want) {
			t.Errorf("--otlp %q with %s: got %s, want %s", c.flag, c.variables, got, c.want)
		}
	}
}
