package dql

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
)

// The functions that search vectors.
const (
	SimilarTo = "similar_to"
	Nearest   = "nearest"
)

// Distance is the function in formulas that returns the distance that SimilarTo or Nearest has found.
const Distance = "distance"

// The options of functions that search vectors.
const (
	OptionEF        = "ef"
	OptionThreshold = "distance_threshold"
)

// SearchesVectors reports whether f is similar_to or nearest.
func (f *Func) SearchesVectors() bool { return f.Name == SimilarTo || f.Name == Nearest }

// parseVectorOption parses the value of an option such as ef: 64. The name and the colon are already consumed.
func (p *parser) parseVectorOption(f *Func, name *token) error {
	key := strings.ToLower(name.text)
	if key != OptionEF && key != OptionThreshold {
		return p.failAt(name, "Unknown option %q in %s: the options are %s and %s", name.text, f.Name, OptionEF, OptionThreshold)
	}
	for _, o := range f.Options {
		if o.Name == key {
			return p.failAt(name, "Duplicate key %q in %s options", key, f.Name)
		}
	}
	s, err := p.parseLiteral("a value for ", key)
	if err != nil {
		return err
	}
	if err := checkVectorOption(key, s); err != nil {
		return &SyntaxError{Pos: name.pos, Msg: err.Error(), Err: err}
	}
	f.Options = append(f.Options, Option{Name: key, Text: s})
	return p.countArg()
}

func checkVectorOption(key, text string) error {
	if key == OptionEF {
		n, err := strconv.ParseInt(text, 10, 64)
		switch {
		case err != nil:
			return fmt.Errorf("Value for '%s' must be an integer, got: %s", key, text)
		case n <= 0:
			return fmt.Errorf("Value for '%s' must be positive, got: %s", key, text)
		}
		return nil
	}
	d, err := strconv.ParseFloat(text, 64)
	switch {
	case err != nil || math.IsNaN(d):
		return fmt.Errorf("Value for '%s' must be a number, got: %s", key, text)
	case d < 0:
		return fmt.Errorf("Value for '%s' must be non-negative, got: %s", key, text)
	}
	return nil
}

// checkVectorArgs checks the number of neighbors and, unless it is a variable, the vector or uid.
func (p *parser) checkVectorArgs(f *Func, t *token) error {
	k, query := f.Args[0], f.Args[1]
	if n, err := strconv.ParseInt(k.Text, 0, 32); k.Kind != TextArg || err != nil || n < 1 {
		return p.failAt(t, "%s: invalid value for number of neighbors: %s. It must be an integer from 1", f.Name, k.Text)
	}
	if query.Kind != TextArg {
		return nil
	}
	if _, _, err := ParseVectorQuery(query.Text); err != nil {
		return &SyntaxError{Pos: t.pos, Msg: fmt.Sprintf("%s: %v", f.Name, err), Err: err}
	}
	return nil
}

// MaxResults returns the maximum number of graph nodes that f returns. f must be Search or Fuse, or search vectors.
func (f *Func) MaxResults() int {
	n, _ := strconv.ParseInt(f.Args[0].Text, 0, 32) // the parser has checked it
	return int(n)
}

// MaxDistance returns the option distance_threshold as text, or "".
func (f *Func) MaxDistance() string {
	for _, o := range f.Options {
		if o.Name == OptionThreshold {
			return o.Text
		}
	}
	return ""
}

// ParseVectorQuery parses what a function searches for: a vector, or the uid of a graph node that has one.
func ParseVectorQuery(text string) (vector []float32, uid graph.UID, err error) {
	if v, ok := types.ParseVector(text); ok {
		return v, 0, nil
	}
	if u, err := strconv.ParseUint(strings.TrimSpace(text), 0, 64); err == nil {
		return nil, graph.UID(u), nil
	}
	return nil, 0, fmt.Errorf("Value %q is not a uid or vector", text)
}

// VectorArityError returns the error for a wrong number of arguments after the predicate.
func VectorArityError(name string, args []string) error {
	const most = 10
	shown, more := args[:min(len(args), most)], ""
	if len(args) > most {
		more = " and more"
	}
	return fmt.Errorf("Function '%s' requires 2 arguments plus optional key:value pairs, but got %d (%v%s)", name, len(args), shown, more)
}
