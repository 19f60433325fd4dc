package command

import (
	"cmp"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dragg/cmd/internal/cli"
)

// An earlier name sets its successor from the command line, the environment and the file, with the usual precedence.
func TestOldFlags(t *testing.T) {
	for _, c := range []struct{ command, arg, variable, file, flag, want, warning string }{
		{"alpha", "--limit-mutation=1", "DRAGG_LIMIT_MUTATION_QUADS=2", "", "limit-mutation-quads", "1", "--limit-mutation"},
		{"alpha", "--limit-mutation-quads=1", "DRAGG_LIMIT_MUTATION=2", "", "limit-mutation-quads", "1", ""},
		{"alpha", "", "DRAGG_LIMIT_MUTATION=2", "limit-mutation-quads: 3", "limit-mutation-quads", "2", "DRAGG_LIMIT_MUTATION"},
		{"alpha", "", "", "limit-mutation: 3", "limit-mutation-quads", "3", "limit-mutation"},
		{"alpha", "", "", "limit-mutation: 3\nlimit-mutation-quads: 4", "limit-mutation-quads", "4", ""},
		{"up", "--limit-query-answer=1MiB", "", "", "limit-response-size", "1MiB", "--limit-query-answer"},
		{"up", "--limit-query-recurse=5", "", "", "limit-query-recurse-depth", "5", "--limit-query-recurse"},
		{"up", "--limit-request=256MiB", "", "", "limit-request-size", "256MiB", "--limit-request"},
		{"up", "", "DRAGG_ZEROS=3", "", "zeros", "3", "DRAGG_ZEROS"},
		{"up", "", "DRAGG_ZEROS=z1:5080", "", "zeros", "1", ""},
		{"debug list", "", "DRAGG_TOKEN=exact:Ann", "", "token", "exact:Ann", "DRAGG_TOKEN"},
		{"debug list", "", "DRAGG_TOKEN=of.a.login", "", "token", "", ""},
		{"live", "--skipped=x", "", "", "skipped-file", "x", "--skipped"},
		{"cluster rebalance policy", "--least-gain=25", "", "", "min-gain", "2.5 %", "--least-gain"},
		{"cluster rebalance policy", "", "DRAGG_LEAST_BYTES=1GiB", "", "min-bytes", "1GiB", "DRAGG_LEAST_BYTES"},
	} {
		path := filepath.Join(t.TempDir(), "dragg.yaml")
		if err := os.WriteFile(path, []byte(c.file), 0o600); err != nil {
			t.Fatal(err)
		}
		cmd, _, err := Root().Find(strings.Fields(c.command))
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.ParseFlags(append(strings.Fields(c.arg), "--config", path)); err != nil {
			t.Fatal(err)
		}
		renames, err := cli.Fill(cmd.Flags(), func(name string) (string, bool) {
			value, ok := strings.CutPrefix(c.variable, name+"=")
			if !ok {
				return "", false
			}
			return value, true
		})
		var warned []string
		for _, r := range renames {
			warned = append(warned, r.Old)
		}
		f := cmd.Flags().Lookup(c.flag)
		if err != nil || f.Value.String() != c.want || !slices.Equal(warned, strings.Fields(c.warning)) || c.warning != "" && !f.Changed {
			t.Errorf("%+v: value %s, warnings %v, error %v", c, f.Value, renames, err)
		}
	}
}

// Earlier commands and flags work, warn once, and are missing in the help.
func TestOldNamesWarnAndAreHidden(t *testing.T) {
	zero := someZero(t)
	for args, successor := range map[string]string{
		"cluster add": `successor="dragg cluster join-command"`,
		"cluster rebalance policy --least-gain 5 --least-gain 6": "successor=--min-gain",
	} {
		var warnings strings.Builder
		cmd := Root()
		cmd.SetErr(&warnings)
		if _, failure := run(t, cmd, "", append(strings.Fields(args), "--zero", zero)...); failure != "" || strings.Count(warnings.String(), successor) != 1 {
			t.Errorf("%s: error %q, warnings %q", args, failure, warnings.String())
		}
	}
	for args, old := range map[string]string{"cluster --help": "promote", "alpha --help": "limit-query-answer"} {
		if help, _ := run(t, Root(), "", strings.Fields(args)...); help == "" || strings.Contains(help, old) {
			t.Errorf("%s: %s", args, help)
		}
	}
}

// Only a variable that no command reads causes a warning. It names the nearest variable, and omits the value.
func TestUnknownVariables(t *testing.T) {
	for entry, want := range map[string]string{
		"DRAGG_MEMROY_LIMIT=secret":            "DRAGG_MEMORY_LIMIT",
		"DRAGG_LIMIT_MUTATION_QUAD=secret":     "DRAGG_LIMIT_MUTATION_QUADS",
		"DRAGG_PORT_OFSET=secret":              "DRAGG_PORT_OFFSET",
		"DRAGG_MEMORY=secret":                  "DRAGG_MEMORY_LIMIT",
		"DRAGG_PORT=8080":                      "DRAGG_",
		"HOME=/":                               "",
		"DRAGG_CREDS=secret":                   "",
		"DRAGG_LOCAL_ZEROS=3":                  "",
		"DRAGG_LIMIT_MUTATION=1":               "",
		"DRAGG_PORT=tcp://10.0.0.1:80":         "",
		"DRAGG_ZERO_SERVICE_HOST=10.0.0.1":     "",
		"DRAGG_SERVICE_PORT_HTTP=8080":         "",
		"DRAGG_ALPHA_PORT_8080_TCP_PROTO=tcp":  "",
		"DRAGG_ALPHA_PORT_8080_TCP=tcp://a:80": "",
	} {
		var b strings.Builder
		cli.WarnOfUnknownVariables(slog.New(slog.NewTextHandler(&b, nil)), Root, []string{entry})
		if log := b.String(); want == "" && log != "" || want != "" && !strings.Contains(log, "nearest="+want) || strings.Contains(log, "secret") {
			t.Errorf("%s: %s", entry, cmp.Or(log, "no warning"))
		}
	}
}

// A client warns about a misspelt variable, but not about one of the script that runs it. A server warns about both.
func TestVariablesOfScripts(t *testing.T) {
	environment := []string{"DRAGG_ALPAH=a:9080", "DRAGG_BIN=bin"}
	for name, want := range map[string][]string{"query": environment[:1], "alpha": environment} {
		cmd, _, err := Root().Find([]string{name})
		if err != nil {
			t.Fatal(err)
		}
		if got := cli.VariablesFor(cmd, Root, environment); !slices.Equal(got, want) {
			t.Errorf("dragg %s may warn about %q, want %q", name, got, want)
		}
	}
}
