package csvfile

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/textfile"
)

func readAll(text string, separator rune, hasHeader bool) string {
	var records []string
	r, err := NewReader(strings.NewReader(text), separator, hasHeader)
	for err == nil {
		record, nextErr := r.Next()
		if err = nextErr; err == nil {
			records = append(records, record.String())
		}
	}
	if !errors.Is(err, io.EOF) {
		records = append(records, err.Error())
	}
	return strings.Join(records, " ")
}

func TestRecords(t *testing.T) {
	for _, c := range []struct {
		text, want string
		hasHeader  bool
	}{
		{text: "a,,\"\", b \n\n1", want: "['a', null, '', ' b '] ['1']"},
		{text: `"a,""b""","c\"d","e\f\\",g"h`, want: `['a,"b"', 'c"d', 'e\\f\\', 'g"h']`},
		{text: "\"a\r\nb\",c\r\n", want: "['a\r\nb', 'c']"},
		{text: "\ufeffb,a,\n1\n1,2,3,4", hasHeader: true, want: "{a: null, b: '1'} {a: '2', b: '1'}"},
		{text: "\xff\xfea\x00\n\x00\xe4\x00", hasHeader: true, want: "{a: 'ä'}"},
		{text: "", hasHeader: true},
		{text: "a;b\n1;2", hasHeader: true, want: `the header has a single field, which contains ";": add FIELDTERMINATOR ";"`},
		{text: "a\tb\n1\t2", hasHeader: true, want: `the header has a single field, which contains "\t": add FIELDTERMINATOR "\t"`},
		{text: "sep=,\na,b\n1,2", hasHeader: true, want: `line 1: "sep=," is no header: remove this line, and use FIELDTERMINATOR ","`},
		{text: "\"sep=;\"\na;b", hasHeader: true, want: `line 1: "sep=;" is no header: remove this line, and use FIELDTERMINATOR ";"`},
		{text: "sep=a,b\n1,2", hasHeader: true, want: "{b: '2', `sep=a`: '1'}"},
		{text: "Köln\nK\xf6ln\n", want: `['Köln'] line 2: the byte 0xF6 is not UTF-8`},
		{text: "\ufeff\"a\n\ufffd\xe4\"", want: `line 2: the byte 0xE4 is not UTF-8`},
		{text: "1\n\"2\n3", want: `['1'] line 2: the quote of a field is never closed`},
		{text: `"a"b`, want: `line 1: "b" follows the closing quote`},
	} {
		if got := readAll(c.text, ',', c.hasHeader); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}

func FuzzWrittenFieldsAreRead(f *testing.F) {
	f.Add("a,b", `"c"`)
	f.Add("line\nbreak", "\\")
	f.Fuzz(func(t *testing.T, first, second string) {
		readAll(first+second, ',', true) // must not panic
		if strings.ContainsFunc(first+second, func(r rune) bool { return r == '\\' || r > '~' || r < ' ' && r != '\n' }) {
			return
		}
		r, err := NewReader(strings.NewReader("id,a,b\n"+string(textfile.AppendCSVRow(nil, []string{"1", first, second}))), ',', true)
		if err != nil {
			t.Fatal(err)
		}
		record, err := r.Next()
		if _, fields := record.Entries(); err != nil || fields[0].Str() != first || fields[1].Str() != second {
			t.Errorf("got %v, %v", record, err)
		}
	})
}

func TestOnlyPermittedSourcesOpen(t *testing.T) {
	dir := t.TempDir()
	inside := filepath.Join(dir, "import")
	if err := errors.Join(os.Mkdir(inside, 0o700), os.WriteFile(filepath.Join(inside, "a b.csv"), []byte("inside"), 0o600),
		os.WriteFile(filepath.Join(dir, "outside"), []byte("outside"), 0o600), os.Symlink("../outside", filepath.Join(inside, "link"))); err != nil {
		t.Fatal(err)
	}
	other := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the other server was called") }))
	defer other.Close()
	mux := http.NewServeMux()
	mux.HandleFunc("/a.csv", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "downloaded") })
	mux.Handle("/moved", http.RedirectHandler(other.URL, http.StatusFound))
	server := httptest.NewTLSServer(mux)
	defer server.Close()
	open := func(s *Sources, url string) string {
		file, err := s.Open(t.Context(), url)
		if err != nil {
			return err.Error()
		}
		text, err := io.ReadAll(file)
		if err := errors.Join(err, file.Close()); err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	permitted := &Sources{Dir: inside, Hosts: []string{server.Listener.Addr().String()}, Transport: server.Client().Transport}
	for url, want := range map[string]string{
		"file:///a%20b.csv": "inside", "file:///../outside": "escapes", "file:///link": "escapes", "file:///none": "no such file",
		"file://a.csv": "three slashes", "a.csv": "must begin with", "file:///.": "not a regular file",
		server.URL + "/a.csv": "downloaded", server.URL + "/none?secret": "none: the server responds with 404",
		server.URL + "/moved": "--import-hosts", other.URL: "--import-hosts",
	} {
		if got := open(permitted, url); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", url, got, want)
		}
	}
	for url, want := range map[string]string{"file:///a%20b.csv": "--import-dir", other.URL: "--import-hosts"} {
		if got := open(&Sources{Hosts: []string{""}}, url); !strings.Contains(got, want) {
			t.Errorf("%s without flags: got %s, want %s", url, got, want)
		}
	}
}
