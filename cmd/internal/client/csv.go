package client

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"

	"dragg/internal/textfile"
)

// resultTable turns the objects of a query block into rows. The fields of a nested object get columns such as friend.name. At each
// level, the first field with a list of objects gives a row for each of them. Other lists are JSON text.
type resultTable struct {
	names    []string
	columns  map[string]int    // positions by name
	expanded map[string]string // the field whose objects give rows, by the path of its level
	// isTerminal makes the table replace control characters.
	isTerminal bool
}

// member is a field of a JSON object.
type member struct {
	key   string
	value json.RawMessage
}

// membersOf returns the fields of an object in their order.
func membersOf(object []byte) (all []member, err error) {
	d := json.NewDecoder(bytes.NewReader(object))
	for _, err = d.Token(); err == nil && d.More(); {
		var m member
		var key json.Token
		if key, err = d.Token(); err == nil {
			m.key, err = fmt.Sprint(key), d.Decode(&m.value)
		}
		all = append(all, m)
	}
	return all, err
}

// writeCSV writes the result of a query with one block as CSV.
func writeCSV(out io.Writer, result []byte, isTerminal bool) error {
	blocks, err := membersOf(result)
	if err != nil {
		return err
	}
	if len(blocks) != 1 || blocks[0].value[0] != '[' {
		return errors.New("--csv needs a result with one block: name the other blocks var, or send them as queries of their own")
	}
	t := &resultTable{columns: map[string]int{}, expanded: map[string]string{}, isTerminal: isTerminal}
	rows, err := t.rowsOfList("", blocks[0].value)
	if err != nil || len(t.names) == 0 {
		return err
	}
	w, cells := bufio.NewWriter(out), make([]string, len(t.names))
	for i, name := range t.names {
		cells[i] = t.text(name)
	}
	_, _ = w.Write(textfile.AppendCSVRow(w.AvailableBuffer(), cells)) // Flush returns the error
	for _, row := range rows {
		for i := range cells {
			cells[i] = row[i]
		}
		_, _ = w.Write(textfile.AppendCSVRow(w.AvailableBuffer(), cells))
	}
	return w.Flush()
}

func (t *resultTable) rowsOfList(path string, list json.RawMessage) (rows []map[int]string, err error) {
	var objects []json.RawMessage
	if err := json.Unmarshal(list, &objects); err != nil {
		return nil, err
	}
	for _, object := range objects {
		own := map[int]string{}
		more, err := t.addObject(path, path, object, own)
		if err != nil {
			return nil, err
		}
		if len(more) == 0 {
			rows = append(rows, own)
		}
		for _, row := range more {
			maps.Copy(row, own)
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// addObject adds the fields of an object to the cells of a level, and returns the rows of its expanded list.
func (t *resultTable) addObject(level, path string, object json.RawMessage, cells map[int]string) (rows []map[int]string, err error) {
	members, err := membersOf(object)
	for i := 0; i < len(members) && err == nil; i++ {
		name, value := path+members[i].key, members[i].value
		var more []map[int]string
		switch list := bytes.TrimLeft(value, "[ \n"); {
		case list[0] != '{' || isGeometry(list):
			t.set(cells, name, value)
		case value[0] == '{':
			more, err = t.addObject(level, name+".", value, cells)
		case t.expanded[level] == "" || t.expanded[level] == name:
			t.expanded[level] = name
			more, err = t.rowsOfList(name+".", value)
		default:
			t.set(cells, name, value)
		}
		rows = append(rows, more...)
	}
	return rows, err
}

func isGeometry(object []byte) bool {
	start := object[:min(len(object), 64)]
	return bytes.HasPrefix(start, []byte(`{"type":"`)) && bytes.Contains(start, []byte(`","coordinates":[`))
}

func (t *resultTable) set(cells map[int]string, name string, value json.RawMessage) {
	at, ok := t.columns[name]
	for _, isTaken := cells[at]; ok && isTaken; _, isTaken = cells[at] { // a predicate a.b next to b within a
		name += "_"
		at, ok = t.columns[name]
	}
	if !ok {
		at = len(t.names)
		t.columns[name], t.names = at, append(t.names, name)
	}
	switch text := string(value); {
	case text == "null":
	case json.Unmarshal(value, &text) == nil || value[0] == '[' || value[0] == '{':
		cells[at] = t.text(text)
	default:
		cells[at] = text
	}
}

// text returns a text of a user that neither a spreadsheet nor a terminal executes.
func (t *resultTable) text(text string) string {
	if t.isTerminal {
		text = printableLines(text)
	}
	return textfile.ProtectText(text)
}
