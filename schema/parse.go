package schema

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// SyntaxError is an error in schema text, with its position.
type SyntaxError struct {
	Line, Column int   // starting at 1; Column counts bytes
	Err          error // the error without the position
}

// Error returns the message with the position.
func (e *SyntaxError) Error() string {
	return fmt.Sprintf("line %d column %d: %v", e.Line, e.Column, e.Err)
}

// Position returns the line and column of the error.
func (e *SyntaxError) Position() (line, column int) { return e.Line, e.Column }

// Unwrap returns the error without the position.
func (e *SyntaxError) Unwrap() error { return e.Err }

// Parse parses schema text. The text has one predicate per line, type definitions with one field per line, and comments that
// start with #. Parse checks each definition separately; Snapshot.Check checks the other rules. The returned Update contains
// Predicates and Types in the order of the text. The error is a *SyntaxError.
func Parse(text string) (Update, error) { return parse(newLexer(text)) }

// ParseStored is like Parse for a definition from AppendText. It also accepts what only Dragg defines: the merge predicates of counters,
// and names as long as the text of a GraphQL schema.
func ParseStored(text string) (Update, error) {
	l := newLexer(text)
	l.isStored = true
	return parse(l)
}

func parse(l *lexer) (Update, error) {
	p := parser{lexer: l, predicates: map[graph.Predicate]bool{}, types: map[string]bool{}}
	if err := p.all(); err != nil {
		return Update{}, &SyntaxError{Line: p.tokenPos.line, Column: p.tokenPos.column, Err: err}
	}
	return p.out, nil
}

// parser parses the tokens of a lexer. An error refers to the last scanned token, unless errorAt sets another one.
type parser struct {
	*lexer
	out        Update
	predicates map[graph.Predicate]bool
	types      map[string]bool
}

// all parses the whole text.
func (p *parser) all() error {
	for {
		it, err := p.next()
		if err != nil {
			return err
		}
		switch it.kind {
		case itemEOF:
			return nil
		case itemNewline:
			continue
		}
		if err := p.definition(it); err != nil {
			return err
		}
	}
}

// errorAt makes err refer to an earlier token.
func (p *parser) errorAt(it token, err error) error {
	if err != nil {
		p.tokenPos = it.tokenPos
	}
	return err
}

// definition parses a predicate or type. it is the first token of the definition.
func (p *parser) definition(it token) error {
	var space graph.Namespace
	if it.is("[") {
		var err error
		if space, err = p.namespace(); err != nil {
			return err
		}
		if it, err = p.next(); err != nil {
			return err
		}
	}
	if it.kind != itemName {
		return fmt.Errorf("expected a predicate, got %s", it)
	}
	if it.text == "type" {
		after, err := p.peek()
		if err != nil {
			return err
		}
		if after.kind == itemName {
			return p.typeDefinition()
		}
	}
	return p.predicate(space, it)
}

// namespace parses the rest of a prefix such as [0x1], after the opening bracket.
func (p *parser) namespace() (graph.Namespace, error) {
	it, err := p.next()
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseUint(it.text, 0, 64)
	if err != nil {
		return 0, fmt.Errorf("invalid namespace: %w", err)
	}
	if it, err = p.next(); err != nil {
		return 0, err
	}
	if !it.is("]") {
		return 0, fmt.Errorf("missing ] after namespace, got %s", it)
	}
	return graph.Namespace(n), nil
}

func (p *parser) predicate(space graph.Namespace, named token) error {
	name := graph.Predicate{Namespace: space, Name: named.text}
	it, err := p.next()
	if err != nil {
		return err
	}
	if !it.is(":") {
		return fmt.Errorf("missing colon after %s", name.Name)
	}
	if err := CheckPredicateName(name.Name); err != nil {
		return p.errorAt(named, err)
	}
	def := &Predicate{Name: name}
	if err := p.valueType(def); err != nil {
		return err
	}
	if err := p.directives(def); err != nil {
		return err
	}
	if err := checkDefinition(def); err != nil {
		return p.errorAt(named, err)
	}
	if p.predicates[name] {
		return p.errorAt(named, fmt.Errorf("predicate %s defined multiple times", name.Name))
	}
	p.predicates[name] = true
	p.out.Predicates = append(p.out.Predicates, def)
	return nil
}

// valueType parses "int" or "[int]".
func (p *parser) valueType(def *Predicate) error {
	it, err := p.next()
	if err != nil {
		return err
	}
	if it.is("[") {
		def.List = true
		if it, err = p.next(); err != nil {
			return err
		}
	}
	if it.kind != itemName {
		return fmt.Errorf("missing Type for predicate %s", def.Name.Name)
	}
	typ, ok := types.ParseID(it.text)
	if !ok {
		return fmt.Errorf("undefined Type %s", it.text)
	}
	def.Type = typ
	if !def.List {
		return nil
	}
	if !listable(typ) {
		//lint:ignore ST1005 clients know this text, full stop included
		return fmt.Errorf("unsupported type for list: [%s].", typ)
	}
	if it, err = p.next(); err != nil {
		return err
	}
	if !it.is("]") {
		return fmt.Errorf("unclosed [ while parsing schema for: %s", def.Name.Name)
	}
	return nil
}

// directives parses the directives, the dot and the end of the line.
func (p *parser) directives(def *Predicate) error {
	for {
		it, err := p.next()
		if err != nil {
			return err
		}
		switch {
		case it.is("."):
			return p.lineEnd()
		case !it.is("@"):
			return fmt.Errorf("invalid ending of %s: expected a directive or a dot, got %s", def.Name.Name, it)
		}
		if it, err = p.next(); err != nil {
			return err
		}
		if err := p.directive(def, it.text); err != nil {
			return err
		}
	}
}

func (p *parser) directive(def *Predicate, word string) error {
	switch word {
	case "index":
		return p.index(def)
	case "reverse":
		if !def.IsUID() {
			return fmt.Errorf("cannot reverse for non-UID type: %s", def.Name.Name)
		}
		def.Reverse = true
	case "lang":
		if (def.Type != types.String || def.List) && !p.isStored {
			return fmt.Errorf("@lang directive can only be specified for string type: %s", def.Name.Name)
		}
		def.Lang = true
	case "count":
		def.Count = true
	case "upsert":
		def.Upsert = true
	case "unique":
		def.Unique = true
	case "noconflict":
		def.NoConflict = true
	case "owns":
		if !def.IsUID() {
			return fmt.Errorf("@owns needs the type uid or [uid], but %s has the type %s", def.Name.Name, def.typeText())
		}
		def.Owns = true
	case "crdt":
		return p.crdt(def)
	case "drop":
		return fmt.Errorf(`invalid index specification: @drop; to drop the predicate, send {"drop_attr": %q}`, def.Name.Name)
	default:
		return fmt.Errorf("invalid index specification: @%s", word)
	}
	return nil
}

func (p *parser) lineEnd() error {
	it, err := p.next()
	if err != nil {
		return err
	}
	if it.kind != itemNewline && it.kind != itemEOF {
		return fmt.Errorf("invalid ending: expected a new line, got %s", it)
	}
	return nil
}

// index parses "(exact, term)".
func (p *parser) index(def *Predicate) error {
	if def.IsUID() || def.Type == types.Password || def.Type == types.Default || def.Type == types.Binary {
		return fmt.Errorf("indexing not allowed on predicate %s of type %s", def.Name.Name, def.Type)
	}
	it, err := p.peek()
	if err != nil {
		return err
	}
	if !it.is("(") {
		return fmt.Errorf("require type of tokenizer for pred: %s for indexing", def.Name.Name)
	}
	for {
		// consumes the opening parenthesis or the comma
		if _, err := p.next(); err != nil {
			return err
		}
		if it, err = p.next(); err != nil {
			return err
		}
		if it.kind != itemName {
			return fmt.Errorf("expected token or VectorFactory name, but found '%s'", it)
		}
		if err := p.tokenizer(def, it.text); err != nil {
			return err
		}
		if last, err := p.atListEnd(); last || err != nil {
			return err
		}
	}
}

// atListEnd reports whether a list in parentheses ends here. It consumes the closing parenthesis, but not a comma.
func (p *parser) atListEnd() (bool, error) {
	it, err := p.peek()
	switch {
	case err != nil:
		return false, err
	case it.is(")"):
		_, err := p.next()
		return true, err
	case !it.is(","):
		return false, fmt.Errorf("expected ',' or ')' but found '%s'", it)
	}
	return false, nil
}

func (p *parser) tokenizer(def *Predicate, name string) error {
	if strings.EqualFold(name, hnsw) {
		return p.vectorIndex(def)
	}
	if _, ok := tok.Lookup(name); !ok {
		return fmt.Errorf("invalid tokenizer %s", name)
	}
	t, ok := tok.For(name, def.Type)
	if !ok {
		return fmt.Errorf("tokenizer: %s isn't valid for predicate: %s of type: %s", name, def.Name.Name, def.Type)
	}
	if t.Name() == tok.Search && def.List {
		return fmt.Errorf("tokenizer search isn't valid for the list %s, because a graph node has one rank: use fulltext, "+
			"or store each text in a graph node of its own", def.Name.Name)
	}
	for _, u := range def.Index {
		if sameTokenizer(t, u) {
			return fmt.Errorf("duplicate tokenizers defined for pred %s", def.Name.Name)
		}
		if t.Sortable() && u.Sortable() {
			return fmt.Errorf("only one index tokenizer can be sortable for pred %s: %s or %s",
				def.Name.Name, u.Name(), name)
		}
	}
	def.Index = append(def.Index, t)
	return nil
}

// typeDefinition parses a type definition after the word type.
func (p *parser) typeDefinition() error {
	named, err := p.next()
	if err != nil {
		return err
	}
	def := &Type{Name: named.text}
	if err := p.typeDirectives(def); err != nil {
		return err
	}
	if err := CheckName(def.Name); err != nil {
		return p.errorAt(named, err)
	}
	if err := p.fields(def); err != nil {
		return err
	}
	if err := checkUniqueFields(def); err != nil {
		return p.errorAt(named, err)
	}
	if p.types[def.Name] {
		return p.errorAt(named, fmt.Errorf("type %s defined multiple times", def.Name))
	}
	p.types[def.Name] = true
	p.out.Types = append(p.out.Types, def)
	return p.lineEnd()
}

// fields parses the body of a type up to the closing brace.
func (p *parser) fields(def *Type) error {
	seen := map[string]bool{}
	for {
		it, err := p.next()
		if err != nil {
			return err
		}
		switch {
		case it.kind == itemNewline:
			continue
		case it.is("}"):
			return nil
		case it.kind != itemName:
			return fmt.Errorf("missing colon in type declaration. Got %s", it)
		case seen[it.text]:
			return fmt.Errorf("duplicate fields with name: %s", it.text)
		}
		seen[it.text] = true
		def.Fields = append(def.Fields, it.text)
		if err := p.fieldEnd(); err != nil {
			return err
		}
	}
}

// fieldEnd parses the rest of a field's line. It ignores a type, as in "name: string", because the predicate defines it.
func (p *parser) fieldEnd() error {
	it, err := p.peek()
	if err != nil {
		return err
	}
	if it.is("}") || it.kind == itemNewline {
		return nil
	}
	if it.kind == itemName {
		return fmt.Errorf("missing colon in type declaration. Got %s: write each field of a type on a line of its own", it)
	}
	if !it.is(":") {
		return fmt.Errorf("missing colon in type declaration. Got %s", it)
	}
	for {
		if it, err = p.peek(); err != nil {
			return err
		}
		if it.kind == itemNewline || it.kind == itemEOF || it.is("}") {
			return nil
		}
		if it.kind != itemName && !slices.Contains([]string{":", "[", "]", "!"}, it.text) {
			return fmt.Errorf("unexpected %s in the type of a field", it)
		}
		if _, err := p.next(); err != nil {
			return err
		}
	}
}
