package procedure

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/index"
	"dragg/alpha/internal/cypher/lucene"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// The parameters of BM25: how fast repetitions of a word lose weight, and how much the length of a text counts.
const (
	saturation   = 1.2
	lengthWeight = 0.75
)

// textSearch is a search in a full-text index. The tokenizers tell which nodes have the words of the query, and so bound the score of each
// node. The search reads the texts in the order of these bounds, until no further one can be among the best.
type textSearch struct {
	*store.Graph
	index    *index.Index
	analyzer lucene.Analyzer
	query    *lucene.Query

	fields []textField
	// parts contains what the index knows about each leaf, for each field.
	parts map[*lucene.Query][]textPart
}

// textField is a property of the index.
type textField struct {
	store.Field
	*schema.Predicate
	holders       uidset.Set // the nodes with the property and a label of the index
	averageLength float64    // in words, of the first texts
}

// textPart describes a leaf of the query in one field.
type textPart struct {
	nodes  uidset.Set // all that match, and perhaps others
	weight float64    // no score is higher
}

func queryText(c *Context, args []value.Value, emit Emit) error {
	x, err := searchIndex(c, args[0], schema.NamedFullText)
	if err != nil {
		return err
	}
	o := newOptions("db.index.fulltext.queryNodes", args[2], "skip", "limit")
	skip, limit := o.integer("skip", 0, 0, math.MaxInt64), o.integer("limit", math.MaxInt32, 0, math.MaxInt64)
	if o.err != nil || limit == 0 {
		return o.err
	}
	s := &textSearch{Graph: c.Graph, index: x, analyzer: analyzerOf(x), parts: map[*lucene.Query][]textPart{}}
	if s.query, err = lucene.Parse(args[1].Str(), s.analyzer); err != nil {
		return status.New(status.ProcedureFailed, "%v", err)
	}
	if err := s.readFields(); err != nil {
		return err
	}
	if err := s.readParts(); err != nil {
		return err
	}
	hits, err := s.run(min(skip, math.MaxInt32) + min(limit, math.MaxInt32))
	if err != nil {
		return err
	}
	return emitHits(hits[min(skip, len(hits)):], emit)
}

// stopWords are those of the analyzer standard.
var stopWords = tok.Words("a an and are as at be but by for if in into is it no not of on or such that the their then there these they " +
	"this to was will with")

func analyzerOf(x *index.Index) lucene.Analyzer {
	a := lucene.Analyzer{Split: tok.Words, Words: tok.Words}
	switch x.Options[index.Analyzer] {
	case index.English:
		a.Words = func(text string) []string { return tok.Stems(text, "") }
	case index.Standard:
		a.Words = func(text string) []string {
			return slices.DeleteFunc(tok.Words(text), func(word string) bool { return slices.Contains(stopWords, word) })
		}
	}
	return a
}

func (f *textField) search(name task.FuncName, args ...string) task.Task {
	return task.Task{Kind: task.Match, Root: true, Optional: true, Predicate: f.Predicate.Name, Func: task.Func{Name: name, Args: args}}
}

// wordsOf returns the words of a value. As in the tokenizers, a list has words only if its predicate is one of lists.
func (s *textSearch) wordsOf(f *textField, v value.Value) (words []string) {
	if v.Kind() == value.String {
		return s.analyzer.Words(v.Str())
	}
	for i := 0; f.List && i < len(v.List()); i++ {
		words = append(words, s.analyzer.Words(v.List()[i].Str())...)
	}
	return words
}

// readFields sets s.fields.
func (s *textSearch) readFields() error {
	labeled, err := s.WithLabel(s.index.Labels, 0)
	if err != nil {
		return err
	}
	for i, key := range s.index.Keys() {
		f := textField{Field: store.Field{Name: key}}
		f.Predicate, _ = s.Schema.Attr(s.index.Fields[i], false)
		results, err := s.Run(f.search(task.Has))
		if err != nil {
			return err
		}
		f.holders = uidset.And(results[0].Set, labeled)
		sample, words := f.holders.AppendAfter(nil, 0, readNodes), 0
		err = eachRow(s.Graph, sample, []store.Field{f.Field}, func(_ graph.UID, row []value.Value) { words += len(s.wordsOf(&f, row[0])) })
		if err != nil {
			return err
		}
		f.averageLength = float64(max(words, 1)) / float64(max(len(sample), 1))
		s.fields = append(s.fields, f)
	}
	return nil
}

// readParts sets s.parts in one round.
func (s *textSearch) readParts() error {
	name := task.AllOfTerms
	if s.index.Options[index.Analyzer] == index.English {
		name = task.AllOfText
	}
	var batch []task.Task
	var asked []*textPart
	var holders []uidset.Set
	for leaf := range s.query.Leaves() {
		s.parts[leaf] = make([]textPart, len(s.fields))
		for i := range s.fields {
			f, part := &s.fields[i], &s.parts[leaf][i]
			if leaf.Field != "" && leaf.Field != f.Field.Name {
				continue
			}
			part.nodes = f.holders
			if leaf.Kind != lucene.Phrase {
				part.weight = 1
				continue
			}
			for _, word := range s.analyzer.Split(leaf.Text) {
				if len(s.analyzer.Words(word)) > 0 {
					batch, asked, holders = append(batch, f.search(name, word)), append(asked, part), append(holders, f.holders)
				}
			}
		}
	}
	results, err := s.Run(batch...)
	for i := range results {
		nodes := uidset.And(results[i].Set, holders[i])
		n, all := float64(nodes.Len()), float64(holders[i].Len())
		asked[i].nodes, asked[i].weight = uidset.And(asked[i].nodes, nodes), asked[i].weight+math.Log(1+(all-n+0.5)/(n+0.5))
	}
	return err
}

// run returns the n best nodes.
func (s *textSearch) run(n int) (hits []hit, err error) {
	candidates, err := s.candidates()
	var list []store.Field
	for i := range s.fields {
		list = append(list, s.fields[i].Field)
	}
	for piece := range slices.Chunk(candidates, readNodes) {
		if len(hits) >= n {
			if hits = bestHits(hits, n); hits[n-1].score >= piece[0].score {
				break
			}
		}
		nodes := make([]graph.UID, len(piece))
		for i, h := range piece {
			nodes[i] = h.node
		}
		slices.Sort(nodes)
		if err := eachRow(s.Graph, nodes, list, func(u graph.UID, row []value.Value) {
			if score := s.score(u, row); score > 0 {
				hits = append(hits, hit{u, score})
			}
		}); err != nil {
			return nil, err
		}
	}
	return bestHits(hits, n), err
}

// candidates returns the nodes that may match, with the bounds of their scores, the highest first.
func (s *textSearch) candidates() (list []hit, err error) {
	var sets []uidset.Set
	for _, parts := range s.parts {
		for _, part := range parts {
			sets = append(sets, part.nodes)
		}
	}
	all := uidset.Or(sets...)
	if err := s.Meter.Borrow(2 * hitBytes * all.Len()); err != nil {
		return nil, err
	}
	for u := range all.All() {
		if err := s.Context().Err(); err != nil {
			return nil, err
		}
		bound := s.query.Bound(func(leaf *lucene.Query) (sum float64) {
			for _, part := range s.parts[leaf] {
				if part.nodes.Contains(u) {
					sum += part.weight
				}
			}
			return sum
		})
		if bound > 0 {
			list = append(list, hit{u, bound})
		}
	}
	return bestHits(list, len(list)), nil
}

// score returns the score of a node with the given values of s.fields.
func (s *textSearch) score(u graph.UID, row []value.Value) float64 {
	texts := make([][]string, len(row))
	for i, v := range row {
		texts[i] = s.wordsOf(&s.fields[i], v)
	}
	return s.query.Score(func(leaf *lucene.Query) (sum float64) {
		for i, part := range s.parts[leaf] {
			if !part.nodes.Contains(u) {
				continue
			}
			f := leaf.Frequency(texts[i])
			if leaf.Kind == lucene.Phrase {
				f /= f + saturation*(1-lengthWeight+lengthWeight*float64(len(texts[i]))/s.fields[i].averageLength)
			}
			sum += part.weight * f
		}
		return sum
	})
}
