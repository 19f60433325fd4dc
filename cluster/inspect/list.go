package inspect

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/schema/tok"
	"dragg/storage"
)

// maxVersions is the maximum number of versions that List prints, for all posting lists together.
const maxVersions = 1000

// Parameters of List.
const (
	ParamPredicate = "predicate"
	ParamUID       = "uid"     // uid of a graph node, to select its data or reverse edges
	ParamReverse   = "reverse" // "true" for reverse edges or reverse counts
	ParamToken     = "token"   // TOKENIZER:VALUE, to select an index list
	ParamLang      = "lang"    // language of the indexed value
	ParamCount     = "count"
	ParamKey       = "key" // any key in hexadecimal; replaces all other parameters
)

// List prints the stored versions of the posting lists that params select, newest first. If a list is split, it also prints the
// parts. ParamToken selects several lists if its value has several tokens. st contains the tablets of the replica; if it is
// nil, only ParamKey can be used. r must read at the newest timestamp.
func List(ctx context.Context, out io.Writer, params url.Values, st Tablets, r storage.Reader) error {
	lists, err := selectLists(params, st)
	if err != nil {
		return err
	}
	p := &listPrinter{ctx: ctx, r: r, elements: maxElements, versions: maxVersions}
	for i, key := range lists {
		if i > 0 {
			p.line("")
		}
		if err := p.list(key); err != nil {
			return err
		}
	}
	_, err = out.Write(p.out.Bytes())
	return err
}

// selectLists returns the keys of the lists that params select.
func selectLists(params url.Values, st Tablets) ([][]byte, error) {
	if text := params.Get(ParamKey); text != "" {
		if len(params) > 1 {
			return nil, fault.New(fault.Invalid, "a key cannot be combined with a predicate or other selections")
		}
		key, err := hex.DecodeString(strings.ReplaceAll(text, " ", ""))
		if err != nil {
			return nil, fault.New(fault.Invalid, "key %q is not hexadecimal: %w", text, err)
		}
		return [][]byte{key}, nil
	}
	t, err := findTablet(params.Get(ParamPredicate), st)
	if err != nil {
		return nil, err
	}
	selected := 0
	for _, name := range []string{ParamUID, ParamToken, ParamCount} {
		if params.Has(name) {
			selected++
		}
	}
	if selected != 1 {
		return nil, fault.New(fault.Invalid, "specify one of a uid, a token and a count")
	}
	if params.Has(ParamLang) && !params.Has(ParamToken) {
		return nil, fault.New(fault.Invalid, "a language selects an index key and needs a token; the data of a uid contains all languages")
	}
	reverse := params.Get(ParamReverse) == "true"
	switch {
	case params.Has(ParamToken):
		if reverse {
			return nil, fault.New(fault.Invalid, "an index has no reverse edges")
		}
		return indexKeys(t, params.Get(ParamToken), params.Get(ParamLang))
	case params.Has(ParamCount):
		n, err := strconv.ParseUint(params.Get(ParamCount), 10, 32)
		if err != nil || n == 0 {
			return nil, fault.New(fault.Invalid, "count %q is not a number from 1 to %d", params.Get(ParamCount), uint32(1<<32-1))
		}
		if !t.Predicate.Count {
			return nil, fault.New(fault.Invalid, "predicate %s has no @count", t.Predicate.Name)
		}
		return [][]byte{keys.Count(t.Incarnation, reverse, uint32(n))}, nil
	}
	uid, err := strconv.ParseUint(params.Get(ParamUID), 0, 64)
	if err != nil {
		return nil, fault.New(fault.Invalid, "uid %q is not a number such as 0x1f", params.Get(ParamUID))
	}
	if !reverse {
		return [][]byte{keys.Data(t.Incarnation, graph.UID(uid))}, nil
	}
	if !t.Predicate.Reverse {
		return nil, fault.New(fault.Invalid, "predicate %s has no @reverse", t.Predicate.Name)
	}
	return [][]byte{keys.Reverse(t.Incarnation, graph.UID(uid))}, nil
}

// Tablets has the tablets of a replica.
type Tablets interface {
	Copy(graph.Predicate) (*schema.Predicate, graph.Incarnation, error)
	TabletInZero(graph.Predicate) (*pb.Tablet, bool)
}

type tabletCopy struct {
	Incarnation graph.Incarnation
	Predicate   *schema.Predicate
}

// findTablet returns the copy of a predicate's tablet that the replica serves.
func findTablet(name string, st Tablets) (t tabletCopy, err error) {
	if name == "" {
		return t, fault.New(fault.Invalid, "specify a predicate or a key")
	}
	if st == nil {
		return t, fault.New(fault.Unavailable, "the tablets of this replica are unknown; specify a key")
	}
	p := graph.Pred(name)
	if t.Predicate, t.Incarnation, err = st.Copy(p); err == nil {
		return t, nil
	}
	if other, ok := st.TabletInZero(p); ok {
		return t, fault.New(fault.NotFound, "group %d stores predicate %s, not this node; use one of its Alphas", other.Group, name)
	}
	return t, fault.New(fault.NotFound, "there is no predicate %s", name)
}

// indexKeys returns the index keys for token, which has the form TOKENIZER:VALUE.
func indexKeys(t tabletCopy, token, lang string) ([][]byte, error) {
	name, text, ok := strings.Cut(token, ":")
	if !ok {
		return nil, fault.New(fault.Invalid, "token %q does not have the form TOKENIZER:VALUE", token)
	}
	i := slices.IndexFunc(t.Predicate.Index, func(t tok.Tokenizer) bool { return t.Name() == name })
	if i < 0 {
		return nil, fault.New(fault.Invalid, "predicate %s has no index %s; its indexes are %v", t.Predicate.Name, name, indexNames(t.Predicate))
	}
	if err := record.CheckLang(lang); err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	tokenizer := t.Predicate.Index[i]
	v, err := types.Parse(text, tokenizer.Type())
	if err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	tokens, err := tokenizer.AppendTokens(nil, v, lang)
	if err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	if len(tokens) == 0 {
		return nil, fault.New(fault.Invalid, "value %q has no tokens in index %s", text, name)
	}
	lists := make([][]byte, len(tokens))
	for i, token := range tokens {
		lists[i] = keys.Index(t.Incarnation, tokenizer.ID(), lang, token)
	}
	return lists, nil
}

func indexNames(p *schema.Predicate) (names []string) {
	for _, t := range p.Index {
		names = append(names, t.Name())
	}
	return names
}

// listPrinter prints posting lists.
type listPrinter struct {
	ctx      context.Context // of the one call that uses the printer
	r        storage.Reader
	out      bytes.Buffer
	elements int // number of elements that may still be printed
	versions int // number of versions that may still be printed
}

func (p *listPrinter) line(format string, args ...any) { fmt.Fprintf(&p.out, format+"\n", args...) }

// list prints the versions of a posting list. If the list is split, a version is a directory of its parts, and list also prints
// the parts of the newest directory.
func (p *listPrinter) list(key []byte) error {
	p.line("%s\nkey %x", describeKey(key), key)
	parts, err := p.stored(key)
	if err != nil {
		return err
	}
	for i, part := range parts {
		if p.elements <= 0 || p.versions <= 0 {
			p.line("\n… %d more parts; print one with its key", len(parts)-i)
			return nil
		}
		p.line("")
		if err := p.list(keys.Part(key, part.First)); err != nil {
			return err
		}
	}
	return nil
}

// stored prints every stored version of a key. It returns the parts that the newest directory lists, or nil if the posting list
// is not split.
func (p *listPrinter) stored(key []byte) (parts []record.Part, err error) {
	it := p.r.History(key, append(bytes.Clone(key), 0), 0)
	found, more := it.Next(), false
	if found {
		err = it.Versions(func(ts graph.Timestamp, v storage.Version) bool {
			if more = p.versions <= 0; more || p.ctx.Err() != nil {
				return false
			}
			p.versions--
			if of := p.version(key, ts, v); parts == nil {
				parts = of
			}
			return true
		})
	}
	if cerr := it.Close(); err == nil {
		err = cerr
	}
	switch {
	case err != nil:
		p.line("unreadable from here on: %v", err)
	case !found:
		p.line("no stored versions")
	case more:
		p.line("… older versions")
	}
	return parts, p.ctx.Err()
}

// version prints a version. If the version is a directory, it returns the parts.
func (p *listPrinter) version(key []byte, ts graph.Timestamp, v storage.Version) []record.Part {
	origin := ""
	if v.RolledUp {
		origin = ", from a rollup or an index build"
	}
	if v.Deleted {
		p.line("at %d: deletion%s", ts, origin)
		return nil
	}
	if keys.KindOf(key) == keys.KindMeta {
		p.line("at %d: %d bytes", ts, len(v.Value))
		return nil
	}
	r, err := record.Decode(v.Value)
	if err != nil {
		p.line("at %d: %s", ts, damageText(err, v.Value))
		return nil
	}
	form := "changes"
	if r.Complete {
		form = "complete"
	}
	if r.Complete != v.Complete {
		form += ", but the engine disagrees"
	}
	p.line("at %d: %s, %d bytes%s", ts, form, len(v.Value), origin)
	for _, part := range r.Parts {
		p.line("  part from %#x: %d elements", part.First, part.Elements)
	}
	if keys.KindOf(key) == keys.KindPart {
		p.line("  next part: %s", nextPart(r.Next))
	}
	for _, line := range elementLines(keys.KindOf(keys.ListKey(key)), r, &p.elements) {
		p.line("  %s", line)
	}
	return r.Parts
}

func nextPart(first uint64) string {
	if first == 0 {
		return "none"
	}
	return fmt.Sprintf("%#x", first)
}
