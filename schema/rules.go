package schema

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// checkDefinition checks the combination of directives of one predicate, and adds @upsert if @unique is set.
func checkDefinition(p *Predicate) error {
	name := p.Name.Name
	if err := checkCRDT(p); err != nil {
		return err
	}
	if p.Unique {
		if err := checkUnique(p); err != nil {
			return err
		}
		p.impliedUpsert = !p.Upsert
		p.Upsert = true
	}
	if p.Upsert && !p.Indexed() {
		return fmt.Errorf("index tokenizer is mandatory for: [%s] when specifying @upsert directive", name)
	}
	return nil
}

func checkUnique(p *Predicate) error {
	has := func(names ...string) bool {
		return slices.ContainsFunc(p.Index, func(t tok.Tokenizer) bool { return slices.Contains(names, t.Name()) })
	}
	switch p.Type {
	case types.String:
		if !has(tok.Exact, tok.Hash) {
			return fmt.Errorf(
				"index for predicate [%s] is missing, add either hash or exact index with @unique",
				p.Name.Name,
			)
		}
	case types.Int:
		if !has(tok.Int) {
			return fmt.Errorf("index for predicate [%s] is missing, add int index with @unique", p.Name.Name)
		}
	case types.Any:
		if !has(tok.Value) {
			return fmt.Errorf("index for predicate [%s] is missing, add value index with @unique", p.Name.Name)
		}
	default:
		return fmt.Errorf("@unique directive not supported on [%s] type predicate", upperName(p.Type))
	}
	return nil
}

// hnsw is the only vector index method.
const hnsw = "hnsw"

// vectorIndex parses the optional (metric: "cosine", efSearch: "50") after hnsw.
func (p *parser) vectorIndex(def *Predicate) error {
	if def.Type != types.Vector && def.Type != types.Any {
		return fmt.Errorf("IndexFactory: %s isn't valid for predicate: %s of type: %s",
			hnsw, def.Name.Name, def.Type)
	}
	if def.Vector != nil {
		return fmt.Errorf("duplicate tokenizers defined for pred %s", def.Name.Name)
	}
	def.Vector = &VectorIndex{Name: hnsw}
	it, err := p.peek()
	if err != nil || !it.is("(") {
		return err
	}
	for {
		if _, err := p.next(); err != nil {
			return err
		}
		if err := p.option(def.Vector); err != nil {
			return err
		}
		if last, err := p.atListEnd(); last || err != nil {
			return err
		}
	}
}

// option parses `metric: "cosine"`.
func (p *parser) option(index *VectorIndex) error {
	key, err := p.next()
	if err != nil {
		return err
	}
	if key.kind != itemName && key.kind != itemString { // the result of a schema query contains it in quotes
		return fmt.Errorf("unexpected '%s' found when expecting option name", key)
	}
	if slices.ContainsFunc(index.Options, func(o Option) bool { return o.Key == key.text }) {
		return fmt.Errorf("option %s is specified twice", key)
	}
	if it, err := p.next(); err != nil || !it.is(":") {
		return cmp.Or(err, fmt.Errorf("unexpected '%s' found when expecting ':' after option %s", it, key))
	}
	value, err := p.next()
	if err != nil || value.kind != itemString {
		return cmp.Or(err, fmt.Errorf("unexpected '%s' found when expecting quoted text as the value of option %s", value, key))
	}
	o := Option{Key: key.text, Value: value.text}
	index.Options = append(index.Options, o)
	if err := checkOption(o); err != nil {
		return fmt.Errorf("IndexFactory: %s issues this error: '%w'", hnsw, err)
	}
	return nil
}

func checkOption(o Option) error {
	switch o.Key {
	case "metric":
		if _, ok := parseMetric(o.Value); ok {
			return nil
		}
		return fmt.Errorf("Can't create a vector index for %s", o.Value)
	case "exponent", "maxLevels", "efConstruction", "efSearch":
		const most = 1 << 20
		if n, err := strconv.Atoi(o.Value); err != nil || n < 1 || n > most {
			return fmt.Errorf("option %s must be a number from 1 to %d, got %q", o.Key, most, o.Value)
		}
		return nil
	default:
		//lint:ignore ST1005 clients know this text, exclamation mark included
		return fmt.Errorf("option %s is not allowed!", strings.TrimSpace(o.Key))
	}
}

// ErrNoField means that a type lists a field for which no predicate exists.
var ErrNoField = errors.New("schema does not contain a matching predicate for field")

// Check returns an error if the definitions of u must not be added to s. New names must not be reserved, changes of existing
// predicates must be allowed (see CheckChange), and types may list only existing predicates. Check calls hasData only for
// predicates whose change depends on it.
func (s Snapshot) Check(u Update, hasData func(graph.Predicate) (bool, error)) error {
	for _, p := range u.Predicates {
		old, _ := s.Predicate(p.Name)
		data := false
		if old != nil && (old.IsUID() != p.IsUID() || old.List && !p.List || old.CRDT != p.CRDT) {
			var err error
			data, err = hasData(p.Name)
			if from, _ := Companions(p.Name); !data && err == nil && s.Has(from.Name) { // another site can have deleted the edges alone
				data, err = hasData(from.Name)
			}
			if err != nil {
				return err
			}
		}
		if err := CheckChange(old, p, data); err != nil {
			return err
		}
	}
	after := s.With(u)
	for _, t := range u.Types {
		own := &View{Namespace: t.Namespace}
		if err := s.In(own).checkType(after.In(own), t, u.IsEdit); err != nil {
			return err
		}
	}
	return nil
}

func (s Snapshot) checkType(after Snapshot, t *Type, isEdit bool) error {
	if IsReserved(t.Name) {
		if old, ok := s.Type(t.Name); ok && old.Equal(t) {
			return nil
		}
		return fmt.Errorf(
			"Can't alter type `%s` as it is prefixed with `%s` which is reserved as the namespace for "+
				"dgraph's internal types/predicates",
			t.Name, graph.Reserved)
	}
	for _, f := range t.Fields {
		if isEdit && slices.Contains(s.FieldsOf(t.Name), f) {
			continue
		}
		if _, ok := after.Predicate(after.Resolve(strings.TrimPrefix(f, "~"))); !ok {
			return fmt.Errorf("%w %s in type %s", ErrNoField, f, t.Name)
		}
	}
	return nil
}
