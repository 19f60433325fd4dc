package lookup

import (
	"cmp"
	"context"
	"math"
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// The parameters of BM25 (Robertson and Zaragoza 2009).
const (
	bm25K1 = 1.2
	bm25B  = 0.75
)

// scoreTable contains the score that one word adds to a text, by the level of its count and the class of the text's length.
type scoreTable [tok.CountLevels][tok.LengthClasses]float64

// newScoreTable returns the scores of a word that occurs in n texts. texts is the number of all texts, and length is their mean length.
func newScoreTable(n, texts int, length float64) (t scoreTable) {
	rarity := math.Log(1 + (float64(texts-n)+0.5)/(float64(n)+0.5))
	for level := range t {
		count := tok.CountOf(level)
		for class := range t[level] {
			t[level][class] = rarity * count * (bm25K1 + 1) / (count + bm25K1*(1-bm25B+bm25B*tok.LengthOf(class)/length))
		}
	}
	return t
}

// readFrequencies reads the lengths of the texts from the index, and returns the numbers that task.Frequencies describes.
func (s *textSearch) readFrequencies(k tok.Tokenizer) ([]int64, error) {
	frequencies := make([]int64, tok.LengthClasses, tok.LengthClasses+len(s.words))
	for class := range tok.LengthClasses {
		l, err := s.r.indexList(s.p, k, s.lang, tok.LengthToken(class))
		if err != nil {
			return nil, err
		}
		if n := l.Len(); n > 0 {
			s.lengths, frequencies[class] = append(s.lengths, lengthClass{class, l}), int64(n)
		}
	}
	for _, w := range s.words {
		frequencies = append(frequencies, int64(w.levels[0].Len()))
	}
	return frequencies, nil
}

// best returns the n graph nodes with the highest scores, the best first.
func (s *textSearch) best(ctx context.Context, t *task.Task, n int, frequencies []int64) ([]ranked, error) {
	texts, stems := 0, 0.0
	for class, n := range frequencies[:tok.LengthClasses] {
		texts, stems = texts+int(n), stems+float64(n)*tok.LengthOf(class)
	}
	limit := s.limit(t)
	var words []scoredWord
	for i, w := range s.words {
		x := scoredWord{texts: int(frequencies[tok.LengthClasses+i])}
		x.table = newScoreTable(x.texts, texts, stems/float64(max(texts, 1)))
		for _, texts := range w.levels {
			if texts = limit(texts); texts.IsEmpty() {
				break
			}
			x.levels = append(x.levels, texts)
		}
		if len(x.levels) > 0 {
			words = append(words, x)
		}
	}
	slices.SortStableFunc(words, func(a, b scoredWord) int { return cmp.Compare(b.texts, a.texts) })
	if len(s.phrases) == 0 && len(s.excludedPhrases) == 0 {
		top := &topRanked{n: n}
		err := s.score(ctx, words, top)
		return top.sorted(), err
	}
	for most := max(n, minChecked); ; most *= checkedGrowth {
		top := &topRanked{n: most}
		if err := s.score(ctx, words, top); err != nil {
			return nil, err
		}
		found := top.sorted()
		isComplete := len(found) < most
		passed, err := s.checkPhrases(ctx, found, n)
		if err != nil || isComplete || len(passed) == n {
			return passed, err
		}
	}
}

// A search for a phrase first checks the minChecked texts with the highest scores. If too few of them contain the phrase, it checks
// checkedGrowth times as many.
const (
	minChecked    = 128
	checkedGrowth = 16
)

// limit returns a function that removes the texts that the search must not return.
func (s *textSearch) limit(t *task.Task) func(uidset.Set) uidset.Set {
	allowed, isLimited := s.required, s.isLimited
	if !t.Root {
		allowed, isLimited = uidset.FromSorted(t.Frontier), true
		if s.isLimited {
			allowed = uidset.And(allowed, s.required)
		}
	}
	return func(texts uidset.Set) uidset.Set {
		if isLimited {
			texts = uidset.And(texts, allowed)
		}
		if !s.excluded.IsEmpty() {
			texts = uidset.AndNot(texts, s.excluded)
		}
		return texts
	}
}

// scoredWord is a word of a search. levels[i] contains the texts that the search may return and in which the word has at least level i.
// The last of the levels is not empty.
type scoredWord struct {
	texts  int // number of all texts with the word
	table  scoreTable
	levels []uidset.Set
}

// most returns the highest score that the word adds to a text whose length is in a class.
func (w *scoredWord) most(class int) float64 { return w.table[len(w.levels)-1][class] }

// score adds the scores of the texts to top, one class of lengths after the other. It begins with the class in which the highest score is
// possible, and ends when no further text can be among the best.
func (s *textSearch) score(ctx context.Context, words []scoredWord, top *topRanked) error {
	most := func(class int) (sum float64) {
		for i := range words {
			sum += words[i].most(class)
		}
		return sum
	}
	slices.SortFunc(s.lengths, func(a, b lengthClass) int { return cmp.Compare(most(b.class), most(a.class)) })
	w := new(window)
	for _, l := range s.lengths {
		if top.excludes(most(l.class)) {
			return nil
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		w.scoreClass(words, l, top)
		top.sorted()
	}
	return nil
}

// windowUIDs is the number of uids whose scores are computed together, so that the scores stay in the cache of the processor.
const windowUIDs = 1 << 13

// window contains the scores of consecutive uids.
type window struct {
	scores [windowUIDs]float64
	levels [windowUIDs]uint8 // level of the current word in each text
	found  []uint16          // offsets of the uids that have a score
}

// scoreClass adds the scores of the texts in one class of lengths to top.
//
// The most frequent words come first and add the least. Some of the first words may not suffice to bring a text among the best. scoreClass
// then looks for these words only in texts that contain one of the other words (Turtle and Flood 1995).
func (w *window) scoreClass(words []scoredWord, l lengthClass, top *topRanked) {
	texts := l.texts.UIDs()
	// optional is the number of first words that do not suffice. sum is the highest score that they add together.
	optional, sum := 0, 0.0
	for optional < len(words) && top.excludes(sum+words[optional].most(l.class)) {
		sum += words[optional].most(l.class)
		optional++
	}
	if optional > 0 {
		var others []uidset.Set
		for i := range words[optional:] {
			others = append(others, uidset.And(words[optional+i].levels[0], texts))
		}
		texts = merge(others)
	}
	readers := make([][]uidset.Reader, len(words))
	for i := range words {
		for _, level := range words[i].levels {
			found := uidset.And(level, texts)
			if found.IsEmpty() {
				break
			}
			readers[i] = append(readers[i], found.Reader())
		}
	}
	for {
		first, ok := graph.UID(math.MaxUint64), false
		for _, r := range readers {
			if len(r) > 0 {
				if u, more := r[0].Peek(); more {
					first, ok = min(first, u), true
				}
			}
		}
		if !ok {
			return
		}
		first &^= windowUIDs - 1
		for i, r := range readers {
			w.addWord(r, &words[i].table, l.class, first)
		}
		w.moveTo(top, first)
	}
}

// addWord adds the scores of one word to the window that begins at first. readers[i] reads the texts in which the word has at least level
// i.
func (w *window) addWord(readers []uidset.Reader, table *scoreTable, class int, first graph.UID) {
	last := first + (windowUIDs - 1)
	for level := len(readers) - 1; level > 0; level-- {
		readers[level].Through(last, func(uids []graph.UID) {
			for _, u := range uids {
				i := (u - first) % windowUIDs
				w.levels[i] = max(w.levels[i], uint8(level))
			}
		})
	}
	if len(readers) == 0 {
		return
	}
	var scores [tok.CountLevels]float64
	for level := range scores {
		scores[level] = table[level][class]
	}
	readers[0].Through(last, func(uids []graph.UID) {
		for _, u := range uids {
			i := (u - first) % windowUIDs
			if w.scores[i] == 0 {
				w.found = append(w.found, uint16(i))
			}
			w.scores[i] += scores[w.levels[i]]
			w.levels[i] = 0
		}
	})
}

// moveTo adds the graph nodes of the window that begins at first to top, and clears the window.
func (w *window) moveTo(top *topRanked, first graph.UID) {
	for _, i := range w.found {
		if !top.excludes(w.scores[i]) {
			top.add(ranked{first + graph.UID(i), w.scores[i]})
		}
		w.scores[i] = 0
	}
	w.found = w.found[:0]
}

// checkPhrases returns the first n graph nodes of found whose texts have the phrases of the search.
func (s *textSearch) checkPhrases(ctx context.Context, found []ranked, n int) ([]ranked, error) {
	passed := found[:0]
	for _, x := range found {
		if len(passed) == n {
			break
		}
		if err := s.r.tick.check(ctx); err != nil {
			return nil, err
		}
		ok, err := s.hasPhrases(x.uid)
		if err != nil {
			return nil, err
		}
		if ok {
			passed = append(passed, x)
		}
	}
	return passed, nil
}

// topRanked collects the n best graph nodes. list contains these and others that may be among them.
type topRanked struct {
	n     int
	list  []ranked
	worst float64 // a score that at least n graph nodes reach; 0 if there are fewer
}

// excludes reports whether graph nodes with the given score cannot be among the best.
func (t *topRanked) excludes(score float64) bool { return score < t.worst }

func (t *topRanked) add(x ranked) {
	if t.list = append(t.list, x); len(t.list)-t.n >= t.n {
		t.sorted()
	}
}

// sorted returns the n best graph nodes, the best first.
func (t *topRanked) sorted() []ranked {
	slices.SortFunc(t.list, byRank)
	if len(t.list) >= t.n {
		t.list = t.list[:t.n]
		t.worst = t.list[t.n-1].score
	}
	return t.list
}
