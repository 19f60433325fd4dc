package lookup

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema/tok"
)

// ranked is a graph node with its score.
type ranked struct {
	uid   graph.UID
	score float64
}

// byRank orders graph nodes by descending score and, if that is equal, by uid.
func byRank(a, b ranked) int { return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.uid, b.uid)) }

// search executes task.Search. A graph node with texts in several of the selected languages has the best of their scores.
func (r *runner) search(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	k, err := checkSearch(t, p)
	if err != nil || !p.Exists {
		return task.Result{}, err
	}
	tags, err := functionTags(t.Langs)
	if err != nil {
		return task.Result{}, err
	}
	b := builder{r: r, p: p, tags: tags}
	langs, err := b.languages(ctx, k)
	if err != nil {
		return task.Result{}, err
	}
	terms, n := tok.ParseSearch(t.Func.Args[0]), t.Page.First
	var best []ranked
	own := task.Frequencies{}
	for _, lang := range langs {
		s, err := r.newTextSearch(ctx, p, k, lang, terms)
		if err != nil {
			return task.Result{}, err
		}
		frequencies, err := s.readFrequencies(k)
		if err != nil {
			return task.Result{}, err
		}
		if t.CountsWords {
			own[lang] = frequencies
			continue
		}
		if all := t.Frequencies[lang]; len(all) == len(frequencies) {
			frequencies = all
		}
		found, err := s.best(ctx, t, n, frequencies)
		if err != nil {
			return task.Result{}, err
		}
		best = append(best, found...)
	}
	if t.CountsWords {
		return own.Result(), nil
	}
	if len(langs) > 1 {
		slices.SortFunc(best, func(a, b ranked) int { return cmp.Or(cmp.Compare(a.uid, b.uid), cmp.Compare(b.score, a.score)) })
		best = slices.CompactFunc(best, func(a, b ranked) bool { return a.uid == b.uid })
		slices.SortFunc(best, byRank)
		best = best[:min(len(best), n)]
	}
	if err := r.checkLimits(t, &task.Result{}, len(best)*(task.TargetBytes+task.ValueBytes)); err != nil {
		return task.Result{}, err
	}
	res := task.Result{Targets: make([]graph.UID, len(best)), Values: make([]types.Value, len(best))}
	for i, x := range best {
		res.Targets[i], res.Values[i] = x.uid, types.OfFloat(x.score)
	}
	return res, nil
}

// matchSearch returns the graph nodes that a search can find. It does not check the order of the words in phrases, so it may return
// further graph nodes.
func (r *runner) matchSearch(ctx context.Context, t *task.Task, p Tablet, tags tagSet) (uidset.Set, error) {
	k, err := checkSearch(t, p)
	if err != nil || !p.Exists {
		return uidset.Set{}, err
	}
	b := builder{r: r, p: p, tags: tags}
	f, err := b.byTag(ctx, k, func(lang string) (candidates, error) {
		s, err := r.newTextSearch(ctx, p, k, lang, tok.ParseSearch(t.Func.Args[0]))
		if err != nil {
			return candidates{}, err
		}
		return candidates{matches: s.candidates()}, nil
	})
	return f.matches, err
}

// checkSearch returns the tokenizer of the index for a search.
func checkSearch(t *task.Task, p Tablet) (tok.Tokenizer, error) {
	k, ok := p.Tokenizer(tok.Search)
	switch {
	case !ok:
		return nil, notIndexed(p, tok.Search)
	case len(t.Func.Args) != 1:
		return nil, errors.New("search needs the words to search for")
	}
	return k, nil
}

// textSearch is a search in the texts of one language.
type textSearch struct {
	r    *runner
	p    Tablet
	lang string

	words []searchWord
	// required contains the graph nodes with all words of all phrases, if isLimited is set.
	required  uidset.Set
	isLimited bool
	excluded  uidset.Set
	// phrases and excludedPhrases must be looked for in the stored texts.
	phrases, excludedPhrases [][]string

	lengths []lengthClass
}

// searchWord is a stem to search for, or all stems with a prefix. levels[i] contains the texts in which it occurs often enough for level
// i; see tok.CountLevel.
type searchWord struct {
	levels [tok.CountLevels]uidset.Set
}

// lengthClass contains the texts whose length is in one class; see tok.LengthClass.
type lengthClass struct {
	class int
	texts posting.List
}

func (r *runner) newTextSearch(
	ctx context.Context, p Tablet, k tok.Tokenizer, lang string, terms []tok.SearchTerm,
) (*textSearch, error) {
	s := &textSearch{r: r, p: p, lang: lang}
	known := map[string]bool{}
	for _, t := range terms {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		stems, prefix := t.Split(lang)
		if err := s.addStems(k, t, stems, known); err != nil {
			return nil, err
		}
		if prefix == "" || known[prefix+"*"] && !t.Excluded {
			continue
		}
		w, err := s.readPrefix(ctx, k, prefix)
		if err != nil {
			return nil, err
		}
		if t.Excluded {
			s.excluded = uidset.Or(s.excluded, w.levels[0])
			continue
		}
		known[prefix+"*"] = true
		s.words = append(s.words, w)
	}
	return s, nil
}

// addStems adds the stems of a term. known contains the words that the search already has.
func (s *textSearch) addStems(k tok.Tokenizer, t tok.SearchTerm, stems []string, known map[string]bool) error {
	if len(stems) == 0 {
		return nil
	}
	if t.Excluded {
		texts, err := s.r.intersectTokens(s.p, k, s.lang, stems, graph.Page{})
		if err == nil && len(stems) > 1 {
			s.excludedPhrases = append(s.excludedPhrases, stems)
		} else if err == nil {
			s.excluded = uidset.Or(s.excluded, texts)
		}
		return err
	}
	for _, stem := range stems {
		if known[stem] {
			continue
		}
		known[stem] = true
		w, err := s.readWord(k, stem)
		if err != nil {
			return err
		}
		s.words = append(s.words, w)
	}
	if !t.Phrase {
		return nil
	}
	texts, err := s.r.intersectTokens(s.p, k, s.lang, stems, graph.Page{})
	if s.isLimited {
		texts = uidset.And(s.required, texts)
	}
	s.required, s.isLimited = texts, true
	if len(stems) > 1 {
		s.phrases = append(s.phrases, stems)
	}
	return err
}

// readWord reads the lists of a stem. Each level is a subset of the one before.
func (s *textSearch) readWord(k tok.Tokenizer, stem string) (w searchWord, err error) {
	for level := range w.levels {
		token := stem
		if level > 0 {
			token = tok.CountToken(stem, level)
		}
		l, err := s.r.indexList(s.p, k, s.lang, token)
		if err != nil || l.IsEmpty() {
			return w, err
		}
		w.levels[level] = l.UIDs()
	}
	return w, nil
}

// candidates returns the graph nodes that the search can find.
func (s *textSearch) candidates() uidset.Set {
	sets := make([]uidset.Set, len(s.words))
	for i := range s.words {
		sets[i] = s.words[i].levels[0]
	}
	found := merge(sets)
	if s.isLimited {
		found = uidset.And(found, s.required)
	}
	return uidset.AndNot(found, s.excluded)
}

// readText returns the stored text of a graph node, or "".
func (s *textSearch) readText(uid graph.UID) (string, error) {
	l, err := s.r.row(s.p, false, uid)
	if err != nil {
		return "", err
	}
	v, ok, err := l.Value(s.lang)
	if err != nil || !ok {
		return "", err
	}
	if v, err = s.p.convertStored(v); err != nil {
		return "", err
	}
	return v.Str(), nil
}

// hasPhrases reports whether the stored text of a graph node has all phrases and no excluded one.
func (s *textSearch) hasPhrases(uid graph.UID) (bool, error) {
	stored, err := s.readText(uid)
	if err != nil || stored == "" {
		return false, err
	}
	text := tok.Stems(stored, s.lang)
	in := func(stems []string) bool { return tok.ContainsStems(text, stems) }
	return !slices.ContainsFunc(s.phrases, func(stems []string) bool { return !in(stems) }) &&
		!slices.ContainsFunc(s.excludedPhrases, in), nil
}
