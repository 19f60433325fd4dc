package lookup

import (
	"context"
	"fmt"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/uidset"
	"dragg/schema/tok"
)

// maxPrefixTokens is the maximum number of tokens that a prefix may stand for. Further ones are ignored.
const maxPrefixTokens = 1000

// wordBuilder unites the lists of several stems.
type wordBuilder [tok.CountLevels]uidset.Builder

func (b *wordBuilder) add(w searchWord) {
	for i := range b {
		b[i].AddSet(w.levels[i])
	}
}

func (b *wordBuilder) word() (w searchWord) {
	for i := range b {
		w.levels[i] = b[i].Set()
	}
	return w
}

// readPrefix returns the texts with a word that begins with prefix, or that has the stem of prefix itself.
//
// The index has only stems. If a stem begins with prefix, its texts are found without reading them. But a stem can also be shorter than
// prefix, or be spelled differently: "configuration" has the stem "configur". The texts with such stems are read, and searched for prefix.
func (s *textSearch) readPrefix(ctx context.Context, k tok.Tokenizer, prefix string) (searchWord, error) {
	var certain, possible wordBuilder
	for _, stem := range tok.Stems(prefix, s.lang) {
		w, err := s.readWord(k, stem)
		if err != nil {
			return w, err
		}
		certain.add(w)
	}
	if err := s.addStemsFrom(ctx, k, prefix, &certain); err != nil {
		return searchWord{}, err
	}
	spelling, shorter := tok.StemsOfPrefix(prefix, s.lang)
	if spelling != prefix {
		if err := s.addStemsFrom(ctx, k, spelling, &possible); err != nil {
			return searchWord{}, err
		}
	}
	for _, stem := range shorter {
		w, err := s.readWord(k, stem)
		if err != nil {
			return w, err
		}
		possible.add(w)
	}
	found, candidates := certain.word(), possible.word()
	unknown := uidset.AndNot(candidates.levels[0], found.levels[0])
	if unknown.IsEmpty() {
		return found, nil
	}
	passed, err := s.keepWithPrefix(ctx, unknown.Slice(), prefix)
	for i := range found.levels {
		found.levels[i] = uidset.Or(found.levels[i], uidset.And(candidates.levels[i], passed))
	}
	return found, err
}

// addStemsFrom adds the lists of the stems that begin with prefix.
func (s *textSearch) addStemsFrom(ctx context.Context, k tok.Tokenizer, prefix string, to *wordBuilder) error {
	header := len(keys.IndexLangPrefix(s.p.Incarnation, k.ID(), s.lang))
	from := keys.Index(s.p.Incarnation, k.ID(), s.lang, prefix)
	n := 0
	err := s.r.view.EachList(ctx, from, keys.PrefixEnd(from), false, func(key []byte, l posting.List) bool {
		to[tok.LevelOf(string(key[header:]))].AddSet(l.UIDs())
		n++
		return n < maxPrefixTokens
	})
	if err != nil {
		return fmt.Errorf("scan index %s of %s: %w", k.Name(), s.p.Name, err)
	}
	return nil
}

// keepWithPrefix returns the graph nodes whose stored text has a word that begins with prefix.
func (s *textSearch) keepWithPrefix(ctx context.Context, uids []graph.UID, prefix string) (uidset.Set, error) {
	var passed []graph.UID
	for _, u := range uids {
		if err := s.r.tick.check(ctx); err != nil {
			return uidset.Set{}, err
		}
		text, err := s.readText(u)
		if err != nil {
			return uidset.Set{}, err
		}
		if tok.HasWordWithPrefix(text, prefix) {
			passed = append(passed, u)
		}
	}
	return uidset.FromSorted(passed), nil
}
