package textfile

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestReadAll(t *testing.T) {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	if _, err := io.WriteString(z, "\ufeffä\n"); err != nil || z.Close() != nil {
		t.Fatal(err)
	}
	long := strings.Repeat("a", 3*headBytes)
	for text, want := range map[string]string{
		"": "", packed.String(): "ä\n", "\xfe\xff\x00\xe4": "ä", "a\x00b\x00": "ab", long + "\xe4": long + "ä", long + "ä": long + "ä",
		"# a\rb\r\nc\r": "# a\nb\r\nc\n", "a,\"b\rc\"\n": "a,\"b\rc\"\n",
		packed.String()[:packed.Len()-5]: "incomplete", "\xcf\xf0\xe8\xe2\xe5\xf2\n\n\n\n": "--encoding", "PAR1\x15": "Parquet",
	} {
		if got, err := readAll(text); err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %.40q, %v", text, got, err)
		}
	}
}

// A text in UTF-8 without marks and carriage returns stays as it is.
func FuzzReadAll(f *testing.F) {
	f.Add("a,ä\n")
	f.Fuzz(func(t *testing.T, text string) {
		got, err := readAll(text)
		if err == nil && utf8.ValidString(text) && !strings.ContainsAny(text, "\ufeff\r\x00") && !strings.HasPrefix(text, "BZh") && got != text {
			t.Errorf("got %q", got)
		}
	})
}

func readAll(text string) (string, error) {
	r, err := NewReader(strings.NewReader(text), "")
	if err != nil {
		return "", err
	}
	decoded, err := io.ReadAll(r)
	return string(decoded), err
}
