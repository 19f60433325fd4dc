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
// commands on the film example. The commands of the tutorial run first, as for a new user, and must not change the responses.
func TestReference(t *testing.T) {
	t.Parallel()
	d := start(t, "--example", "film")
	await.Until(t, "the example to be loaded", func() bool { return strings.Contains(d.Log(), "is up. Data is in") })
	runTutorial(t, d)
	dql := readPage(t, "docs/dql.md")
	queries, _, _ := strings.Cut(dql, "\n## Types and expand\n") // the later sections need the data of the mutations
	all, first := readExamples(dql), len(readExamples(queries))
	changes, limits := readExamples(readPage(t, "docs/schema-and-mutations.md")), readExamples(readPage(t, "docs/limits.md"))
	if first < 20 || len(all) < first+10 || len(changes) < 10 || len(limits) == 0 {
		t.Fatalf("too few examples: %d of %d queries, %d changes, %d limits", first, len(all), len(changes), len(limits))
	}
	checkExamples(t, d, "docs/dql.md", all[:first])
	checkExamples(t, d, "docs/schema-and-mutations.md", changes)
	checkExamples(t, d, "docs/dql.md", all[first:])
	checkExamples(t, d, "docs/limits.md", limits)
}

// readPage returns the text of a file. name is relative to the root of the repository.
func readPage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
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

// Every example in the guide to graph algorithms returns the documented response.
func TestAlgorithmsGuide(t *testing.T) {
	t.Parallel()
	d := start(t, "--example", "film")
	await.Until(t, "the example to be loaded", func() bool { return strings.Contains(d.Log(), "is up. Data is in") })
	list := readExamples(readPage(t, "docs/algorithms.md"))
	if len(list) < 10 {
		t.Fatalf("only %d examples found", len(list))
	}
	checkExamples(t, d, "docs/algorithms.md", list)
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
