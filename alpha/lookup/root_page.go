package lookup

import (
	"context"
	"errors"
	"fmt"
	"math"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/uidset"
)

// Sizes of the steps in which a function at the root looks for the graph nodes of a page.
const (
	firstStep  = 256 // minimum number of lists in the first step
	stepMargin = 4   // minimum ratio of the first step to the end of the page
	stepsGrow  = 8   // ratio of a step to the previous one
)

// errEnough ends a scan early.
var errEnough = errors.New("the scan has read enough")

// pageEnd returns the number of graph nodes up to the end of a page, or math.MaxInt if it needs all.
func pageEnd(pg graph.Page) int {
	if pg.First <= 0 || pg.First > math.MaxInt32 || pg.Offset > math.MaxInt32 {
		return math.MaxInt
	}
	return pg.First + max(pg.Offset, 0)
}

// rowScan tests the graph nodes of a predicate in the order of their uids, until it has enough matches.
type rowScan struct {
	test    func(posting.List) (bool, error)
	need    int
	after   graph.UID // the graph nodes up to this one are tested
	matches uidset.Builder
	found   int
}

// advance tests at most n further graph nodes. It reports whether the matches are complete.
func (s *rowScan) advance(ctx context.Context, r *runner, p Tablet, n int) (isComplete bool, err error) {
	err = r.eachRow(ctx, p, s.after, func(uid graph.UID, l posting.List) error {
		ok, err := s.test(l)
		if err != nil {
			return fmt.Errorf("%s of %s: %w", p.Name, uid, err)
		}
		if s.after, n = uid, n-1; ok {
			s.matches.Add(uid)
			s.found++
		}
		if n == 0 || s.found == s.need {
			return errEnough
		}
		return nil
	})
	if errors.Is(err, errEnough) {
		return s.found == s.need, nil
	}
	return true, err
}

// root returns graph nodes that match c. They include all that the page needs.
//
// The index of a range has a list for each value, and is not in the order of the uids. If the range is wide, testing the first graph nodes
// of the predicate fills the page sooner. So root alternates between both methods, with growing budgets.
func (r *runner) root(ctx context.Context, p Tablet, tags tagSet, c condition, pg graph.Page) (uidset.Set, error) {
	scan := rowScan{need: pageEnd(pg), after: pg.After}
	scan.test = func(l posting.List) (bool, error) { return r.testRow(l, p, tags, c.test) }
	if c.search == nil || c.scan {
		_, err := scan.advance(ctx, r, p, math.MaxInt)
		return scan.matches.Set(), err
	}
	budget := unlimited
	if c.isRange && scan.need != math.MaxInt {
		budget = max(firstStep, stepMargin*scan.need)
	}
	for ; ; budget *= stepsGrow {
		f, ok, err := c.search(ctx, budget)
		if err != nil {
			return uidset.Set{}, err
		}
		if ok {
			return r.verify(ctx, f, p, tags, c, pg)
		}
		if !c.isRange {
			budget = math.MaxInt // the index cannot find the matches, so the scan must
		}
		if isComplete, err := scan.advance(ctx, r, p, budget); isComplete || err != nil {
			return scan.matches.Set(), err
		}
	}
}

// verify returns the matches of a search, and the unverified candidates that pass the test. It omits candidates after the page.
func (r *runner) verify(ctx context.Context, f candidates, p Tablet, tags tagSet, c condition, pg graph.Page) (uidset.Set, error) {
	maybe := f.unverified
	if !f.matches.IsEmpty() && !maybe.IsEmpty() {
		maybe = uidset.AndNot(maybe, f.matches)
	}
	if maybe.IsEmpty() {
		return f.matches, nil
	}
	if c.limit > 0 && maybe.Len() > c.limit {
		return uidset.Set{}, fmt.Errorf("%w: more than %d nodes to check for %s", errTooWide, c.limit, p.Name)
	}
	var passed []graph.UID
	need, step := pageEnd(pg), graph.Page{After: pg.After}
	if need != math.MaxInt {
		step.First = stepMargin * need
	}
	for {
		uids := page(maybe, step).Slice()
		more, err := r.test(ctx, uids, p, tags, c.test)
		if err != nil {
			return uidset.Set{}, err
		}
		if passed = append(passed, more...); step.First == 0 || len(uids) < step.First {
			break
		}
		step = graph.Page{After: uids[len(uids)-1], First: step.First * stepsGrow}
		if len(passed)+f.matches.Rank(step.After)-f.matches.Rank(pg.After) >= need {
			break
		}
	}
	if f.matches.IsEmpty() {
		return uidset.FromSorted(passed), nil
	}
	return uidset.Or(f.matches, uidset.FromSorted(passed)), nil
}
