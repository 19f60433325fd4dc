package lookup

import (
	"context"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// reading is one meaning of an argument for a predicate of the type any. It stands for the keys from first to last, which differ only if
// it is a moment in all zones.
type reading struct{ first, last string }

func (r reading) inAllZones() reading {
	if moment := types.KeyWithoutZone(r.first); moment != r.first {
		return reading{moment, moment + "\xff"}
	}
	return r
}

// readingsOf returns the meanings of an argument, at most one for each class of values. A text of DQL has no type, so it means each value
// that is written like it.
func readingsOf(arg string) (all []reading) {
	if key, ok := tok.KeyOfArgument(arg); ok {
		return []reading{{key, key}}
	}
	add := func(ids ...types.ID) bool {
		for _, id := range ids {
			if v, err := types.Parse(arg, id); err == nil {
				key := string(types.AppendKey(nil, v))
				all = append(all, reading{key, key}.inAllZones())
				return true
			}
		}
		return false
	}
	switch add(types.String); {
	case arg == "" || add(types.Int, types.Float):
	case arg == "true" || arg == "false":
		add(types.Bool)
	case strings.Contains("0123456789+-", arg[:1]):
		add(types.ZonedDateTime)
		add(types.LocalDateTime)
		add(types.Date)
		if strings.Contains(arg, ":") {
			add(types.Time)
			add(types.LocalTime)
		}
	case strings.Contains("PS[{", arg[:1]):
		add(types.Duration, types.Point, types.List)
		if v, err := types.Parse(arg, types.Geo); err == nil {
			if _, isPoint := v.Coordinates(); isPoint {
				add(types.Geo)
			}
		}
	}
	return all
}

// testKey returns a test of the key of each value.
func testKey(matches func(key []byte) bool) func([]record.Posting) (bool, error) {
	return anyValue(func(v types.Value) (bool, error) {
		var buf [64]byte
		return matches(types.AppendKey(buf[:0], v)), nil
	})
}

// valueIndex returns the index with which a predicate of the type any is compared, or nil if a filter has to do without.
func (b *builder) valueIndex() (tok.Tokenizer, error) {
	k := b.p.index(lossless)
	if b.root && k == nil {
		return nil, notIndexed(b.p, tok.Value)
	}
	return k, nil
}

// compileAnyEq is compileEq for a predicate of the type any.
func (b *builder) compileAnyEq() (condition, error) {
	k, err := b.valueIndex()
	wanted, readings := make(map[string]bool, len(b.fn.Args)), make([]reading, 0, len(b.fn.Args))
	for _, arg := range b.fn.Args {
		for _, r := range readingsOf(arg) {
			if !wanted[r.first] {
				wanted[r.first], readings = true, append(readings, r)
			}
		}
	}
	c := condition{maxTested: max(frontierOfValues, len(readings))}
	c.test = testKey(func(key []byte) bool { return wanted[string(key)] || wanted[string(types.KeyWithoutZone(key))] })
	if k == nil {
		return c, err
	}
	c.search = func(ctx context.Context, _ int) (candidates, bool, error) {
		var found uidset.Builder
		for _, r := range readings {
			if err := b.r.tick.check(ctx); err != nil {
				return candidates{}, false, err
			}
			var f candidates
			var err error
			budget := unlimited
			if r.first != r.last {
				f, _, err = b.within(ctx, k, "", span{lo: r.first, hi: r.last}, &budget)
			} else {
				f.matches, err = b.r.intersectTokens(b.p, k, "", []string{tok.TokenOfKey(r.first)}, b.page)
			}
			if err != nil || len(readings) == 1 {
				return f, true, err
			}
			found.AddSet(f.matches)
		}
		return candidates{matches: found.Set()}, true, nil
	}
	return c, nil
}

// keyRange contains the keys from lo to hi, without hi. They are of one class.
type keyRange struct{ lo, hi string }

// rangesOf returns the keys that satisfy an inequality.
func rangesOf(fn task.Func) (ranges []keyRange) {
	for _, r := range readingsOf(fn.Args[0]) {
		r = r.inAllZones()
		class, nextClass, after := r.first[:1], string([]byte{r.first[0] + 1}), r.last+"\x00"
		switch fn.Name {
		case task.Lt:
			ranges = append(ranges, keyRange{class, r.first})
		case task.Le:
			ranges = append(ranges, keyRange{class, after})
		case task.Gt:
			ranges = append(ranges, keyRange{after, nextClass})
		case task.Ge:
			ranges = append(ranges, keyRange{r.first, nextClass})
		default:
			for _, end := range readingsOf(fn.Args[1]) {
				if end.first[:1] == class {
					ranges = append(ranges, keyRange{r.first, end.inAllZones().last + "\x00"})
				}
			}
		}
	}
	return slices.DeleteFunc(ranges, func(r keyRange) bool { return r.lo >= r.hi })
}

// compileAnyInequality is compileInequality for a predicate of the type any.
func (b *builder) compileAnyInequality() (condition, error) {
	k, err := b.valueIndex()
	ranges := rangesOf(b.fn)
	c := condition{maxTested: frontierOfRange, isRange: true}
	c.test = testKey(func(key []byte) bool {
		return slices.ContainsFunc(ranges, func(r keyRange) bool { return string(key) >= r.lo && string(key) < r.hi })
	})
	if k == nil {
		return c, err
	}
	c.search = func(ctx context.Context, budget int) (all candidates, ok bool, err error) {
		for _, r := range ranges {
			s := span{lo: r.lo, hi: r.hi, hiExclusive: true}
			lo, isLongLo := tok.OrderedPart(r.lo)
			if isLongLo {
				s.lo = lo
			}
			hi, isLongHi := tok.OrderedPart(r.hi)
			if isLongHi {
				s.hi = hi + strings.Repeat("\xff", 64) // after every hash
			}
			inner := *b
			inner.page = b.pageIf(!isLongLo && !isLongHi)
			f, ok, err := inner.within(ctx, k, "", s, &budget)
			if !ok || err != nil {
				return candidates{}, false, err
			}
			if isLongLo || isLongHi {
				all.unverified = uidset.Or(all.unverified, f.matches)
			} else {
				all.matches = uidset.Or(all.matches, f.matches)
			}
		}
		return all, true, nil
	}
	return c, nil
}

// compileAny compiles a function for a predicate of the type any. Functions for texts match only its strings.
func (b *builder) compileAny() (condition, error) {
	c, err := b.compileFunc()
	switch b.fn.Name {
	case task.Regexp, task.Fuzzy, task.Ngram:
		test := c.test
		c.test = func(vals []record.Posting) (bool, error) {
			if !vals[0].Value.Type().IsString() {
				return false, nil
			}
			return test(vals)
		}
	default:
	}
	return c, err
}
