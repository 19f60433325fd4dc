package exec

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"dragg/alpha/internal/cypher/csvfile"
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// LoadCSV produces a row for each record of a file.
type LoadCSV struct {
	*syntax.LoadCSV
	// Keys contains the columns that the statement reads by their names.
	Keys []string
}

func (o *LoadCSV) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		urls, err := f.eval(b, o.URL)
		c := newCollector(out, b, o.Variable.Slot)
		for row := 0; row < b.n && err == nil; row++ {
			err = o.load(f.Execution, urls.at(row), func(record value.Value) error { return c.addOwned(row, record) })
		}
		return c.close(err)
	}}, nil
}

func (o *LoadCSV) load(x *Execution, url value.Value, emit func(value.Value) error) error {
	if url.Kind() != value.String {
		return status.Near(o.URL.Pos, function.Mismatch("LOAD CSV", value.Strings, url))
	}
	file, err := x.OpenFile(url.Str())
	if err != nil {
		return status.Near(o.URL.Pos, err)
	}
	defer func() { _ = file.Close() }() // it was only read
	r, err := csvfile.NewReader(file, o.Separator, o.HasHeaders)
	if err == nil && o.HasHeaders {
		o.noteMissingColumns(x, r.Header())
	}
	for err == nil {
		var record value.Value
		if record, err = r.Next(); err == nil {
			if err := emit(record); err != nil {
				return err
			}
		}
	}
	if errors.Is(err, io.EOF) || x.ctx.Err() != nil {
		return x.ctx.Err()
	}
	return status.At(o.URL.Pos, status.ExternalResource, "%s: %v", csvfile.Shown(url.Str()), err)
}

// noteMissingColumns warns about the keys that a header lacks. A title above the header, or another spelling, would silently give nulls.
func (o *LoadCSV) noteMissingColumns(x *Execution, header []string) {
	for _, key := range o.Keys {
		if _, ok := slices.BinarySearch(header, key); !ok {
			x.Graph.Notify(status.UnknownProperty, "%s.%.100s is always null, because the first line of the file has no such column: "+
				"its columns are %.300s", o.Variable.Name, key, fmt.Sprintf("%q", header))
		}
	}
}
