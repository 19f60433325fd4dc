package deploy

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// The rules for Istio close all ports of the Kubernetes services, except those of the service for clients. Each port name begins with the
// protocol, which Istio reads from it. tools/istio checks the rules against Istio's schema.
func TestIstioRules(t *testing.T) {
	var closed []string
	for _, d := range documents(t, "istio", "dragg.yaml") {
		if rules, ok := at(d, "spec", "rules").([]any); ok {
			closed = texts(at(at(rules[0], "to").([]any)[0], "operation", "ports"))
		}
	}
	for _, d := range documents(t, "kubernetes", "dragg.yaml") {
		if d["kind"] != "Service" {
			continue
		}
		forClients := at(d, "metadata", "name") == "dragg"
		ports, _ := at(d, "spec", "ports").([]any)
		for _, p := range ports {
			name, port := fmt.Sprint(at(p, "name")), fmt.Sprint(at(p, "port"))
			if protocol, _, _ := strings.Cut(name, "-"); !slices.Contains([]string{"grpc", "http", "tcp"}, protocol) {
				t.Errorf("port %s does not name its protocol: %s", port, name)
			}
			if slices.Contains(closed, port) == forClients {
				t.Errorf("port %s of service %v: for clients %v, closed %v", port, at(d, "metadata", "name"), forClients, closed)
			}
		}
	}
}
