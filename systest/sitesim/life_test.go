package sitesim

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"dragg/internal/seed"
	"dragg/internal/simtime"
	"dragg/schema"
)

var (
	lifeRuns    = flag.Int("lives", seed.Rounds(3, 15), "number of scripts of TestLife, beginning with that of -seed")
	lifeTime    = flag.Duration("life-time", 0, "draw further scripts until this time has passed")
	lifeSteps   = flag.Int("life-steps", 80, "number of steps in a script")
	lifeScript  = flag.String("script", "", "steps that TestLife runs instead of random ones, separated by semicolons")
	lifeWeights = flag.String("life-weights", "", "other weights for kinds of steps, such as drift=50,crash=0")
	lifeShrink  = flag.Bool("shrink", true, "shorten the script of a failure")
)

// A cluster loses and invents nothing during its life. A seed draws a script of the things that users and operators do. After each
// step, the test compares all sites with a simple model. It shortens a script that fails, and prints the command that runs it.
// The scripts of even seeds also write in Cypher.
func TestLife(t *testing.T) {
	if *lifeScript != "" {
		runLife(t, strings.Split(*lifeScript, ";"))
		return
	}
	first, began := seed.Of(t), time.Now()
	for n := first; n < first+uint64(*lifeRuns) || time.Since(began) < *lifeTime; n++ {
		script := drawScript(rand.New(rand.NewPCG(n, 0)), *lifeSteps, n%2 == 0)
		if t.Run(fmt.Sprint(n), func(t *testing.T) { runLife(t, script) }) {
			continue
		}
		if *lifeShrink {
			script = shrink(t, script)
		}
		t.Fatalf("to repeat the failure of seed %d: go test ./systest/sitesim -run 'TestLife$' -v -args -script '%s'", n, strings.Join(script, "; "))
	}
}

// Scripts that once failed pass.
func TestFormerLives(t *testing.T) {
	text, err := os.ReadFile("testdata/lives.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if name, script, ok := strings.Cut(line, ": "); ok && !strings.HasPrefix(line, "#") {
			t.Run(name, func(t *testing.T) { runLife(t, strings.Split(script, ";")) })
		}
	}
}

// runLife runs a script in simulated time.
func runLife(t *testing.T, script []string) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		l := newLife(t, dir, strings.TrimSpace(script[0]) == "secure")
		for _, line := range script {
			l.run(line)
		}
		if l.drift != nil {
			l.run("agree")
		}
		if l.cut == nil {
			l.awaitEqual()
		}
	})
}

// run runs a step, and compares the sites with the model.
func (l *life) run(line string) {
	l.step++
	verb, args, _ := strings.Cut(strings.TrimSpace(line), " ")
	must := func(verb string, err error) {
		if err != nil {
			l.Fatalf("step %d failed at %s: %q: %v", l.step, verb, strings.TrimSpace(line), err)
		}
	}
	all := slices.Concat(driftSteps, steps, cypherSteps)
	k := slices.IndexFunc(all, func(s stepKind) bool { return s.verb == verb })
	if k < 0 {
		l.Fatalf("step %d: unknown verb in %q", l.step, line)
	}
	if k >= len(driftSteps) {
		must("agree", l.endDrift())
	}
	must(verb, all[k].run(l, strings.Fields(args)))
	must(verb, l.check())
	time.Sleep(10 * time.Millisecond) // the next write is a later one at every site
}

// arguments are the words after the verb of a step.
type arguments []string

// number returns an argument as a number, or 0 if it is missing.
func (a arguments) number(i int) int {
	if i >= len(a) {
		return 0
	}
	n, _ := strconv.Atoi(a[i]) // 0 is a valid choice for every argument
	return n
}

// stepKind is something that users or operators do. A step that is not possible in the present state does nothing, so that any
// part of a script is a script.
type stepKind struct {
	verb string
	// args has a letter for each argument: s a site, n the label of a graph node, m one of the first two labels,
	// p a predicate, t a predicate or a companion, k a number from 0 to 9.
	args   string
	weight int
	run    func(*life, arguments) error
}

var steps = []stepKind{
	{"secure", "", 0, func(*life, arguments) error { return nil }}, // as the first step: the clusters have access control

	{"create", "sn", 24, (*life).create},
	{"set", "snpkk", 70, (*life).set},
	{"delete", "snpk", 14, (*life).deleteOne},
	{"clear", "snp", 8, (*life).clear},
	{"delete-node", "sn", 4, (*life).deleteNode},
	{"graphql", "snk", 2, (*life).deleteByGraphQL},
	{"overtake", "snpkk", 8, (*life).overtake},
	{"isolation", "", 2, (*life).toggleIsolation},
	{"large", "s", seed.Rounds(0, 1), (*life).large},

	{"type", "pk", 10, (*life).changeType},
	{"list", "p", 7, (*life).toggleList},
	{"lang", "p", 4, (*life).toggleLang},
	{"index", "sp", 10, (*life).toggleIndex},
	{"term", "sp", 3, (*life).addTermIndex},
	{"drop", "sp", 3, (*life).dropPredicate},
	{"drop-data", "k", 1, (*life).dropData},

	{"move", "st", 6, (*life).move},
	{"split", "stn", 5, (*life).split},
	{"join-parts", "stk", 5, (*life).joinParts},
	{"pin", "stk", 2, (*life).pin},
	{"replace", "sk", 2, (*life).replaceNode},
	{"crash", "sk", 3, (*life).crash},
	{"restart", "s", 2, (*life).restart},
	{"wait", "k", 2, (*life).wait},

	{"backup", "sk", 8, (*life).backUp},
	{"restore", "k", 3, (*life).restore},
	{"restore-part", "sp", 4, (*life).restorePredicate},
	{"export", "sk", 2, (*life).exportAndLoad},

	{"join", "s", 5, (*life).addSite},
	{"cut", "s", 4, (*life).cutOff},
	{"heal", "", 2, func(l *life, _ arguments) error { return l.heal() }},
	{"leave", "sk", 2, (*life).removeSite},
	{"home", "spk", 3, (*life).setHome},
	{"failover", "spk", 1, (*life).failOver},
	{"drift", "pk", 3, (*life).beginDrift},
	{"agree", "", 0, func(*life, arguments) error { return nil }}, // only ends a drift

	{"user", "s", 3, (*life).addUser},
	{"rule", "sn", 3, (*life).toggleRule},
	{"tenant", "sk", 3, (*life).addTenant},
	{"drop-tenant", "s", 1, (*life).dropTenant},
	{"restore-tenant", "s", 2, (*life).restoreTenant},

	{"mark", "s", 6, (*life).mark},
	{"past", "k", 6, (*life).queryPast},
	{"stream", "s", 4, func(l *life, a arguments) error { return l.compareStream(l.site(a)) }},
}

// cypherSteps are the steps that only scripts with the predicates of Cypher have. In these, set and delete write in Cypher too.
var cypherSteps = []stepKind{
	{"cypher-create", "snmkk", 10, (*life).createByCypher},
	{"relate", "smmkk", 24, (*life).relate},
	{"amend", "skkk", 12, (*life).amend},
	{"unrelate", "sk", 20, (*life).unrelate},
	{"detach", "sn", 5, (*life).detach},
	{"contend", "mmkk", 6, (*life).contend},
}

// driftSteps are the steps that do not end a drift.
var driftSteps = []stepKind{
	{"set-at", "skkk", 20, inDrift((*life).setAt)},
	{"delete-at", "skk", 8, inDrift((*life).deleteAt)},
	{"type-at", "sk", 6, inDrift((*life).changeTypeAt)},
	{"list-at", "s", 3, inDrift((*life).makeListAt)},
	{"lang-at", "s", 3, inDrift((*life).toggleLangAt)},
	{"link", "sk", 5, inDrift((*life).setLink)},
	{"pause", "k", 8, (*life).pause},
	{"move", "sp", 1, (*life).move},
	{"crash", "sk", 1, (*life).crash},
}

// driftLength is the number of steps that drawScript adds to a drift.
const driftLength = 20

// drawScript returns a random script. It uses few predicates and omits some kinds of steps, so that the others meet more often.
func drawScript(rng *rand.Rand, n int, usesCypher bool) (script []string) {
	if rng.IntN(4) == 0 {
		script = append(script, "secure")
	}
	predicates, kinds := drawPredicates(rng), steps
	if usesCypher { // the other scripts keep the formats and the paths of a database without Cypher
		predicates, kinds = []string{predicates[0], anyPredicate, parallelPredicate, parallelPredicate}, slices.Concat(steps, cypherSteps)
	}
	draw, drawInDrift := newUrn(rng, kinds, predicates), newUrn(rng, driftSteps, predicates)
	script = append(script, "create 0 n0", "create 0 n1")
	for len(script) < n {
		line := draw()
		script = append(script, line)
		for i := 0; i < driftLength && strings.HasPrefix(line, "drift "); i++ {
			script = append(script, drawInDrift())
		}
	}
	return script
}

func drawPredicates(rng *rand.Rand) []string {
	predicates := slices.Sorted(maps.Keys(firstDefinitions))
	rng.Shuffle(len(predicates), func(i, j int) { predicates[i], predicates[j] = predicates[j], predicates[i] })
	return append(predicates[:1+rng.IntN(4)], []string{"a", "b", "c"}[rng.IntN(3)])
}

// newUrn returns a function that draws a step. It omits a quarter of the rare kinds.
func newUrn(rng *rand.Rand, kinds []stepKind, predicates []string) func() string {
	var urn []stepKind
	for _, s := range kinds {
		if _, rest, ok := strings.Cut(","+*lifeWeights, ","+s.verb+"="); ok {
			s.weight = arguments(strings.Split(rest, ",")).number(0)
		}
		if omit := rng.IntN(4) == 0; !omit || s.weight >= 20 || len(urn) == 0 && s.weight > 0 {
			urn = append(urn, slices.Repeat([]stepKind{s}, s.weight)...)
		}
	}
	return func() string {
		s := urn[rng.IntN(len(urn))]
		words := []string{s.verb}
		for _, arg := range s.args {
			at, n, p, k := rng.IntN(maxSites), rng.IntN(labels), predicates[rng.IntN(len(predicates))], rng.IntN(10)
			tablet := p
			if p == parallelPredicate {
				tablet = []string{p, schema.FromName(p), schema.ToName(p)}[k%3]
			}
			words = append(words, map[rune]string{
				's': fmt.Sprint(at), 'n': fmt.Sprint("n", n), 'm': fmt.Sprint("n", n%2), 'p': p, 't': tablet, 'k': fmt.Sprint(k),
			}[arg])
		}
		return strings.Join(words, " ")
	}
}

var failedStep = regexp.MustCompile(`step (\d+) failed at ([a-z-]+)`)

// shrink removes steps from a script as long as it still fails at the same kind of step. Each attempt has a process of its own.
func shrink(t *testing.T, script []string) []string {
	try := func(script []string) (failed []string, verb string) {
		out, err := exec.CommandContext(t.Context(), os.Args[0], "-test.run", "^TestLife$", "-script", strings.Join(script, ";")).CombinedOutput()
		if err == nil {
			return nil, ""
		}
		m := failedStep.FindSubmatch(out)
		if m == nil { // a panic, or a failure outside of a check
			return script, "unknown"
		}
		return script[:min(len(script), arguments{string(m[1])}.number(0))], string(m[2])
	}
	shortest, verb := try(script)
	if shortest == nil {
		t.Log("the script passes in a second run: the failure depends on the order of goroutines")
		return script
	}
	for size := len(shortest) / 2; size > 0; size /= 2 {
		for end := len(shortest) - 1; end > 0; end = min(end-size, len(shortest)-1) {
			if shorter, v := try(slices.Delete(slices.Clone(shortest), max(0, end-size), end)); v == verb {
				shortest = shorter
			}
		}
	}
	return shortest
}
