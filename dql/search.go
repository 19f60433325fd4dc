package dql

import "strconv"

// Functions that rank graph nodes.
const (
	Search = "search" // by words in their texts
	Fuse   = "fuse"   // by their ranks in several variables
)

// Score is the function in formulas that returns the score that Search, Fuse or a graph algorithm has computed.
const Score = "score"

// highlight is the function that returns the part of a text with the most words of a search, and marks these words.
const highlight = "highlight"

// IsRanking reports whether the results of f begin with the best. A filter applies before a search selects them, but after a graph
// algorithm has computed their scores.
func (f *Func) IsRanking() bool {
	return f.Name == Nearest || f.Name == Search || f.Name == Fuse || isAlgorithm(f.Name)
}

// parseFuse parses (k, a, b, ...): the maximum number of graph nodes, and the variables whose rankings it combines.
func (p *parser) parseFuse(f *Func, t *token) error {
	if err := p.expect("("); err != nil {
		return err
	}
	k, err := p.parseLiteral("a number of graph nodes")
	if err != nil {
		return err
	}
	if err := p.addArg(f, Arg{Kind: TextArg, Text: k}); err != nil {
		return err
	}
	for !p.accept(")") {
		if err := p.expect(","); err != nil {
			return err
		}
		v := p.next()
		if v.kind != tName || p.peek().is("(") {
			return p.failAt(v, "Expected a variable in fuse, such as a in fuse(10, a, b). Got: %s", v.quoted())
		}
		p.useVar(v.text)
		if err := p.addArg(f, Arg{Kind: UIDVarArg, Text: v.text}); err != nil {
			return err
		}
	}
	if len(f.Args) == 1 {
		return p.failAt(t, "fuse needs the variables of other blocks, as in fuse(10, a, b)")
	}
	return p.checkResultCount(f, t)
}

// checkSearchArgs checks the number of graph nodes and the words of search(predicate, k, "words"). Any words are valid.
func (p *parser) checkSearchArgs(f *Func, t *token) error {
	if f.Args[1].Kind != TextArg {
		return p.failAt(t, "search needs words in quotes or a query variable, such as $q. Got: val(%s)", f.Args[1].Text)
	}
	return p.checkResultCount(f, t)
}

// checkResultCount checks the maximum number of graph nodes, the first argument.
func (p *parser) checkResultCount(f *Func, t *token) error {
	k := f.Args[0]
	if n, err := strconv.ParseInt(k.Text, 0, 32); k.Kind != TextArg || err != nil || n < 1 {
		return p.failAt(t, "%s: invalid number of graph nodes: %s. It must be an integer from 1", f.Name, k.Text)
	}
	return nil
}

// isHighlight reports whether the next tokens are highlight(predicate). A predicate called highlight is followed by arguments
// instead, such as (first: 1).
func (p *parser) isHighlight(name string) bool {
	arg := p.peekAt(2)
	return name == highlight && (arg.kind == tName || arg.kind == tIRI) && !p.peekAt(3).is(":")
}

// highlightField parses (predicate).
func (p *parser) highlightField(f *Field) (err error) {
	f.Kind = HighlightField
	if err := p.expect("("); err != nil {
		return err
	}
	if f.Attr, err = p.attr(); err != nil {
		return err
	}
	return p.expect(")")
}
