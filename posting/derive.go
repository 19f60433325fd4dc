package posting

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/schema/tok"
)

// Derived contains the changes and the conflict keys of one mutation.
type Derived struct {
	// Pending contains the changes of data, reverse and index keys.
	Pending *Pending
	// Conflicts contains the conflict keys in ascending order without duplicates.
	Conflicts []graph.ConflictKey
	// Lost reports the conflicts that a merge of another site's writes has found.
	Lost []LostWrite
}

// maxDerivedKey is the maximum length of an index key in bytes. It is below the limit of the engine, because the keys of parts
// are longer.
const maxDerivedKey = 64_900

// MaxTokenBytes is the length up to which a token fits into an index key, whatever its language tag is.
const MaxTokenBytes = maxDerivedKey - 11 - 255

// errEdge reports an edge that does not fit its predicate. It indicates a bug, because the mutation layer has validated the
// edges.
var errEdge = errors.New("edge does not fit the predicate")

// Derive returns the changes that edges make to the lists of one predicate; see [Deriver.Add].
func Derive(v *View, p *schema.Predicate, inc graph.Incarnation, edges []graph.Edge) (Derived, error) {
	d := NewDeriver(v, len(edges))
	if err := d.Add(p, inc, edges); err != nil {
		return Derived{}, err
	}
	return d.Derived(), nil
}

// Deriver derives the changes of one mutation to several predicates. Its result depends only on its input. It must not be used
// concurrently.
type Deriver struct {
	v         *View
	out       changes
	conflicts []graph.ConflictKey
	lost      []LostWrite
	// Site is the id of this cluster if it exchanges changes with other sites, otherwise 0. If it is set, writes to predicates with
	// @noconflict have conflict keys too, so that they conflict with merges of another site's writes.
	Site graph.SiteID
	// SeenTs is set for a merge of another site's writes. That site has seen the commits of this site up to SeenTs.
	SeenTs graph.Timestamp
	// Base is the timestamp from which the store has all versions of the next added predicate, unless it has discarded them.
	Base graph.Timestamp
	// DefinedTs is a timestamp from which the next added predicate has its definition. If it is 0, writes to long lists are slower.
	DefinedTs graph.Timestamp

	// The current predicate.
	p            *schema.Predicate
	inc          graph.Incarnation
	conflictKeys conflicts

	// Reused buffers.
	edits    edits
	tokens   []string
	tokenKey []byte
}

// NewDeriver returns a Deriver for about the given number of edges. v is the snapshot at the start of the transaction,
// including its own earlier changes. The result does not contain these changes; see [Pending.Merge].
func NewDeriver(v *View, edges int) *Deriver {
	return &Deriver{v: v, out: newChanges(edges), conflicts: make([]graph.ConflictKey, 0, edges)}
}

// Add derives the changes that edges make to the lists of predicate p with tablet copy inc. Each predicate must be added once,
// in ascending order of inc.
//
// All deletions precede all sets, whatever the order of the edges. If a scalar is set several times, the last value wins
// (docs/dql-facts.md, fact 99). Adding an edge to a list, or setting a scalar without an index, does not read the store. Counts
// are derived at commit.
//
// An error must be reported to the client if it wraps tok.ErrTooLarge or rejects a shape for a geo index. Other errors come from the
// store, from an edge that was not validated, or from a write of another site. After an error, the Deriver must not be used.
func (d *Deriver) Add(p *schema.Predicate, inc graph.Incarnation, edges []graph.Edge) error {
	if inc <= d.inc {
		return fmt.Errorf("%w: predicate %s is added out of order", errEdge, p.Name)
	}
	d.p, d.inc, d.conflictKeys = p, inc, newConflicts(p.Name)
	hasConflicts := !p.NoConflict || p.Unique || d.Site != 0
	firstChange := len(d.out.list)
	var history *stampReader // reads the stamps of earlier writes; created for the first write of another site
	bySubject := func(a, b graph.Edge) int { return cmp.Compare(a.Subject, b.Subject) }
	if !slices.IsSortedFunc(edges, bySubject) {
		edges = slices.Clone(edges)
		slices.SortStableFunc(edges, bySubject)
	}
	for len(edges) > 0 {
		n, isExempt := 0, true
		for ; n < len(edges) && edges[n].Subject == edges[0].Subject; n++ {
			isExempt = isExempt && edges[n].NoConflict
		}
		d.conflictKeys.disabled = !hasConflicts || isExempt
		derive := d.deriveSubject
		if edges[0].Stamp != (graph.Stamp{}) {
			if history == nil {
				history = newStampReader(d, edges)
				defer history.close()
			}
			derive = func(edges []graph.Edge) error { return d.merge(history, edges) }
		}
		if err := derive(edges[:n]); err != nil {
			return fmt.Errorf("predicate %s of %s: %w", p.Name, edges[0].Subject, err)
		}
		edges = edges[n:]
	}
	if history != nil {
		if err := history.check(); err != nil {
			return fmt.Errorf("predicate %s: %w", p.Name, err)
		}
	}
	d.out.sort(firstChange)
	return nil
}

// Derived returns the changes and conflict keys of all added edges.
func (d *Deriver) Derived() Derived {
	slices.Sort(d.conflicts)
	return Derived{Pending: d.out.pending(), Conflicts: slices.Compact(d.conflicts), Lost: d.lost}
}

// addConflict adds a conflict key if the predicate has conflict keys. See type conflicts.
func (d *Deriver) addConflict(kind byte, uid graph.UID, element uint64, tokenKey []byte) {
	if !d.conflictKeys.disabled {
		d.conflicts = append(d.conflicts, d.conflictKeys.key(kind, uid, element, tokenKey))
	}
}

// deriveSubject derives the changes that edges make to the values or edges of one graph node.
func (d *Deriver) deriveSubject(edges []graph.Edge) error {
	for i := range edges {
		if err := checkEdge(d.p, &edges[i]); err != nil {
			return err
		}
	}
	switch {
	case d.p.Type == types.UID && d.p.List:
		return d.deriveEdgeList(edges)
	case d.p.Type == types.UID:
		return d.deriveSingleEdge(edges)
	case d.p.List:
		return d.deriveValueList(edges)
	}
	return d.deriveScalar(edges)
}

// checkEdge returns an error if an edge does not fit predicate p.
func checkEdge(p *schema.Predicate, e *graph.Edge) error {
	if e.Op != graph.DeleteAll && (e.Object != 0) != (p.Type == types.UID) {
		return fmt.Errorf("%w: object %s for type %s", errEdge, e.Object, p.Type)
	}
	if e.Subject == 0 {
		return fmt.Errorf("%w: missing subject", errEdge)
	}
	return record.CheckLang(e.Lang)
}

func (d *Deriver) dataKey(uid graph.UID) []byte {
	return d.out.keep(keys.AppendData(d.out.alloc(24), d.inc, uid))
}

func (d *Deriver) reverseKey(uid graph.UID) []byte {
	return d.out.keep(keys.AppendReverse(d.out.alloc(24), d.inc, uid))
}

// encodeFacets encodes the facets of an edge as the payload of a list element. It returns nil if there are none.
func (d *Deriver) encodeFacets(facets []graph.Facet) []byte {
	if len(facets) == 0 {
		return nil
	}
	return d.out.keep(record.AppendFacets(d.out.alloc(64), record.SortFacets(facets)))
}

// encodeValue encodes a value with its language and facets as the payload of a list element.
func (d *Deriver) encodeValue(e *graph.Edge) []byte {
	var facets []byte
	if len(e.Facets) > 0 {
		facets = record.AppendFacets(nil, record.SortFacets(e.Facets))
	}
	return d.out.keep(record.AppendValue(d.out.alloc(64), e.Lang, e.Value, facets))
}

// tokensOf returns the tokens of a value for one tokenizer. They are valid until the next call with the same buffer. After an error, the
// index does not contain the value.
func tokensOf(dst []string, t tok.Tokenizer, v types.Value, lang string) ([]string, error) {
	if have, want := v.Type(), t.Type(); have != want && !(want == types.String && have == types.Default) {
		converted, err := types.Convert(v, want)
		if err != nil {
			return dst, err
		}
		v = converted
	}
	tokens, err := t.AppendTokens(dst, v, lang)
	if err == nil && slices.ContainsFunc(tokens[len(dst):], func(token string) bool { return !FitsIndex(lang, token) }) {
		return dst, tok.ErrTooLarge
	}
	return tokens, err
}

// newTokens is like tokensOf, for the value that e sets. A value of another site or of a backup cannot be refused. If the index cannot
// contain it, newTokens reports it as a LostWrite, and returns no tokens.
func (d *Deriver) newTokens(dst []string, t tok.Tokenizer, e *graph.Edge) ([]string, error) {
	tokens, err := tokensOf(dst, t, e.Value, e.Lang)
	if err == nil || !e.Accepted && e.Stamp == (graph.Stamp{}) {
		return tokens, err
	}
	report := LostWrite{Edge: *e, Unindexed: t.Name()}
	report.Edge.Value, report.Edge.Facets = types.OfString(fmt.Sprintf("%.100s", e.Value.Text())), nil
	d.lost = append(d.lost, report)
	return dst, nil
}

// LongValueBytes is the length from which on a value may have a token that is too long for an index key. The normalization of a text
// makes it up to 11 times longer.
const LongValueBytes = 3 << 10

// CheckIndexed returns an error that wraps tok.ErrTooLarge if a value is too long for an index of p.
func CheckIndexed(p *schema.Predicate, value record.Posting) error {
	if t := value.Value.Type(); t != types.String && t != types.Default || len(value.Value.Str()) < LongValueBytes {
		return nil
	}
	for _, t := range p.Index {
		if _, err := tokensOf(nil, t, value.Value, value.Lang); errors.Is(err, tok.ErrTooLarge) {
			return err
		}
	}
	return nil
}

// FitsIndex reports whether the index key of a token is short enough. An index contains a value only if this is true for all its tokens.
func FitsIndex(lang, token string) bool { return indexKeyLen(lang, token) <= maxDerivedKey }

// indexKeyLen returns the length of the index key of a token.
func indexKeyLen(lang, token string) int { return 11 + len(lang) + len(token) }

// changeIndex adds or removes uid in the list of a token, depending on kind.
func (d *Deriver) changeIndex(t tok.Tokenizer, lang, token string, kind changeKind, uid graph.UID) {
	key := d.out.keep(keys.AppendIndex(d.out.alloc(indexKeyLen(lang, token)), d.inc, t.ID(), lang, token))
	d.out.add(key, kind, uint64(uid), nil)
}

// addTokenConflicts adds the conflict keys of a token that a value of uid has or had.
func (d *Deriver) addTokenConflicts(t tok.Tokenizer, lang, token string, uid graph.UID) {
	perNode := d.p.List && t.Lossy()
	if !perNode && !d.p.Upsert && !d.p.Unique || tok.IsRanking(t, token) {
		return
	}
	d.tokenKey = keys.AppendIndex(d.tokenKey[:0], 0, t.ID(), lang, token)
	if perNode {
		d.addConflict(onSubjectToken, uid, 0, d.tokenKey)
	}
	if d.p.Upsert || d.p.Unique {
		d.addConflict(onToken, 0, 0, d.tokenKey)
	}
}
