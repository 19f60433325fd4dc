package cli

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
)

// settings runs a command that has flags of several types. It returns the values of all flags except --lanes.
func settings(t *testing.T, args []string, env map[string]string, file string) (string, error) {
	t.Helper()
	for name, value := range env {
		t.Setenv(name, value)
	}
	if file != "" {
		path := filepath.Join(t.TempDir(), "dragg.yaml")
		if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
		args = append(args, "--config", path)
	}
	var name, seen string
	var n int
	var wait time.Duration
	var memory Size
	var paths []string
	cmd := &cobra.Command{
		Use: "test", SilenceErrors: true, SilenceUsage: true,
		RunE: func(*cobra.Command, []string) error {
			seen = strings.Join([]string{name, wait.String(), memory.String(), strings.Join(paths, "+")}, " ")
			return nil
		},
	}
	f := cmd.Flags()
	f.StringVar(&name, "data-dir", "default", "")
	f.IntVar(&n, "lanes", 4, "")
	f.DurationVar(&wait, "wait", time.Second, "")
	memory = 1 << 30
	f.Var(&memory, "memory", "")
	f.StringSliceVar(&paths, "files", nil, "")
	Configurable(cmd)
	cmd.SetArgs(args)
	err := cmd.Execute()
	return seen, err
}

// The command line takes precedence over the environment, the environment over the file, and the file over the default.
func TestSettingsPrecedence(t *testing.T) {
	file := "data-dir: file\nwait: 3s\nmemory: 3MiB\nfiles: f1,f2\nlanes: 7\n"
	env := map[string]string{"DRAGG_DATA_DIR": "env", "DRAGG_WAIT": "2s", "DRAGG_FILES": "e1,e2"}
	for name, c := range map[string]struct {
		args []string
		env  map[string]string
		file string
		want string
	}{
		"nothing":          {nil, nil, "", "default 1s 1GiB "},
		"the file":         {nil, nil, file, "file 3s 3MiB f1+f2"},
		"a list":           {nil, nil, "files: [f1, f2]\ndata-dir:\n", "default 1s 1GiB f1+f2"},
		"the environment":  {nil, env, file, "env 2s 3MiB e1+e2"},
		"flags":            {[]string{"--data-dir=flag", "--files", "a,b", "--memory", "2GiB"}, env, file, "flag 2s 2GiB a+b"},
		"a flag's default": {[]string{"--data-dir=default"}, env, file, "default 2s 3MiB e1+e2"},
		"an empty variable is ignored": {
			nil, map[string]string{"DRAGG_DATA_DIR": ""}, "", "default 1s 1GiB ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got, err := settings(t, c.args, c.env, c.file); err != nil || got != c.want {
				t.Errorf("%q, %v; want %q", got, err, c.want)
			}
		})
	}
}

// An environment variable can contain the name of the configuration file.
func TestFileFromTheEnvironment(t *testing.T) {
	path := filepath.Join(t.TempDir(), "dragg.yaml")
	if err := os.WriteFile(path, []byte("data-dir: there\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := settings(t, nil, map[string]string{"DRAGG_CONFIG": path}, ""); err != nil || !strings.HasPrefix(got, "there ") {
		t.Errorf("%q %v", got, err)
	}
}

// The error lists all invalid settings, each with the place where it was set.
func TestInvalidSettings(t *testing.T) {
	for name, c := range map[string]struct {
		env  map[string]string
		file string
		want []string
	}{
		"an unknown name":    {nil, "data-dri: x\nlines: 3\n", []string{"dragg.yaml", `no flag "data-dri"`, `no flag "lines"`}},
		"a wrong value":      {map[string]string{"DRAGG_LANES": "many"}, "wait: soon\n", []string{"DRAGG_LANES: --lanes", "dragg.yaml: --wait"}},
		"a size":             {map[string]string{"DRAGG_MEMORY": "lots"}, "", []string{"DRAGG_MEMORY", `"lots" is not a size`}},
		"a list":             {nil, "data-dir: [a, b]\n", []string{"dragg.yaml", "data-dir must be one value"}},
		"an unknown empty":   {nil, "data-dri:\n", []string{`no flag "data-dri"`}},
		"no yaml":            {nil, "data-dir: [", []string{"dragg.yaml"}},
		"no file":            {map[string]string{"DRAGG_CONFIG": "/nowhere/dragg.yaml"}, "", []string{"--config", "/nowhere/dragg.yaml"}},
		"the file in itself": {nil, "config: other.yaml\nunknown: 1\n", []string{`no flag "unknown"`}},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := settings(t, nil, c.env, c.file)
			if err == nil {
				t.Fatal("invalid settings were accepted")
			}
			for _, want := range c.want {
				if !strings.Contains(err.Error(), want) {
					t.Errorf("%v does not contain %s", err, want)
				}
			}
		})
	}
}

func TestLogFlags(t *testing.T) {
	for _, c := range []struct {
		level, format string
		want          string // part of the expected warning in the log; "" if no warning is expected
		fails         bool
	}{
		{"info", "text", "level=WARN msg=hello", false},
		{"warn", "json", `"msg":"hello"`, false},
		{"ERROR", "text", "", false},
		{"loud", "text", "", true},
		{"info", "xml", "", true},
	} {
		var out bytes.Buffer
		f := LogFlags{c.level, c.format}
		lg, err := f.Logger(&out)
		if (err != nil) != c.fails {
			t.Errorf("%+v: %v", f, err)
			continue
		}
		if err == nil {
			lg.Log(t.Context(), slog.LevelWarn, "hello")
			if !strings.Contains(out.String(), c.want) || c.want == "" && out.Len() > 0 {
				t.Errorf("%+v: %q", f, out.String())
			}
		}
	}
}

// The environment variables that set flags of dragg up have no effect on the nodes that it starts.
func TestNodesDoNotInheritSettings(t *testing.T) {
	if got := WithoutSettings([]string{"HOME=/h", "DRAGG_ZEROS=3", "PATH=/bin"}); strings.Join(got, " ") != "HOME=/h PATH=/bin" {
		t.Error(got)
	}
}
