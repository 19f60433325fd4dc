//go:build systest

package systest

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
)

// reference is the path of the language reference.
var reference = filepath.Join("..", "docs", "dql.md")

// omitted stands in the reference for parts of a response that vary or are left out.
const omitted = "…"

// example is a code block of the reference, with the response in the following block.
type example struct {
	line        int // line number of the block, from 1
	words       []string
	text        string
	answer      string
	isJSON      bool // whether the response is JSON
	hasResponse bool // whether the block is followed by a response
}

// readExamples returns the executable code blocks of a page.
func readExamples(page string) []example {
	fence := regexp.MustCompile("(?ms)^```([^\n]*)\n(.*?\n)```$")
	var list []example
	for _, m := range fence.FindAllStringSubmatchIndex(page, -1) {
		words, text := strings.Fields(page[m[2]:m[3]]), page[m[4]:m[5]]
		kind := strings.Join(words[:min(2, len(words))], " ")
		switch {
		case len(words) > 0 && words[0] == "dql", kind == "json mutate":
			list = append(list, example{line: strings.Count(page[:m[0]], "\n") + 1, words: words, text: text})
		case (kind == "json" || kind == "text") && len(list) > 0 && !list[len(list)-1].hasResponse:
			e := &list[len(list)-1]
			e.answer, e.isJSON, e.hasResponse = text, kind == "json", true
		}
	}
	return list
}

// run runs an example and returns the output: the response, the error, or the profile if requested.
func (e *example) run(t *testing.T, d *Dragg) string {
	t.Helper()
	if e.words[0] == "json" {
		return postMutation(t, d, e.text)
	}
	command, flags := "query", e.words[1:]
	if len(flags) > 0 && (flags[0] == "mutate" || flags[0] == "schema") {
		command, flags = flags[0], flags[1:]
	}
	ctx := guarded(t)
	args := slices.Concat([]string{command, "--alpha", d.GRPC(), "--file", "-"}, flags)
	cmd := exec.CommandContext(ctx, d.Bin, args...)
	cmd.Stdin = strings.NewReader(e.text)
	var out, errOut strings.Builder
	cmd.Stdout, cmd.Stderr = &out, &errOut
	var refused *exec.ExitError
	if err := cmd.Run(); err != nil && !errors.As(err, &refused) {
		t.Fatal(err)
	}
	if refused != nil || slices.Contains(flags, "--profile") {
		return errOut.String()
	}
	return out.String()
}

func postMutation(t *testing.T, d *Dragg, text string) string {
	t.Helper()
	resp, err := http.Post(d.HTTP()+"/mutate?commitNow=true", "application/json", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(body), `"errors"`) {
		return string(body)
	}
	return ""
}

// sameAnswer reports whether got matches the response in the reference.
func (e *example) sameAnswer(got string) bool {
	if !e.isJSON {
		text := strings.ReplaceAll(regexp.QuoteMeta(strings.TrimSpace(e.answer)), omitted, `[^\n]*`)
		return regexp.MustCompile(`\A` + text + `\z`).MatchString(strings.TrimSpace(got))
	}
	var want, have any
	return json.Unmarshal([]byte(e.answer), &want) == nil && json.Unmarshal([]byte(got), &have) == nil && sameShown(want, have)
}

// sameShown compares JSON values except for omitted parts.
func sameShown(want, got any) bool {
	switch w := want.(type) {
	case string:
		return w == omitted || want == got
	case map[string]any:
		g, ok := got.(map[string]any)
		for k := range w {
			if _, has := g[k]; !has || !sameShown(w[k], g[k]) {
				return false
			}
		}
		return ok && len(w) == len(g)
	case []any:
		g, ok := got.([]any)
		if n := len(w); n > 0 && w[n-1] == omitted && len(g) >= n-1 {
			w, g = w[:n-1], g[:n-1]
		}
		return ok && slices.EqualFunc(w, g, sameShown)
	}
	return want == got
}

// Every example in the language reference returns the documented response. The examples run in order with the documented
// commands on the film example. The commands of the README run first, as for a new user, and must not change the responses.
func TestReference(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(reference)
	if err != nil {
		t.Fatal(err)
	}
	d := start(t, "--example", "film")
	await.Until(t, "the example to be loaded", func() bool { return strings.Contains(d.Log(), "is up. Data is in") })
	runReadme(t, d)
	list := readExamples(string(text))
	if len(list) < 40 {
		t.Fatalf("only %d examples found", len(list))
	}
	checkExamples(t, d, reference, list)
}

// The tour of the film example returns the documented responses.
func TestFilmTour(t *testing.T) {
	t.Parallel()
	page := filepath.Join("..", "examples", "film", "README.md")
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	d := start(t, "--example", "film")
	await.Until(t, "the example to be loaded", func() bool { return strings.Contains(d.Log(), "is up. Data is in") })
	list := readExamples(string(text))
	if len(list) < 10 {
		t.Fatalf("only %d examples found", len(list))
	}
	checkExamples(t, d, page, list)
}

// checkExamples runs the examples of a page in order, and compares their output with the page.
func checkExamples(t *testing.T, d *Dragg, page string, list []example) {
	t.Helper()
	for _, e := range list {
		got := e.run(t, d)
		switch {
		case !e.hasResponse && len(e.words) > 1 && strings.TrimSpace(got) != "" && e.words[1] != "mutate",
			!e.hasResponse && strings.HasPrefix(got, "dragg: "):
			t.Errorf("%s:%d\n%s\nunexpected output\n%s", page, e.line, e.text, got)
		case !e.hasResponse && (len(e.words) == 1 || strings.HasPrefix(e.words[1], "-")):
			t.Errorf("%s:%d: the response to this query is missing:\n%s", page, e.line, got)
		case e.hasResponse && !e.sameAnswer(got):
			t.Errorf("%s:%d\n%s\nunexpected response\n%s", page, e.line, e.text, got)
		}
	}
}

// All links in the language reference lead to existing headings or files.
func TestReferenceLinks(t *testing.T) {
	text, err := os.ReadFile(reference)
	if err != nil {
		t.Fatal(err)
	}
	headings := map[string]bool{}
	for _, m := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(string(text), -1) {
		headings["#"+strings.ReplaceAll(strings.ToLower(m[1]), " ", "-")] = true
	}
	for _, m := range regexp.MustCompile(`\]\((#?[^)]+)\)`).FindAllStringSubmatch(string(text), -1) {
		to := m[1]
		if strings.HasPrefix(to, "#") {
			if !headings[to] {
				t.Errorf("no heading for %s", to)
			}
			continue
		}
		to, _, _ = strings.Cut(to, "#")
		if _, err := os.Stat(filepath.Join(filepath.Dir(reference), to)); err != nil {
			t.Error(err)
		}
	}
}
