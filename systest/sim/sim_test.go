package sim

import (
	"flag"
	"fmt"
	"regexp"
	"testing"

	"dragg/internal/seed"
)

var seeds = flag.Int("seeds", seed.Rounds(150, 1000), "number of seeds to run, beginning with that of -seed")

// A cluster stays consistent in spite of faults, moves, splits and joins. To debug one seed, run with -seed N -seeds 1 -v.
func TestSeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	total := map[string]int{}
	var trace func(string)
	if *seeds == 1 {
		trace = func(line string) { t.Log(line) }
	}
	first := seed.Of(t)
	for seed := first; seed < first+uint64(*seeds); seed++ {
		r, err := Run(t.Context(), Plan{
			Seed: seed, Dir: t.TempDir(), Parts: seed%3 != 0, Careless: seed%2 == 0, Removals: seed%5 < 2, Trace: trace,
		})
		if err != nil {
			t.Fatalf("seed %d: %v\n%v", seed, err, r)
		}
		for what, n := range r.Counts {
			total[what] += n
		}
	}
	t.Log(Result{Counts: total})
	for _, what := range []string{
		"moves completed", "splits completed", "joins completed", "reads from before a split or join",
		"careless commits", "repeated commits", "waits for a turn", "pins", "refused removals", "removed groups",
	} {
		if *seeds >= 100 && total[what] < *seeds/30 {
			t.Errorf("only %d %s in %d seeds", total[what], what, *seeds)
		}
	}
}

// The same seed always has the same result.
func TestReplay(t *testing.T) {
	for seed := range uint64(5) {
		var once string
		for i := range 2 {
			r, err := Run(t.Context(), Plan{Seed: seed, Dir: t.TempDir(), Parts: seed%2 == 0, Careless: seed > 2, Removals: seed == 4})
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			if i == 1 && fmt.Sprint(r) != once {
				t.Errorf("seed %d: first %s, then %v", seed, once, r)
			}
			once = fmt.Sprint(r)
		}
	}
}

// The simulation detects every injected bug within 400 seeds. The violation must match the bug, because another error would
// indicate a defect of the simulation.
func TestPlantedBugs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for _, c := range []struct {
		bug       Bug
		from      uint64 // first seed; some bugs take long to find from seed 1
		violation string // regular expression for the violation
	}{
		{bugNoEpochs, 1, "fsck of|the accounts hold"},
		{bugLastChunk, 1, "the accounts hold"},
		{bugNoWait, 1, "the accounts hold"},
		{bugUnconfirmed, 1, "stale start"},
		{bugAllocatedFence, 1, "the accounts hold"},
		{bugLostConflicts, 1, "the accounts hold|lost update"},
		{bugLostDecision, 1, "the accounts hold"},
		{bugRetry, 1, "future read"},
		{bugUnapplied, 270, "stale read"},
		{bugDurable, 1, "did not become idle"},
		{bugLostLog, 1, "the accounts hold"},
		{bugRepeatedDrop, 1, "note .* is missing"},
		{bugEmptyUpperPart, 1, "the accounts hold"},
		{bugUnfencedUpperPart, 1, "the accounts hold"},
		{bugTrustedToken, 1, "the accounts hold"},
		{bugForgottenGroups, 1, "the accounts hold"},
		{bugIgnoredShares, 355, "the accounts hold"},
		{bugUncheckedRemoval, 1, "no living owner"},
	} {
		found := false
		for seed := c.from; seed < c.from+400 && !found; seed++ {
			needsParts := c.bug == bugEmptyUpperPart || c.bug == bugUnfencedUpperPart
			_, err := Run(t.Context(), Plan{
				Seed: seed, Dir: t.TempDir(), Bug: c.bug, Parts: needsParts, Careless: c.bug >= bugTrustedToken, Removals: c.bug == bugUncheckedRemoval,
			})
			if err == nil {
				continue
			}
			if found = regexp.MustCompile(c.violation).MatchString(err.Error()); !found {
				t.Errorf("bug %d, seed %d: the error does not match the bug: %v", c.bug, seed, err)
				break
			}
			t.Logf("bug %d found by seed %d: %v", c.bug, seed, err)
		}
		if !found {
			t.Errorf("bug %d was not found", c.bug)
		}
	}
}
