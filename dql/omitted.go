package dql

// omittedParams tracks the query variables that have neither a value nor a default, and therefore stand for the empty text. The query
// of an upsert must not select more graph nodes because of this.
type omittedParams struct {
	names map[string]bool
	// used is a use of such a variable; nil if there is none. A use outside eq and uid takes precedence.
	used *token
	// isInEquality reports whether the parser is in the function eq or uid, where the empty text selects only itself.
	isInEquality bool
	// canWiden reports whether a use is outside these functions, and hasNegation whether a filter contains "not".
	canWiden, hasNegation bool
}

func (o *omittedParams) declare(name string) {
	if o.names == nil {
		o.names = map[string]bool{}
	}
	o.names[name] = true
}

func (o *omittedParams) use(t *token) {
	if o.names[t.text] && !o.canWiden {
		o.used, o.canWiden = t, !o.isInEquality
	}
}

// check returns an error if a variable without a value can widen the result. Each negation counts, because it can refer to another block.
func (o *omittedParams) check(p *parser) error {
	if o.used == nil || !o.canWiden && !o.hasNegation {
		return nil
	}
	return p.failAt(o.used, "Variable %s has no value, so the upsert could change too much: pass one, or declare a default", o.used.text)
}
