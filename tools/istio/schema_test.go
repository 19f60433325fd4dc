// Package istio checks deploy/istio. It is in the module of the tools, so that Dragg does not require Istio's API.
package istio

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"go.yaml.in/yaml/v3"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	security "istio.io/api/security/v1beta1"
)

// The rules for Istio follow its schema.
func TestRulesFollowSchema(t *testing.T) {
	text, err := os.ReadFile("../../deploy/istio/dragg.yaml")
	if err != nil {
		t.Fatal(err)
	}
	kinds := map[any]proto.Message{
		"PeerAuthentication": &security.PeerAuthentication{}, "AuthorizationPolicy": &security.AuthorizationPolicy{},
	}
	for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
		var d map[string]any
		if err := yaml.Unmarshal(document, &d); err != nil {
			t.Fatal(err)
		}
		kind := kinds[d["kind"]]
		if kind == nil || d["apiVersion"] != "security.istio.io/v1" {
			t.Fatalf("there is no %v %v", d["apiVersion"], d["kind"])
		}
		spec, err := json.Marshal(d["spec"])
		if err != nil {
			t.Fatal(err)
		}
		if err := protojson.Unmarshal(spec, kind); err != nil {
			t.Errorf("%v: %v", d["kind"], err)
		}
	}
}
