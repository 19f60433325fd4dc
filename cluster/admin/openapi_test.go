package admin

import (
	"bytes"
	"encoding/json"
	"flag"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/cluster/topology"
)

var updateDocument = flag.Bool("update", false, "write the schemas of openapi.json")

// schemaTypes has the Go type of each schema in openapi.json.
var schemaTypes = map[string]any{
	"Cluster": Cluster{}, "Node": Node{}, "Nodes": Nodes{}, "Group": GroupInfo{}, "Groups": Groups{},
	"Tablet": TabletInfo{}, "Tablets": Tablets{}, "Leadership": LeaderRequest{}, "Error": Error{}, "NewNode": NewNode{},
	"Addition": AddNodeReply{}, "Destination": MoveRequest{}, "Split": SplitRequest{}, "Move": MoveInfo{},
	"Moves": Moves{}, "Operation": Operation{}, "Operations": Operations{}, "Policy": Policy{},
	"PolicyChange": Policy{}, "PlannedMove": PlannedMove{}, "Plan": RebalancePlan{}, "Access": Access{},
	"AccessSwitch": AccessSwitch{}, "UserTokens": UserTokens{}, "Program": Program{}, "Programs": Programs{},
	"NewProgram": NewProgram{}, "RootPassword": RootPassword{}, "NodeRule": NodeRule{}, "NodeRules": NodeRules{},
	"GroupLimits": GroupLimits{}, "AllGroupLimits": AllGroupLimits{}, "Followers": Followers{}, "Follower": Follower{},
	"Feeds": Feeds{}, "Feed": Feed{}, "BackupSchedules": BackupSchedules{}, "BackupSchedule": BackupSchedule{},
	"Sites": Sites{}, "SiteProgress": SiteProgress{}, "Topology": topology.Document{}, "Site": topology.Site{},
	"LoadedExample": LoadedExample{}, "RunningQuery": RunningQuery{}, "RunningQueries": RunningQueries{},
	"CanceledQuery": CanceledQuery{}, "Pin": Pin{}, "Join": JoinRequest{}, "QueryShape": QueryShape{}, "QueryShapes": QueryShapes{},
	"ClusterEvent": ClusterEvent{}, "ClusterEvents": ClusterEvents{},
	"Measurements": Measurements{}, "NodeMeasurements": NodeMeasurements{}, "MeasuredPoint": MeasuredPoint{},
}

// partialSchemas may omit fields. Their lists of required fields are not generated.
var partialSchemas = []string{
	"NewNode", "Destination", "Split", "Join", "PolicyChange", "AccessSwitch", "UserTokens", "NewProgram", "RootPassword",
	"Feed", "BackupSchedule", "NodeRule", "GroupLimits", "Topology", "Site", "Sites", "SiteProgress",
}

// jsonSchema is a schema of OpenAPI. Description, Enum and Deprecated are not generated, and keep their stored values.
type jsonSchema struct {
	Ref                  string                 `json:"$ref,omitempty"`
	Type                 string                 `json:"type,omitempty"`
	Format               string                 `json:"format,omitempty"`
	Nullable             bool                   `json:"nullable,omitempty"`
	Enum                 []string               `json:"enum,omitempty"`
	Items                *jsonSchema            `json:"items,omitempty"`
	AdditionalProperties *jsonSchema            `json:"additionalProperties,omitempty"`
	Required             []string               `json:"required,omitempty"`
	Properties           map[string]*jsonSchema `json:"properties,omitempty"`
	Deprecated           bool                   `json:"deprecated,omitempty"`
	Description          string                 `json:"description,omitempty"`
}

// The schemas in openapi.json are those that make openapi generates from the Go types.
func TestDocumentHasTheTypes(t *testing.T) {
	var d struct {
		OpenAPI    string          `json:"openapi"`
		Info       json.RawMessage `json:"info"`
		Paths      json.RawMessage `json:"paths"`
		Components struct {
			Schemas map[string]jsonSchema `json:"schemas"`
		} `json:"components"`
	}
	decoder := json.NewDecoder(bytes.NewReader(openAPI))
	decoder.DisallowUnknownFields() // generating would drop them
	if err := decoder.Decode(&d); err != nil {
		t.Fatal(err)
	}
	schemas := map[string]jsonSchema{}
	for name := range schemaTypes {
		schemas[name] = objectSchema(t, name, d.Components.Schemas[name])
	}
	d.Components.Schemas = schemas
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(d); err != nil {
		t.Fatal(err)
	}
	if *updateDocument {
		if err := os.WriteFile("openapi.json", text.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if !bytes.Equal(text.Bytes(), openAPI) {
		t.Error("openapi.json differs from the Go types: run make openapi, describe new fields there, and commit the result")
	}
}

// objectSchema returns the schema with a name, with the parts of the stored one that are not generated.
func objectSchema(t *testing.T, name string, stored jsonSchema) jsonSchema {
	t.Helper()
	s := jsonSchema{Type: "object", Properties: map[string]*jsonSchema{}, Description: stored.Description}
	for f := range reflect.TypeOf(schemaTypes[name]).Fields() {
		key, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		p := typeSchema(t, f.Type)
		p.Nullable = f.Type.Kind() == reflect.Pointer && options == ""
		if old := stored.Properties[key]; old != nil {
			p.Description, p.Enum, p.Deprecated = old.Description, old.Enum, old.Deprecated
			if p.Format == "int32" && old.Format == "int64" { // generated clients keep their type
				p.Format = old.Format
			}
		}
		s.Properties[key] = p
		if !slices.Contains(partialSchemas, name) && options != "omitempty" || slices.Contains(stored.Required, key) {
			s.Required = append(s.Required, key)
		}
	}
	encoded, err := json.Marshal(schemaTypes[name])
	if err != nil {
		t.Fatal(err)
	}
	for key, p := range stored.Properties { // earlier names, which old_names.go adds to the encoding
		if p.Deprecated && s.Properties[key] == nil && bytes.Contains(encoded, []byte(`"`+key+`":`)) {
			s.Properties[key] = p
		}
	}
	return s
}

// typeSchema returns the schema of a field's type.
func typeSchema(t *testing.T, of reflect.Type) *jsonSchema {
	t.Helper()
	if of == reflect.TypeFor[time.Time]() {
		return &jsonSchema{Type: "string", Format: "date-time"}
	}
	switch of.Kind() {
	case reflect.String:
		return &jsonSchema{Type: "string"}
	case reflect.Bool:
		return &jsonSchema{Type: "boolean"}
	case reflect.Int, reflect.Uint32:
		return &jsonSchema{Type: "integer", Format: "int32"}
	case reflect.Int64, reflect.Uint64:
		return &jsonSchema{Type: "integer", Format: "int64"}
	case reflect.Float64:
		return &jsonSchema{Type: "number"}
	case reflect.Pointer:
		return typeSchema(t, of.Elem())
	case reflect.Slice, reflect.Array:
		return &jsonSchema{Type: "array", Items: typeSchema(t, of.Elem())}
	case reflect.Map:
		return &jsonSchema{Type: "object", AdditionalProperties: typeSchema(t, of.Elem())}
	}
	for _, name := range slices.Sorted(maps.Keys(schemaTypes)) {
		if reflect.TypeOf(schemaTypes[name]) == of {
			return &jsonSchema{Ref: "#/components/schemas/" + name}
		}
	}
	t.Fatalf("%v has no schema: add it to schemaTypes", of)
	return nil
}
