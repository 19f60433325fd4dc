package convert

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/klauspost/compress/gzip"

	"dragg/internal/file"
)

// WriteFiles writes the data of a source to one file and the schema to another. The name of the data file determines its format: it ends
// in .rdf.gz or .json.gz. The function source writes the data to the Output, and may return schema text. If it returns "", the schema is
// derived from the data. Earlier files are replaced only when both new ones are complete.
func WriteFiles(data, schema string, source func(*Output) (string, error)) (o *Output, err error) {
	text := ""
	newData, err := writeDraft(data, func(w io.Writer) (err error) {
		o = NewOutput(w)
		o.JSON = strings.HasSuffix(data, ".json.gz")
		if text, err = source(o); err != nil {
			return err
		}
		return o.Finish()
	})
	if err != nil {
		return nil, err
	}
	newSchema, err := writeDraft(schema, func(w io.Writer) error {
		_, err := io.WriteString(w, cmp.Or(text, o.Schema()))
		return err
	})
	if err != nil {
		return o, errors.Join(err, newData.discard())
	}
	return o, errors.Join(newData.publish(), newSchema.publish())
}

// WriteFile creates or replaces a file, and calls write with a writer for its content. It compresses the content if the name ends in .gz.
// If write fails, an earlier file stays as it is.
func WriteFile(name string, write func(io.Writer) error) error {
	d, err := writeDraft(name, write)
	if err != nil {
		return err
	}
	return d.publish()
}

// draft is a complete file that still has a temporary name. temp is "" if the content went directly to a device or pipe.
type draft struct{ temp, name string }

// writeDraft is like WriteFile, but does not give the file its name yet.
func writeDraft(name string, write func(io.Writer) error) (draft, error) {
	d, isPacked := draft{name: name}, strings.HasSuffix(name, ".gz")
	if target, err := filepath.EvalSymlinks(name); err == nil {
		d.name = target
	}
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		f, err := os.OpenFile(name, os.O_WRONLY, 0)
		if err != nil {
			return d, err
		}
		return d, writeAndClose(f, isPacked, write)
	}
	f, err := os.CreateTemp(filepath.Dir(d.name), ".incomplete-")
	if err != nil {
		return d, fmt.Errorf("writing %s: %w", name, err)
	}
	d.temp = f.Name()
	if err := writeAndClose(f, isPacked, write); err != nil {
		return d, errors.Join(err, d.discard())
	}
	return d, nil
}

func (d draft) publish() error {
	if d.temp == "" {
		return nil
	}
	if err := os.Rename(d.temp, d.name); err != nil {
		return errors.Join(err, d.discard())
	}
	return file.Sync(filepath.Dir(d.name))
}

func (d draft) discard() error {
	if d.temp == "" {
		return nil
	}
	return os.Remove(d.temp)
}

func writeAndClose(f *os.File, isPacked bool, write func(io.Writer) error) (err error) {
	defer func() { err = errors.Join(err, f.Close()) }()
	if !isPacked {
		return errors.Join(write(f), f.Sync())
	}
	packed, err := gzip.NewWriterLevel(f, gzip.BestSpeed)
	if err != nil {
		return err
	}
	if err := write(packed); err != nil {
		return err
	}
	return errors.Join(packed.Close(), f.Sync())
}
