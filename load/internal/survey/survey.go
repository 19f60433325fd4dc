package survey

import (
	"errors"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// Config describes the database of a load.
type Config struct {
	// Predicates and Types contain the definitions that exist, by name.
	Predicates map[string]*schema.Predicate
	Types      map[string]*schema.Type
	// KeyPredicate identifies graph nodes, and IRIPredicate receives their IRIs. Both may be "".
	KeyPredicate, IRIPredicate string
	Notes                      *record.Notes
	// TempDir is the directory for a temporary file; "" for the default one. With InMemory, there is no such file.
	TempDir  string
	InMemory bool
	// FindsDuplicates makes the survey compare the values of the predicates with @unique.
	FindsDuplicates bool
	// ParallelEdges reports that the load keeps all edges of a list between the same graph nodes.
	ParallelEdges bool
}

// Survey describes the statements of a load. It is not safe for concurrent use.
type Survey struct {
	cfg      Config
	seed     maphash.Seed
	usages   map[string]*usage          // by the name of the predicate
	aliases  map[string]*usage          // by a name in the files that is not valid
	fields   map[string]map[*usage]bool // predicates by type
	last     *usage                     // of the last name in the files
	lastName string
	fitted   []*usage // of each statement of the last record
	nodes    nodeKeys
	repeats  repeats
	// hasMisfits is set if a text does not convert to the type of its predicate. Otherwise Fit need not convert texts again.
	hasMisfits bool
	isDecided  bool
}

// New returns a Survey without statements. Call Close after the last Decide.
func New(cfg Config) *Survey {
	cfg.Predicates = maps.Collect(maps.All(cfg.Predicates))
	if cfg.Predicates[schema.TypePredicate] == nil {
		cfg.Predicates[schema.TypePredicate] = &schema.Predicate{Name: graph.Pred(schema.TypePredicate), Type: types.String, List: true}
	}
	s := &Survey{cfg: cfg, seed: maphash.MakeSeed(), usages: map[string]*usage{}, aliases: map[string]*usage{}}
	s.fields = map[string]map[*usage]bool{}
	if s.repeats = (repeats{dir: cfg.TempDir, maxKeys: maxKeys}); !cfg.InMemory {
		s.repeats.blockBytes = blockBytes
	}
	return s
}

// Close removes the temporary file. All methods but Add may still be called.
func (s *Survey) Close() error { return s.repeats.close() }

// Add adds the statements of a record, which it may change. It returns an error, and adds nothing, if the record cannot be loaded.
func (s *Survey) Add(r *record.Record) error {
	s.isDecided = false
	if err := s.Fit(r); err != nil {
		return err
	}
	for i := range r.Statements {
		st, u := &r.Statements[i], s.fitted[i]
		u.list.isSet = r.IsExport
		u.add(st, r.IsConverted, s.seed, &s.repeats)
		if s.cfg.FindsDuplicates && u.def.Unique && st.HasValue() {
			value := types.Fingerprint(st.Value) ^ maphash.String(s.seed, st.Lang)
			s.repeats.add(&u.owners, maphash.Comparable(s.seed, value), maphash.Comparable(s.seed, st.Subject))
		}
		for _, name := range st.Types {
			if s.fields[name] == nil {
				s.fields[name] = map[*usage]bool{}
			}
			s.fields[name][u] = true
		}
		s.nodes.add(st, r, &s.cfg)
	}
	return nil
}

var errPattern = errors.New("wildcards and variables cannot be loaded")

// Fit changes the statements of a record so that they fit their predicates. It returns an error if that would lose something.
func (s *Survey) Fit(r *record.Record) error {
	var elements map[element]bool
	s.fitted = s.fitted[:0]
	for i := 0; i < len(r.Statements); i++ {
		st := &r.Statements[i]
		if st.Subject.Kind > nquad.Blank || st.Object.Kind > nquad.Blank || st.StarPredicate || st.ValueOf != "" || st.FacetVars != nil {
			return errPattern
		}
		u, err := s.usageOf(st)
		if err != nil {
			return err
		}
		if err := checkLimits(st, u); err != nil {
			return err
		}
		s.fitted = append(s.fitted, u)
		if !u.exists && !s.isDecided {
			continue
		}
		if st.Origin == nquad.FromArray && u.def.Type == types.Any && st.HasValue() {
			r.Statements = joinList(r.Statements, i)
			if st.Origin == nquad.FromArray {
				return fmt.Errorf("%s has the type any, which takes a list only as a JSON array of values, without null and facets", u.name)
			}
		}
		if st.Origin == nquad.FromArray && !u.def.List {
			if u.def.Type == types.Vector {
				r.Statements = joinVector(r.Statements, i)
			}
			if elements[element{st.Subject, u, st.Lang}] {
				return fmt.Errorf("%s has several elements, but the predicate is no list: change it with dragg schema", u.name)
			}
			if elements == nil {
				elements = map[element]bool{}
			}
			elements[element{st.Subject, u, st.Lang}] = true
			if u.def.Type == types.Vector {
				st.Origin = nquad.FromObject // servers refuse an element of an array
			}
		}
		if err := s.fit(st, u); err != nil {
			s.hasMisfits = true
			return err
		}
	}
	return nil
}

// element identifies the values of a graph node that replace each other.
type element struct {
	subject   nquad.Node
	predicate *usage
	lang      string
}

// usageOf returns the usage of the predicate that stores a statement, and sets its name in the statement.
func (s *Survey) usageOf(st *record.Statement) (u *usage, err error) {
	if s.last == nil || s.lastName != st.Predicate {
		if s.last, err = s.usageOfName(st.Predicate); err != nil {
			return nil, err
		}
		s.lastName = st.Predicate
	}
	u = s.last
	if st.HasValue() && (u.exists || s.isDecided) && u.def.IsUID() {
		u = s.derived(u, valuesSuffix)
	}
	if st.Lang != "" && !u.def.Lang {
		if other := s.derived(u, st.Lang); other != u {
			u, st.Lang = other, ""
		}
	}
	st.Predicate = u.name
	return u, u.refusal
}

// valuesSuffix ends the name of the predicate for the values of a predicate that also has edges.
const valuesSuffix = "value"

// derived returns the usage for a part of the statements of u, if this or an earlier load has divided them. Otherwise it returns u.
func (s *Survey) derived(u *usage, suffix string) *usage {
	other, ok := u.parts[suffix]
	if !ok {
		name := u.name + "." + suffix
		if other = u; s.cfg.Predicates[name] != nil && (suffix == valuesSuffix || s.cfg.Predicates[name].List) {
			other, _ = s.usage(name) // the name is valid
		}
		u.setPart(strings.Clone(suffix), other)
	}
	return other
}

// Refuse makes Fit return an error for the statements of a predicate.
func (s *Survey) Refuse(name string, err error) { s.usages[name].refusal = err }

// Result contains the choices of a Survey.
type Result struct {
	// New contains the definitions that the database lacks, and Existing those of the other predicates of the load, sorted by name.
	New      schema.Update
	Existing []*schema.Predicate
	// Overwritten contains the predicates that exist and are no lists, but get several values or edges for a graph node from converted
	// records or from lists.
	Overwritten []string
	// Duplicated contains the predicates with @unique that get one value for several graph nodes, with Config.FindsDuplicates.
	Duplicated []string
	// Keys contains the keys that identify graph nodes.
	Keys []Keys
}

// Decide chooses the definitions. indexes contains tokenizers by predicate, with commas. It may be called again after further records.
func (s *Survey) Decide(indexes map[string]string) (*Result, error) {
	if err := s.repeats.count(); err != nil {
		return nil, err
	}
	out := &Result{}
	for _, u := range s.sorted() {
		s.decide(u, out)
	}
	s.explainNames()
	var err error
	if out.Keys, err = s.decideKeys(); err != nil {
		return nil, err
	}
	for _, u := range s.sorted() {
		if err := s.addIndex(u, indexes[u.name]); err != nil {
			return nil, err
		}
		if u.exists {
			out.Existing = append(out.Existing, u.def)
		} else if u.isDefined {
			out.New.Predicates = append(out.New.Predicates, u.def)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.fields)) {
		fields, old := s.fieldsOf(name), s.cfg.Types[name]
		if old == nil && !schema.IsReserved(name) {
			out.New.Types = append(out.New.Types, &schema.Type{Name: name, Fields: fields})
		} else if old != nil {
			if fields = without(fields, old.Fields); len(fields) > 0 {
				s.cfg.Notes.Add("the type %s exists and stays as it is, so expand and deletions omit %s; add them with dragg schema",
					name, record.Names(fields))
			}
		}
	}
	s.isDecided = true
	return out, nil
}

// without removes the other names from a list.
func without(names, others []string) []string {
	others = slices.Sorted(slices.Values(others))
	return slices.DeleteFunc(names, func(name string) bool {
		_, found := slices.BinarySearch(others, name)
		return found
	})
}

// sorted returns the usages that have statements.
func (s *Survey) sorted() (all []*usage) {
	for _, name := range slices.Sorted(maps.Keys(s.usages)) {
		if u := s.usages[name]; u != nil && u.name == name && u.isUsed {
			all = append(all, u)
		}
	}
	return all
}

func (s *Survey) fieldsOf(typ string) (fields []string) {
	for u := range s.fields[typ] {
		if u.name != schema.TypePredicate && (u.exists || u.isDefined) {
			fields = append(fields, u.name)
		}
		if values := u.parts[valuesSuffix]; values != nil && values != u && !s.fields[typ][values] {
			fields = append(fields, values.name)
		}
	}
	slices.Sort(fields)
	return fields
}

// addIndex adds tokenizers to a new predicate.
func (s *Survey) addIndex(u *usage, tokenizers string) error {
	names := strings.Split(strings.ReplaceAll(tokenizers, " ", ""), ",")
	has := u.def.TokenizerNames()
	if names = slices.DeleteFunc(names, func(n string) bool { return n == "" || slices.Contains(has, n) }); len(names) == 0 {
		return nil
	}
	if u.exists {
		s.cfg.Notes.Add("the predicate %s exists and stays as it is; add the index %s with dragg schema", u.name, tokenizers)
		return nil
	}
	plain := *u.def
	plain.Index, plain.Vector, plain.Upsert = nil, nil, false
	text := strings.TrimSuffix(string(plain.AppendText(nil)), ".") + "@index(" + strings.Join(slices.Concat(has, names), ", ") + ") ."
	parsed, err := schema.Parse(text)
	if at, ok := errors.AsType[*schema.SyntaxError](err); ok {
		return fmt.Errorf("the predicate %s of the type %s cannot have the index %s: %w", u.name, u.def.Type, tokenizers, at.Err)
	}
	if err == nil {
		u.def.Index, u.def.Vector = parsed.Predicates[0].Index, parsed.Predicates[0].Vector
	}
	return err
}

// TypeOf returns the type of a predicate, after Decide.
func (s *Survey) TypeOf(name string) (types.ID, bool) {
	if u := s.usages[name]; u != nil && (u.exists || u.isDefined) {
		return u.def.Type, true
	}
	return 0, false
}
