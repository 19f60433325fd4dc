package command

import (
	"context"
	"io"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/cmd/internal/cli"
	"dragg/internal/ports"
)

// If a flag or the number of arguments is wrong, the error contains the usage. Errors of the command itself do not contain it.
func TestUsage(t *testing.T) {
	run := func(args ...string) string {
		cmd := Root()
		cmd.SetArgs(args)
		cmd.SilenceUsage, cmd.SilenceErrors = true, true
		err := execute(context.Background(), cmd)
		if err == nil {
			t.Fatalf("%v: no error", args)
		}
		return err.Error()
	}
	const usage = "\nusage: dragg cluster move PREDICATE GROUP [flags] (see dragg cluster move --help)"
	for _, args := range [][]string{{"name"}, {"name", "2", "3"}, {"--no-such-flag"}, {"name", "2", "--namespace", "x"}} {
		if got := run(append([]string{"cluster", "move"}, args...)...); !strings.HasSuffix(got, usage) {
			t.Errorf("%v: %s", args, got)
		}
	}
	if got := run("cluster", "move", "name", "x"); strings.Contains(got, "usage") {
		t.Error(got)
	}
}

// A signal is an error of a command that it interrupts, and ends a command that runs until it is stopped.
func TestInterruptedCommand(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	dir := t.TempDir()
	for _, c := range []struct {
		args        string
		interrupted bool
	}{
		{"backup --to " + dir, true},
		{"restore --from " + dir, true},
		{"export --to " + dir, true},
		{"live --files " + dir, true},
		{"changes --after 1m", true},
		{"changes --follow", false},
		{"mcp", false},
		{"alpha --port-offset 20000 --data " + dir + "/alpha", false},
	} {
		cmd := Root()
		cmd.SilenceUsage, cmd.SilenceErrors = true, true
		cmd.SetErr(io.Discard)
		cmd.SetOut(io.Discard)
		cmd.SetArgs(strings.Fields(c.args))
		err := execute(ctx, cmd)
		if isError := err != nil; isError != c.interrupted || isError && !strings.HasPrefix(err.Error(), "interrupted: ") {
			t.Errorf("%s: %v", c.args, err)
		}
	}
}

// Every flag of these commands has a help text, and no two flags of a command have the same environment variable.
func TestFlagsOfEveryCommand(t *testing.T) {
	for _, cmd := range []*cobra.Command{Zero(), Alpha(), Up(), Live(), Query(), Mutate(), Schema(), MCP()} {
		seen := map[string]string{}
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if f.Usage == "" {
				t.Errorf("%s --%s has no help", cmd.Name(), f.Name)
			}
			if other, ok := seen[cli.EnvName(f.Name)]; ok {
				t.Errorf("%s: --%s and --%s share a variable", cmd.Name(), f.Name, other)
			}
			seen[cli.EnvName(f.Name)] = f.Name
		})
		if cmd.Short == "" || cmd.RunE == nil {
			t.Errorf("%s has no description", cmd.Name())
		}
	}
}

// If an address is wrong, the command fails within seconds, and the error contains the next step. The test uses a port on which
// no server runs, and the port of another service.
func TestWrongAddress(t *testing.T) {
	other := httptest.NewServer(nil)
	defer other.Close()
	http := strings.TrimPrefix(other.URL, "http://")
	schema := filepath.Join("..", "..", "examples", "film", "film.schema")
	closed := ports.Address(t)
	for _, address := range []string{closed, http} {
		for _, args := range [][]string{{"query", "{ q(func: uid(1)) { uid } }"}, {"mutate", "{}"}, {"schema"}} {
			_, err := runDragg(append(args, "--alpha", address)...)
			if err == nil || !strings.HasPrefix(err.Error(), "no Alpha responds at "+address+": check that") {
				t.Errorf("%v at %s: %v", args, address, err)
			}
		}
	}
	_, alpha := fakeAlpha(t)
	_, err := runDragg("live", "--schema", schema, "--alpha", alpha, "--zero", closed)
	if err == nil || !strings.HasPrefix(err.Error(), "no Zero responds at "+closed+": give the address") {
		t.Error(err)
	}
	if _, err := runDragg("cluster", "nodes", "--zero", other.URL); err == nil || !strings.Contains(err.Error(), "not from a Zero") {
		t.Error(err)
	}
	if _, err := runDragg("cluster", "nodes", "--zero", closed); err == nil ||
		!strings.HasPrefix(err.Error(), "no Zero responds at http://"+closed+"/v1/nodes: check that") {
		t.Error(err)
	}
}

// An environment variable sets flags of the same type in all commands, and at most one flag of each command.
func TestEnvironmentVariablesAreConsistent(t *testing.T) {
	kinds := map[string][]string{}
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		flagOf := map[string]string{}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if other, ok := flagOf[cli.FlagVariable(f)]; ok {
				t.Errorf("%s sets --%s and --%s of %s", cli.FlagVariable(f), other, f.Name, cmd.CommandPath())
			}
			flagOf[cli.FlagVariable(f)] = f.Name
			if kind := f.Value.Type(); !slices.Contains(kinds[cli.FlagVariable(f)], kind) {
				kinds[cli.FlagVariable(f)] = append(kinds[cli.FlagVariable(f)], kind)
			}
		})
		for _, c := range cmd.Commands() {
			visit(c)
		}
	}
	visit(Root())
	for name, k := range kinds {
		if len(k) > 1 {
			t.Errorf("%s sets flags of the types %v", name, k)
		}
	}
}
