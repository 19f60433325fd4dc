package table

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"dragg/graph/types"
	"dragg/load/internal/record"
)

var (
	// neo4jField matches a name in a header for neo4j-admin import: the property, the type, the brackets of an array, the group of ids, and
	// the options before or after it.
	neo4jField = regexp.MustCompile(`^(.*?):([A-Za-z_]+)(\[\])?(\{.*\})?(?:\(([^)]*)\))?(\{.*\})?$`)
	// cardinality matches the end of a name in a header of Neptune.
	cardinality = regexp.MustCompile(`(?i)\((?:single|set)\)(\[\])?$`)
	neo4jPoint  = regexp.MustCompile(`\b(latitude|longitude|height|x|y|z)["']?\s*:\s*(-?[\d.]+(?:[eE][-+]?\d+)?)`)
)

// neo4jRole returns the role of a column for its type in a header. ok is false for the types of values.
func neo4jRole(typ string) (r role, ok bool) {
	r, ok = map[string]role{
		"ID": asValue, "LABEL": asLabel, "START_ID": asStart, "END_ID": asEnd, "TYPE": asEdgeName, "IGNORE": asNothing,
	}[strings.ToUpper(typ)]
	return r, ok
}

// neo4jType returns the type of the values for a type in a header.
func neo4jType(name string) (types.ID, bool) {
	switch strings.ToLower(name) {
	case "int", "long", "short", "byte":
		return types.Int, true
	case "float", "double":
		return types.Float, true
	case "boolean", "bool":
		return types.Bool, true
	case "date", "datetime", "localdatetime":
		return types.DateTime, true
	case "point":
		return types.Geo, true
	case "string", "char", "time", "localtime", "duration":
		return types.String, true
	}
	return 0, false
}

// isNeo4jHeader reports whether names are a header for neo4j-admin import. A name such as dc:type is not enough.
func isNeo4jHeader(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		m := neo4jField.FindStringSubmatch(name)
		if m == nil {
			return false
		}
		_, hasRole := neo4jRole(m[2])
		return hasRole && (m[2] == strings.ToUpper(m[2]) || m[1] == "")
	})
}

// typedHeader returns the header of apoc.export.csv, or of Gremlin and Neptune, in the form for neo4j-admin import. It returns other
// headers unchanged.
func typedHeader(names []string) (out []string, isAPOC bool) {
	fields := map[string]string{"_id": ":ID", "_labels": ":LABEL", "_start": ":START_ID", "_end": ":END_ID", "_type": ":TYPE"}
	has := func(name string) bool { return slices.Contains(names, name) }
	if has("~id") || has("~from") && has("~to") {
		return gremlinHeader(names, has("~from")), false
	}
	if !(has("_id") && has("_labels")) && !(has("_start") && has("_end") && has("_type")) {
		return names, false
	}
	for _, name := range names {
		if field, ok := fields[name]; ok {
			name = field
		}
		out = append(out, name)
	}
	return out, true
}

func gremlinHeader(names []string, isEdges bool) (out []string) {
	fields := map[string]string{"~id": "id:ID", "~label": ":LABEL"}
	if isEdges {
		fields = map[string]string{"~id": "id", "~label": ":TYPE", "~from": ":START_ID", "~to": ":END_ID"}
	}
	for _, name := range names {
		out = append(out, cmp.Or(fields[name], cardinality.ReplaceAllString(name, "$1")))
	}
	return out
}

// neo4jOptions are the options in braces after the type of a column.
type neo4jOptions struct {
	text       string
	label, crs string
	zone       *time.Location // of the times that have none; nil for UTC
}

// parse sets the options from their text.
func (o *neo4jOptions) parse(file, column string, notes *record.Notes) error {
	for option := range strings.SplitSeq(strings.Trim(o.text, "{}"), ",") {
		key, value, _ := strings.Cut(option, ":")
		switch value = strings.Trim(value, ` '"`); strings.ToLower(strings.Trim(key, ` '"`)) {
		case "", "id-type":
		case "label":
			o.label = value
		case "crs":
			o.crs = value
		case "timezone":
			if t, err := time.Parse("Z07:00", value); err == nil {
				_, offset := t.Zone()
				o.zone = time.FixedZone("", offset)
			} else if o.zone, err = time.LoadLocation(value); err != nil {
				return fmt.Errorf("column %s: the time zone %q is unknown: correct it, or install the time zone database", column, value)
			}
		default:
			notes.Lost("%s: column %s: the option %q has no effect", file, column, option)
		}
	}
	return nil
}

// describeNeo4j sets a column from its name in a header for neo4j-admin import. It returns the group of the ids in the column, or "" if
// it has none.
func (c *column) describeNeo4j(name string) (group string) {
	m := neo4jField.FindStringSubmatch(name)
	if m == nil {
		return ""
	}
	r, hasRole := neo4jRole(m[2])
	typ, hasType := neo4jType(m[2])
	if !hasRole && !hasType {
		return ""
	}
	c.predicate, c.role, c.typ, c.isNeo4j, c.options.text = m[1], r, typ, true, m[4]+m[6]
	if m[3] != "" || r == asLabel {
		c.list = ";"
	}
	if !strings.HasSuffix(strings.ToUpper(m[2]), "ID") {
		return ""
	}
	if r == asValue && m[1] == "" {
		c.role = asNothing
	}
	return "ID(" + m[5] + ")"
}

// pointAsGeoJSON converts a point of Neo4j, such as {latitude: 55.6, longitude: 12.9}. It returns other texts unchanged. crs is the
// default system of coordinates.
func pointAsGeoJSON(text, crs string) string {
	at := map[string]string{}
	for _, m := range neo4jPoint.FindAllStringSubmatch(text, -1) {
		at[m[1]] = m[2]
	}
	if lower := strings.ToLower(text); strings.Contains(lower, "crs") {
		crs = lower
	}
	if strings.Contains(strings.ToLower(crs), "wgs-84") && at["x"] != "" {
		at["longitude"], at["latitude"] = at["x"], at["y"]
	}
	if at["longitude"] == "" || at["latitude"] == "" || at["height"]+at["z"] != "" {
		return text
	}
	return fmt.Sprintf(`{"type":"Point","coordinates":[%s,%s]}`, at["longitude"], at["latitude"])
}
