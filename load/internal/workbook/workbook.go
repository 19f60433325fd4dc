package workbook

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"

	"dragg/internal/textfile"
)

// Workbook is an open file.
type Workbook struct {
	Sheets []*Sheet

	archive  *zip.Reader
	from1904 bool
	formats  []numberFormat // by the index of a style
	text     string         // of all shared strings
	ends     []uint32       // of each shared string in text
}

const (
	mainPart = "xl/workbook.xml"
	// maxStringBytes is the maximum memory for the shared strings, and maxPartBytes the maximum size of the parts that describe the sheets.
	maxStringBytes = 256 << 20
	maxPartBytes   = 32 << 20
)

// Is reports whether an archive is a workbook.
func Is(archive *zip.Reader) bool {
	_, err := fs.Stat(archive, mainPart)
	return err == nil
}

// Open reads everything but the sheets.
func Open(archive *zip.Reader) (*Workbook, error) {
	var book struct {
		Properties struct {
			From1904 string `xml:"date1904,attr"`
		} `xml:"workbookPr"`
		Sheets []struct {
			Name string `xml:"name,attr"`
			ID   string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Type   string `xml:"Type,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	w := &Workbook{archive: archive}
	if err := errors.Join(w.decode(mainPart, &book), w.decode("xl/_rels/workbook.xml.rels", &links)); err != nil {
		return nil, err
	}
	w.from1904 = book.Properties.From1904 == "1" || book.Properties.From1904 == "true"
	parts := map[string]string{} // sheets by id, and other parts by type
	for _, link := range links.All {
		part, isAbsolute := strings.CutPrefix(link.Target, "/")
		if !isAbsolute {
			part = path.Join("xl", part)
		}
		if kind := path.Base(link.Type); kind == "worksheet" {
			parts[link.ID] = part
		} else {
			parts["/"+kind] = part
		}
	}
	for _, s := range book.Sheets {
		if parts[s.ID] != "" { // others are charts
			w.Sheets = append(w.Sheets, &Sheet{Name: s.Name, book: w, part: parts[s.ID]})
		}
	}
	return w, errors.Join(w.readStyles(parts["/styles"]), w.readStrings(parts["/sharedStrings"]))
}

// Bytes returns the memory that the workbook keeps.
func (w *Workbook) Bytes() int { return len(w.text) + 4*len(w.ends) }

// withPart calls fn with a decoder for a part. limit is its maximum size, or 0.
func (w *Workbook) withPart(name string, limit int64, fn func(*textfile.XMLDecoder) error) (err error) {
	part, err := w.archive.Open(name)
	if err != nil {
		return fmt.Errorf("the workbook is damaged: %w", err)
	}
	defer func() { err = errors.Join(err, part.Close()) }()
	if info, err := part.Stat(); err == nil && limit > 0 && info.Size() > limit {
		return fmt.Errorf("the part %s of the workbook is larger than the limit of %d MiB: save the sheets as CSV", name, limit>>20)
	}
	in, err := textfile.NewReader(part, "utf-8")
	if err != nil {
		return err
	}
	return fn(textfile.NewXMLDecoder(in))
}

func (w *Workbook) decode(part string, to any) error {
	return w.withPart(part, maxPartBytes, func(d *textfile.XMLDecoder) error { return d.Decode(to) })
}

func (w *Workbook) readStyles(part string) error {
	type format struct {
		ID   int    `xml:"numFmtId,attr"`
		Code string `xml:"formatCode,attr"`
	}
	var styles struct {
		Formats []format `xml:"numFmts>numFmt"`
		Cells   []format `xml:"cellXfs>xf"`
	}
	if part == "" {
		return nil
	}
	err := w.decode(part, &styles)
	custom := map[int]numberFormat{}
	for _, f := range styles.Formats {
		custom[f.ID] = parseFormat(f.Code)
	}
	for _, c := range styles.Cells {
		f, ok := custom[c.ID]
		if !ok {
			f = builtInFormat(c.ID)
		}
		w.formats = append(w.formats, f)
	}
	return err
}

func (w *Workbook) readStrings(part string) error {
	if part == "" {
		return nil
	}
	var all strings.Builder
	defer func() { w.text = all.String() }()
	return w.withPart(part, 0, func(d *textfile.XMLDecoder) error {
		for {
			t, err := d.RawToken()
			if errors.Is(err, io.EOF) {
				return nil
			}
			if start, ok := t.(xml.StartElement); ok && start.Name.Local == "si" {
				var c content
				err = c.read(d)
				all.WriteString(unescape(string(c.text)))
				w.ends = append(w.ends, uint32(all.Len()))
			}
			if err == nil && all.Len()+4*len(w.ends) > maxStringBytes {
				err = fmt.Errorf("the texts of the workbook are larger than the limit of %d MiB: save the sheets as CSV", maxStringBytes>>20)
			}
			if err != nil {
				return err
			}
		}
	})
}

func (w *Workbook) sharedString(index string) (string, error) {
	i, err := strconv.Atoi(index)
	if err != nil || i < 0 || i >= len(w.ends) {
		return "", fmt.Errorf("the workbook is damaged: it has no text %.20q", index)
	}
	if i == 0 {
		return w.text[:w.ends[0]], nil
	}
	return w.text[w.ends[i-1]:w.ends[i]], nil
}

// content is the content of a cell or a shared string.
type content struct {
	text                 []byte
	hasFormula, hasValue bool
}

// read reads up to the end of the current element. It joins the runs of a formatted text, without their phonetic guides.
func (c *content) read(d *textfile.XMLDecoder) error {
	isText, isGuide := false, false
	for depth := 1; depth > 0; {
		t, err := d.RawToken()
		if errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		switch t := t.(type) {
		case xml.StartElement:
			name := t.Name.Local
			depth, isText, isGuide = depth+1, name == "t" || name == "v", isGuide || name == "rPh"
			c.hasFormula, c.hasValue = c.hasFormula || name == "f", c.hasValue || isText
		case xml.EndElement:
			depth, isText, isGuide = depth-1, false, isGuide && t.Name.Local != "rPh"
		case xml.CharData:
			if isText && !isGuide {
				c.text = append(c.text, t...)
			}
		}
		if len(c.text) > textfile.MaxRecordBytes {
			err = cmp.Or(err, textfile.ErrTooLong)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

var escape = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

// unescape resolves the escapes for characters that XML cannot have, such as _x000D_.
func unescape(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escape.ReplaceAllStringFunc(text, func(e string) string {
		code, _ := strconv.ParseUint(e[2:6], 16, 16) // the pattern has checked it
		return string(rune(code))
	})
}
