package telemetry

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
)

// Settings specifies where a node sends its traces and metrics. The SDK reads the other standard variables itself, such as those for
// headers, certificates, sampling and intervals.
type Settings struct {
	traces, metrics destination
	propagators     []string
	warnings        []string // values that were ignored
}

// destination is the receiver of one signal.
type destination struct {
	url    string // "" if the signal is not sent; for HTTP, it includes the path
	isHTTP bool
}

// The protocols of OTLP, and their usual ports.
const (
	protocolGRPC, portGRPC = "grpc", "4317"
	protocolHTTP, portHTTP = "http/protobuf", "4318"
)

// ReadSettings returns the settings in the standard variables of OpenTelemetry. collector is the value of the flag --otlp, which replaces
// the endpoints of the variables. As the specification demands, an unknown choice causes only a warning. An invalid address is an error,
// because the SDK would send the data to another address.
func ReadSettings(collector string, getenv func(string) string) (s Settings, err error) {
	env := environment(getenv)
	if env.choice("OTEL_SDK_DISABLED") == "true" {
		return Settings{}, nil
	}
	if s.traces, err = s.readDestination("traces", collector, env); err != nil {
		return Settings{}, err
	}
	if s.metrics, err = s.readDestination("metrics", collector, env); err != nil {
		return Settings{}, err
	}
	s.propagators = s.readList(env, "OTEL_PROPAGATORS", "tracecontext", "baggage", "none")
	if len(s.propagators) == 0 {
		s.propagators = []string{"tracecontext", "baggage"}
	}
	return s, nil
}

// IsTraced reports whether traces are sent.
func (s Settings) IsTraced() bool { return s.traces.url != "" }

// environment returns the value of a variable.
type environment func(string) string

// choice returns the value of a variable whose case does not matter.
func (e environment) choice(name string) string { return strings.ToLower(strings.TrimSpace(e(name))) }

// option returns the name of the variable with an option of the exporter for a signal: its own if that is set, otherwise the common one.
func (e environment) option(signal, option string) string {
	if own := "OTEL_EXPORTER_OTLP_" + strings.ToUpper(signal) + "_" + option; e.choice(own) != "" {
		return own
	}
	return "OTEL_EXPORTER_OTLP_" + option
}

// readList returns the known choices in a variable with a list.
func (s *Settings) readList(env environment, name string, known ...string) (found []string) {
	for one := range strings.SplitSeq(env.choice(name), ",") {
		if one = strings.TrimSpace(one); slices.Contains(known, one) {
			found = append(found, one)
		} else if warning := fmt.Sprintf("%s: %q is none of %s", name, one, strings.Join(known, ", ")); one != "" &&
			!slices.Contains(s.warnings, warning) {
			s.warnings = append(s.warnings, warning)
		}
	}
	return found
}

// readDestination returns the destination of the signal "traces" or "metrics".
func (s *Settings) readDestination(signal, collector string, env environment) (destination, error) {
	exporters := "OTEL_" + strings.ToUpper(signal) + "_EXPORTER"
	isRequested := slices.Contains(s.readList(env, exporters, "otlp", "none"), "otlp")
	source := env.option(signal, "ENDPOINT")
	address, isBase := strings.TrimSpace(env(source)), source == "OTEL_EXPORTER_OTLP_ENDPOINT"
	if collector != "" {
		source, address, isBase = "--otlp", collector, true
	}
	if !isRequested && (address == "" || env.choice(exporters) != "") {
		return destination{}, nil
	}
	// Every receiver of JSON also accepts protobuf.
	protocols := s.readList(env, env.option(signal, "PROTOCOL"), protocolGRPC, protocolHTTP, "http/json")
	if address == "" && slices.Contains(protocols, protocolGRPC) {
		address = "localhost:" + portGRPC
	}
	u, err := parseAddress(cmp.Or(address, "localhost:"+portHTTP), env.choice(env.option(signal, "INSECURE")))
	if err != nil {
		return destination{}, fmt.Errorf("%s: %w", source, err)
	}
	// gRPC is the default unless the address is clearly one for HTTP, because existing settings name no protocol.
	isHTTP := u.Port() == portHTTP || !isBase && strings.HasSuffix(u.Path, "/v1/"+signal)
	if len(protocols) > 0 {
		isHTTP = protocols[0] != protocolGRPC
	}
	if isHTTP && isBase {
		u = u.JoinPath("v1", signal)
	}
	return destination{u.String(), isHTTP}, nil
}

// parseAddress parses a URL, or host:port. The latter uses TLS unless insecure is "true", or it is "" and the host is this machine.
func parseAddress(address, insecure string) (*url.URL, error) {
	if host, _, err := net.SplitHostPort(address); err == nil && !strings.Contains(address, "://") {
		scheme := "https://"
		if insecure == "true" || insecure == "" && (host == "localhost" || net.ParseIP(host).IsLoopback()) {
			scheme = "http://"
		}
		address = scheme + address
	}
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" { // the address may contain a secret
		return nil, errors.New("the address of the collector must look like http://collector:4317, https://collector:4318 or collector:4317")
	}
	return u, nil
}
