package prompt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

// preparedLines is a LineReader that returns prepared lines. The line "^C" simulates Ctrl-C.
type preparedLines struct {
	lines      []string
	prompts    []string
	remembered []string
}

func (l *preparedLines) Line(ctx context.Context, prompt string) (string, error) {
	l.prompts = append(l.prompts, prompt)
	if ctx.Err() != nil {
		return "", ctx.Err()
	}
	if len(l.lines) == 0 {
		return "", io.EOF
	}
	line := l.lines[0]
	l.lines = l.lines[1:]
	if line == "^C" {
		return "", ErrInterrupted
	}
	return line, nil
}

func (l *preparedLines) Remember(entry string) { l.remembered = append(l.remembered, entry) }

// executorFunc is a function that implements Executor.
type executorFunc func(ctx context.Context, q Request) (string, error)

func (f executorFunc) Execute(ctx context.Context, q Request) (string, error) { return f(ctx, q) }

func echoRequest(_ context.Context, q Request) (string, error) {
	var vars []string
	for _, name := range slices.Sorted(maps.Keys(q.Vars)) {
		vars = append(vars, " "+name+"="+q.Vars[name])
	}
	return fmt.Sprintf("%s%s: %s\n", []string{"answer", "explain", "profile", "schema"}[q.Mode], strings.Join(vars, ""),
		strings.ReplaceAll(q.Text, "\n", "|")), nil
}

// runPrompt runs a prompt with the given lines, and returns its output without the elapsed times. In the output, errors begin with
// "! ".
func runPrompt(t *testing.T, exec Executor, lines ...string) (shown string, l *preparedLines) {
	t.Helper()
	l = &preparedLines{lines: append([]string{`\timing off`}, lines...)}
	var out strings.Builder
	p := New(Config{Lines: l, Executor: exec, Out: &out, Err: marked{&out}, Interrupts: make(chan os.Signal), Vars: map[string]string{"$given": "0"}})
	if err := p.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	_, shown, _ = strings.Cut(out.String(), "\n")
	return shown, l
}

// marked is a writer that adds "! " before each text.
type marked struct{ w io.Writer }

func (m marked) Write(b []byte) (int, error) {
	_, err := fmt.Fprintf(m.w, "! %s", b)
	return len(b), err
}

// A query is executed when it is complete, and commands behave as \help describes.
func TestPromptExecutesQueries(t *testing.T) {
	for name, c := range map[string]struct {
		lines []string
		want  string
	}{
		"one line":       {[]string{"{ q(func: uid(1)) { a } }"}, "answer: { q(func: uid(1)) { a } }\n"},
		"two queries":    {[]string{"{ a() }", "", "{ b() }"}, "answer: { a() }\nanswer: { b() }\n"},
		"several lines":  {[]string{"{", "  q(func: uid(1)) {", "", "a }", "}"}, "answer: {|  q(func: uid(1)) {||a }|}\n"},
		"no braces":      {[]string{"schema", ""}, "answer: schema\n"},
		"never right":    {[]string{"{ q ; }"}, "answer: { q ; }\n"},
		"dropped":        {[]string{"{ q(", "^C", "^C", "{ b() }"}, "answer: { b() }\n"},
		"end in a query": {[]string{"{ q("}, ""},
		"variables": {
			[]string{`\vars $a = 1`, `\vars b=x = y`, `\vars c=3`, `\vars $c=`, `\vars`, `query q($b: string) { q(func: eq(n, $b)) { n } }`},
			"$a=1\n$b=x = y\n$given=0\nanswer $b=x = y: query q($b: string) { q(func: eq(n, $b)) { n } }\n",
		},
		"explain":    {[]string{`\explain { a() `, "}", `\explain`}, "explain: { a()|}\nexplain: { a()|}\n"},
		"profile":    {[]string{"{ a() }", `\profile`}, "answer: { a() }\nprofile: { a() }\n"},
		"no last":    {[]string{`\explain`}, "There is no last query; write one after \\explain.\n"},
		"schema":     {[]string{`\schema`, `\schema a b`}, "schema: schema {}\nschema: schema(pred: [<a>, <b>]) {}\n"},
		"quit":       {[]string{`\quit`, "{ a() }"}, ""},
		"no command": {[]string{`\drop`}, "! there is no command \\drop; \\help lists the commands\n"},
		"no value":   {[]string{`\vars a`, `\timing often`}, "! write \\vars NAME=VALUE\n! write \\timing on or \\timing off\n"},
		"mutation":   {[]string{"{ set {", `_:a <b> "}" .`, "} }"}, "! this prompt cannot change data; use dragg mutate or dragg schema\n"},
		"help":       {[]string{`\help`}, help},
		"long": {
			slices.Concat([]string{"{"}, slices.Repeat([]string{strings.Repeat("#", 1<<15)}, 8), []string{"{ b() }"}),
			"! query is larger than 256 KiB; use --file\nanswer: { b() }\n",
		},
	} {
		got, _ := runPrompt(t, executorFunc(echoRequest), c.lines...)
		if strings.TrimRight(got, "\n") != strings.TrimRight(c.want, "\n") {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, c.want)
		}
	}
}

func TestPromptModes(t *testing.T) {
	l := &preparedLines{lines: []string{"{ a() }", `\profile { b() }`, `\explain { c() }`}}
	var out strings.Builder
	p := New(Config{Lines: l, Executor: executorFunc(echoRequest), Out: &out, Err: marked{&out}, Interrupts: make(chan os.Signal), Mode: ModeExplain})
	if err := p.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"explain: { a() }", "profile: { b() }", "explain: { c() }"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is not in %q", want, out.String())
		}
	}
	if want := []string{"{ a() }", `\profile { b() }`, "{ c() }"}; !slices.Equal(l.remembered, want) {
		t.Errorf("remembered %q", l.remembered)
	}
}

func TestPromptContinuesAfterError(t *testing.T) {
	fails := executorFunc(func(_ context.Context, q Request) (string, error) {
		if q.Text == "{ bad() }" {
			return "", errors.New("line 1 column 3: bad")
		}
		return "good\n", nil
	})
	if got, _ := runPrompt(t, fails, "{ bad() }", "{ q() }"); got != "! line 1 column 3: bad\ngood\n\n" {
		t.Errorf("got %q", got)
	}
}

func TestPromptRemembersWholeQueries(t *testing.T) {
	_, l := runPrompt(t, executorFunc(echoRequest), "{ # all", "q(func: eq(name, \"a", "b\")) }", `\explain {`, "a() }", `\schema name`, "{ q(", "^C", "   ")
	want := []string{`\timing off`, `{ q(func: eq(name, "a\nb")) }`, `\explain { a() }`, `\schema name`}
	if !slices.Equal(l.remembered, want) {
		t.Errorf("remembered %q", l.remembered)
	}
	if got := strings.Join(l.prompts[1:4], "|"); got != "dragg> |   ... |   ... " {
		t.Errorf("prompts %q", got)
	}
}

// Ctrl-C cancels only the running query. A Ctrl-C before the query has no effect on it.
func TestPromptCancels(t *testing.T) {
	interrupts := make(chan os.Signal, 1)
	interrupts <- os.Interrupt // this Ctrl-C arrives before any query
	asked := 0
	waits := executorFunc(func(ctx context.Context, _ Request) (string, error) {
		if asked++; asked > 1 {
			return "second\n", ctx.Err()
		}
		if ctx.Err() != nil {
			t.Error("an earlier Ctrl-C cancelled the query")
		}
		interrupts <- os.Interrupt
		<-ctx.Done()
		return "", ctx.Err()
	})
	var out strings.Builder
	l := &preparedLines{lines: []string{"{ a() }", "{ b() }"}}
	if err := New(Config{Lines: l, Executor: waits, Out: &out, Err: marked{&out}, Interrupts: interrupts}).Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := out.String(); !strings.Contains(got, "! cancelled\nsecond\n(") {
		t.Errorf("got %q", got)
	}
}

func TestPromptEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	ends := executorFunc(func(ctx context.Context, _ Request) (string, error) {
		cancel()
		return "", ctx.Err()
	})
	var out strings.Builder
	l := &preparedLines{lines: []string{"{ a() }", "{ b() }"}}
	if err := New(Config{Lines: l, Executor: ends, Out: &out, Err: &out, Interrupts: make(chan os.Signal)}).Run(ctx); err != nil {
		t.Fatal(err)
	}
	if len(l.lines) != 1 || strings.Count(out.String(), "\n") != 1 {
		t.Errorf("after the end %d lines remain; output %q", len(l.lines), out.String())
	}
}
