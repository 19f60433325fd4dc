package convert

import (
	"bufio"
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/schema"
)

// writeGraphML writes all tables as one graph. As in TinkerPop, labelV has the types of a node, and labelE the predicate of an edge.
func (e *tableExport) writeGraphML(ctx context.Context, file io.Writer) error {
	w := bufio.NewWriter(file) // Flush returns its errors
	fmt.Fprint(w, xml.Header+`<graphml xmlns="http://graphml.graphdrawing.org/xmlns">`+"\n")
	keys := e.writeGraphMLKeys(w)
	fmt.Fprint(w, `<graph edgedefault="directed">`+"\n")
	write := func(t *exportTable, cells [][]string) error {
		end := "</node>\n"
		if t == e.nodes {
			fmt.Fprintf(w, `<node id="%s">`, cells[0][0])
		} else {
			end = "</edge>\n"
			fmt.Fprintf(w, `<edge source="%s" target="%s"><data key="labelE">%s</data>`, cells[0][0], cells[1][0], escapeXML(t.predicate))
		}
		for i, c := range t.columns {
			text := c.text(cells[i])
			if keys[c] == "labelV" {
				text = joinLabels(cells[i])
			}
			if text != "" && c.typ != types.UID {
				fmt.Fprintf(w, `<data key="%s">%s</data>`, keys[c], escapeXML(text))
			}
		}
		_, err := w.WriteString(end)
		return err
	}
	err := e.eachNode(ctx, write)
	if err == nil {
		err = e.eachEdge(ctx, write)
	}
	fmt.Fprint(w, "</graph>\n</graphml>\n")
	return errors.Join(err, w.Flush())
}

// joinLabels returns the types of a node as A::B, or as a JSON array if that text would be read as other types.
func joinLabels(names []string) string {
	text := strings.Join(names, "::")
	if text == "" || text[0] != ':' && text[0] != '[' && slices.Equal(strings.Split(text, "::"), names) {
		return text
	}
	array, _ := json.Marshal(names) // all strings can be encoded
	return string(array)
}

// writeGraphMLKeys declares the attributes, and returns their ids.
func (e *tableExport) writeGraphMLKeys(w io.Writer) map[*exportColumn]string {
	const form = `<key id="%s" for="%s" attr.name="%s" attr.type="%s"/>` + "\n"
	fmt.Fprintf(w, form+form, "labelV", "node", "labelV", "string", "labelE", "edge", "labelE", "string")
	keys, tables := map[*exportColumn]string{}, []*exportTable{e.nodes}
	for _, name := range slices.Sorted(maps.Keys(e.edges)) {
		tables = append(tables, e.edges[name])
	}
	for _, t := range tables {
		for _, c := range t.columns {
			kind, name, typ := "edge", strings.TrimPrefix(c.name, "'"), "string"
			if t == e.nodes {
				kind = "node"
			}
			if name == "labelV" || name == "labelE" {
				name += "_"
			}
			if native := map[types.ID]string{types.Int: "long", types.Float: "double", types.Bool: "boolean"}[c.typ]; native != "" && !c.isList {
				typ = native
			}
			if t == e.nodes && c.of == schema.TypePredicate {
				keys[c] = "labelV"
			} else if c.typ != types.UID {
				keys[c] = fmt.Sprint("d", len(keys))
				fmt.Fprintf(w, form, keys[c], kind, escapeXML(name), typ)
			}
		}
	}
	return keys
}

func escapeXML(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a builder does not fail
	return b.String()
}
