// Package seed is the source of all random choices of tests, so that a run can be repeated.
//
// The seed is 1, unless the flag -seed or the environment variable SEED sets another. The variable reaches the tests of all
// packages in one command; make test-long sets it to a random number. A test that fails prints the command that repeats it.
package seed

import (
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"testing"
)

var seedFlag = defineFlag()

// defineFlag defines -seed, except in other modules. Their tests import this package through the conformance tests, and may have a
// flag of this name.
func defineFlag() *string {
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Path != "dragg" {
		return new(string)
	}
	return flag.String("seed", "", "seed of the random choices of tests (default $SEED, or 1)")
}

// seeded contains the running tests that have requested the seed.
var seeded = new(sync.Map)

// Of returns the seed of this run. If t fails, it logs the command that repeats t.
func Of(t testing.TB) uint64 {
	t.Helper()
	text := *seedFlag
	if text == "" {
		text = os.Getenv("SEED")
	}
	if text == "" {
		text = "1"
	}
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		t.Fatalf("the seed must be a whole number that is not negative: %v", err)
	}
	if _, again := seeded.LoadOrStore(t, true); !again {
		t.Cleanup(func() {
			seeded.Delete(t)
			if t.Failed() {
				t.Logf("to repeat this run: %s", command(t.Name(), seed, os.Args[1:]))
			}
		})
	}
	return seed
}

// Rand returns a generator whose numbers depend only on the seed and on the name of t. It is not safe for concurrent use.
func Rand(t testing.TB) *rand.Rand {
	t.Helper()
	return Stream(t, 0)
}

// Stream is like Rand, but returns other numbers for each n. Use it for the goroutines or rounds of a test.
func Stream(t testing.TB, n uint64) *rand.Rand {
	t.Helper()
	h := fnv.New64a()
	h.Write([]byte(t.Name()))
	return rand.New(rand.NewPCG(Of(t), h.Sum64()+n))
}

// command returns the command that runs the named test with the seed. args are the arguments of the test program.
func command(name string, seed uint64, args []string) string {
	levels := strings.Split(name, "/")
	for i, level := range levels {
		levels[i] = "^" + regexp.QuoteMeta(level) + "$"
	}
	line := fmt.Sprintf("SEED=%d go test -tags systest -count 1 -run '%s' %s", seed, strings.Join(levels, "/"), packageDir())
	if Long() {
		line = "TEST_LONG=1 " + line
	}
	var own []string
	for i := 0; i < len(args); i++ {
		switch {
		case args[i] == "-seed":
			i++
		case !strings.HasPrefix(args[i], "-test.") && !strings.HasPrefix(args[i], "-seed="):
			own = append(own, args[i])
		}
	}
	if len(own) > 0 {
		line += " -args " + strings.Join(own, " ")
	}
	return line
}

// packageDir returns the directory of the tested package, relative to the root of the module.
func packageDir() string {
	dir, err := os.Getwd()
	if err != nil {
		return "."
	}
	for root := dir; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
			return "." + filepath.ToSlash(strings.TrimPrefix(dir, root))
		}
	}
	return dir
}
