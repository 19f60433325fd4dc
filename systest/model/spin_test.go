package model

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/internal/seed"
)

// requireSpin skips the test of a scenario or switch that is not part of this run, or that lacks a program outside of CI.
func requireSpin(t *testing.T, name string) {
	t.Helper()
	if testing.Short() || !seed.Long() && !slices.Contains(quick, name) {
		t.Skip("runs in make test-models and make test-long")
	}
	for _, program := range []string{"spin", "gcc"} {
		_, err := exec.LookPath(program)
		if err != nil && os.Getenv("CI") == "" {
			t.Skipf("%v: install the package %s", err, program)
		}
		if err != nil {
			t.Fatalf("%v: install the package %s, as .ci/run does", err, program)
		}
	}
}

// maxDepth is far above the number of steps of any search.
const maxDepth = 100_000

// search is the output of a verifier that spin has generated.
type search string

// runSearch generates the verifier of a scenario with further definitions of the preprocessor, and runs it.
func runSearch(t *testing.T, s scenario, depthLimit int, definitions ...string) search {
	t.Helper()
	dir := t.TempDir()
	for name, text := range readModels(t) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(program string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, out)
		}
		return string(out)
	}
	args := []string{"-D" + s.name}
	for _, d := range definitions {
		args = append(args, "-D"+d)
	}
	optimization := "-O1"
	if len(definitions) > 0 || slices.Contains(quick, s.name) {
		optimization = "-O0" // a search that is small or ends at a violation takes less time than its compilation
	}
	run("spin", append(args, "-a", s.file)...)
	run("gcc", optimization, "-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=2000", "-o", "pan", "pan.c")
	// -E permits states in which a process waits forever, such as for a lost message.
	return search(run(filepath.Join(dir, "pan"), "-E", "-n", "-m"+strconv.Itoa(depthLimit)))
}

// readModels returns the texts of the Promela files, by name.
func readModels(t *testing.T) map[string]string {
	t.Helper()
	names, err := filepath.Glob("*.pml")
	if err != nil || len(names) == 0 {
		t.Fatalf("found no models: %v", err)
	}
	texts := map[string]string{}
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = string(text)
	}
	return texts
}

// hasPassed reports whether the search has visited every state, and has found no error. A verifier that reaches its limit of depth or memory
// also reports 0 errors.
func (s search) hasPassed() bool {
	isIncomplete := regexp.MustCompile(`depth too small|Search not completed|MEMLIM|out of memory`).MatchString(string(s))
	return !isIncomplete && strings.Contains(string(s), "Full statespace search") && strings.Contains(string(s), ", errors: 0\n")
}

// hasViolation reports whether the search has ended at a property, and not at another error such as an index out of range.
func (s search) hasViolation() bool {
	return regexp.MustCompile(`assertion violated +!\(violated\)`).MatchString(string(s))
}

func (s search) hasReached(goal string) bool {
	return strings.Contains(string(s), "reached "+goal+"\n")
}

// states returns the number of visited states, or 0 if the output lacks it.
func (s search) states() int {
	m := regexp.MustCompile(`(\d+) states, stored`).FindStringSubmatch(string(s))
	if m == nil {
		return 0
	}
	n, _ := strconv.Atoi(m[1]) // digits
	return n
}
