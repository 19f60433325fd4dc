package fsck

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/schema/tok"
)

// tablet checks the index entries, reverse edges and counts of one predicate.
func (c *checker) tablet(ctx context.Context, t shard.TabletCopy) error {
	l := newChecksums()
	first := newPass(c, t, l)
	first.count = true
	if err := first.run(ctx); err != nil {
		return err
	}
	c.sum.Derived += l.entries
	for _, what := range tok.NamesOfBuilds(t.Predicate.Building) {
		c.sum.Skipped = append(c.sum.Skipped, fmt.Sprintf("%s of predicate %s, which is being built", what, t.Predicate.Name))
	}
	suspects, all := l.unbalanced(c.cfg.MaxEntries)
	if all == 0 {
		return nil
	}
	before := c.sum.Findings
	named := &entryCollector{l: l, buckets: suspects, entries: map[entry]*entryState{}}
	if err := newPass(c, t, named).run(ctx); err != nil {
		return err
	}
	err := named.differences(func(f Finding) {
		f.Predicate = t.Predicate.Name
		c.addFinding(f)
	})
	if rest := int64(all - len(suspects)); rest > 0 {
		each := max(1, (c.sum.Findings-before)/int64(len(suspects)))
		c.addFinding(Finding{
			Damage: Missing, Predicate: t.Predicate.Name,
			Detail: fmt.Sprintf("or stray: about %d more entries, which were not compared individually", rest*each),
		})
	}
	return err
}

// pass reads a tablet once. It passes the entries that are expected from the data, and the stored ones, to a sink.
type pass struct {
	c     *checker
	t     shard.TabletCopy
	out   sink
	count bool // count the data and report unreadable lists; only one pass does so

	index                           map[byte]tok.Tokenizer // complete indexes by the id of their tokenizer
	reverseComplete, countsComplete bool                   // the reverse edges and the counts are complete
	key                             []byte                 // key of the current list
	derived                         []byte                 // buffer for the key of an expected entry
	tokens                          []string
}

func newPass(c *checker, t shard.TabletCopy, out sink) *pass {
	p := &pass{c: c, t: t, out: out, index: map[byte]tok.Tokenizer{}}
	def := t.Predicate
	for _, x := range def.Index {
		if def.IsBuilt(x) {
			p.index[x.ID()] = x
		}
	}
	p.reverseComplete = def.Reverse && def.IndexReady(schema.BuildingReverse)
	p.countsComplete = def.Count && def.IndexReady(schema.BuildingCount)
	return p
}

func (p *pass) run(ctx context.Context) error {
	inc := p.t.Incarnation
	for _, kind := range []struct {
		kind keys.Kind
		each func(key keys.Key, l posting.List) error
		skip bool
	}{
		{kind: keys.KindData, each: p.data},
		{kind: keys.KindReverse, each: p.reverseList, skip: !p.reverseComplete},
		{kind: keys.KindIndex, each: p.indexList, skip: len(p.index) == 0},
		{kind: keys.KindCount, each: p.plainList, skip: !p.countsComplete},
		{kind: keys.KindReverseCount, each: p.plainList, skip: !p.countsComplete || !p.reverseComplete},
	} {
		if kind.skip {
			continue // the keys are incomplete, or remain from an older schema
		}
		if err := p.scan(ctx, keys.KindPrefix(inc, kind.kind), kind.each); err != nil {
			return err
		}
	}
	return nil
}

// scan calls visit for every posting list under prefix. It reports unreadable lists and continues after them.
func (p *pass) scan(ctx context.Context, prefix []byte, visit func(keys.Key, posting.List) error) error {
	view := p.c.s.Store().View(p.c.s.State().Watermark(), nil)
	defer view.Close()
	end := keys.PrefixEnd(prefix)
	for from := prefix; from != nil; {
		it := view.Scan(from, end)
		from = nil
		for it.Next() {
			if err := p.c.step(ctx, p.t.Predicate.Name); err != nil {
				return errors.Join(err, it.Close())
			}
			if p.list(it, visit) != nil {
				break // Close returns the error
			}
		}
		last := slices.Clone(it.Key())
		if err := it.Close(); err != nil {
			if last == nil || !p.damaged(last, err) {
				return fmt.Errorf("cannot read predicate %s: %w", p.t.Predicate.Name, err)
			}
			from = append(last, 0)
		}
	}
	return nil
}

func (p *pass) list(it *posting.Iterator, visit func(keys.Key, posting.List) error) error {
	list, err := it.List()
	if err != nil {
		return err
	}
	key, err := keys.Parse(it.Key())
	if err != nil {
		return nil //nolint:nilerr // the check of the layout has reported it
	}
	p.key = append(p.key[:0], it.Key()...)
	if err := visit(key, list); err != nil {
		p.damaged(p.key, err)
	}
	return nil
}

// damaged reports a posting list that cannot be decoded. Only the pass with count set reports it, so that it appears once.
// damaged returns false if the key is invalid, so that the scan cannot continue after it.
func (p *pass) damaged(key []byte, err error) bool {
	parsed, perr := keys.Parse(key)
	if perr != nil {
		return false
	}
	if p.count {
		p.c.addFinding(Finding{Damage: Unreadable, Predicate: p.t.Predicate.Name, Key: parsed, Detail: err.Error()})
	}
	return true
}

// data passes to the sink the entries that are expected from the values or edges of one graph node.
func (p *pass) data(key keys.Key, l posting.List) error {
	if p.count {
		p.c.sum.Nodes++
		p.c.sum.Elements += int64(l.Len())
	}
	if p.countsComplete {
		p.expect(keys.AppendCount(p.derived[:0], key.Incarnation, false, size(l)), key.UID, "")
	}
	if p.t.Predicate.IsUID() {
		if !p.reverseComplete {
			return nil
		}
		return eachEdge(l, func(target graph.UID, facets string) {
			p.expect(keys.AppendReverse(p.derived[:0], key.Incarnation, target), key.UID, facets)
		})
	}
	return p.values(key, l)
}

// expect passes an expected entry to the sink. key was built in the buffer p.derived, which expect keeps for reuse.
func (p *pass) expect(key []byte, uid graph.UID, facets string) {
	p.derived = key
	p.out.expect(key, uid, facets)
}

func size(l posting.List) uint32 { return uint32(min(l.Len(), math.MaxUint32)) }

// eachEdge calls fn for each edge in a posting list, with its target and the text form of its facets.
func eachEdge(l posting.List, fn func(graph.UID, string)) error {
	has := l.HasFacets()
	for uid := range l.UIDs().All() {
		facets := ""
		if has {
			list, err := l.FacetsOf(uid)
			if err != nil {
				return err
			}
			facets = canonical(list)
		}
		fn(uid, facets)
	}
	return nil
}

func canonical(facets []graph.Facet) string {
	texts := make([]string, len(facets))
	for i, f := range facets {
		texts[i] = fmt.Sprintf("%s=%s %q", f.Key, f.Value.Type(), f.Value.Text())
	}
	slices.Sort(texts)
	return strings.Join(texts, ", ")
}

// values passes to the sink the index entries that are expected from the values of a graph node. If several values of a list predicate have
// the same token, the index contains the node only once.
func (p *pass) values(key keys.Key, l posting.List) error {
	var seen map[string]bool
	if p.t.Predicate.List && l.Len() > 1 {
		seen = map[string]bool{}
	}
	for value, err := range l.Postings() {
		if err != nil {
			return err
		}
		for id, t := range p.index {
			p.tokens = tokens(p.tokens[:0], t, value)
			for _, token := range p.tokens {
				k := keys.AppendIndex(p.derived[:0], key.Incarnation, id, value.Lang, token)
				if seen[string(k)] {
					continue
				}
				if seen != nil {
					seen[string(k)] = true
				}
				p.expect(k, key.UID, "")
			}
		}
	}
	return nil
}

// tokens appends the index tokens of a value. A value that was written before a schema change may not be convertible to the
// type of the tokenizer, and a value of another site may be too long for the index. It has no tokens.
func tokens(dst []string, t tok.Tokenizer, p record.Posting) []string {
	v := p.Value
	if have, want := v.Type(), t.Type(); have != want && (want != types.String || have != types.Default) {
		converted, err := types.Convert(v, want)
		if err != nil {
			return dst
		}
		v = converted
	}
	out, err := t.AppendTokens(dst, v, p.Lang)
	if err != nil || slices.ContainsFunc(out[len(dst):], func(token string) bool { return !posting.FitsIndex(p.Lang, token) }) {
		return dst
	}
	return out
}

// reverseList passes to the sink the stored reverse edges that lead to one graph node, and the count that is expected for them.
func (p *pass) reverseList(key keys.Key, l posting.List) error {
	if p.countsComplete {
		p.expect(keys.AppendCount(p.derived[:0], key.Incarnation, true, size(l)), key.UID, "")
	}
	return eachEdge(l, func(subject graph.UID, facets string) { p.out.stored(p.key, subject, facets) })
}

// indexList passes to the sink the stored index entries of one token. It ignores indexes that are no longer in the schema.
func (p *pass) indexList(key keys.Key, l posting.List) error {
	if _, ok := p.index[key.Tokenizer]; !ok {
		return nil
	}
	return p.plainList(key, l)
}

func (p *pass) plainList(_ keys.Key, l posting.List) error {
	for uid := range l.UIDs().All() {
		p.out.stored(p.key, uid, "")
	}
	return nil
}
