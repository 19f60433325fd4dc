package txn

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"dragg/dql"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// parse parses the request and reports all errors that do not depend on data.
func (r *request) parse(limits *Limits) error {
	if r.opts.Program != nil {
		r.opts.Program.use(r)
		return nil
	}
	if strings.TrimSpace(r.req.Query) == "" && len(r.req.Mutations) == 0 {
		return ErrEmpty
	}
	if r.opts.Explain && len(r.req.Mutations) > 0 {
		return errors.New("explain is for queries: it cannot be combined with mutations")
	}
	if r.opts.AsOf != 0 && (len(r.req.Mutations) > 0 || r.req.StartTs != 0 || r.req.BestEffort) {
		return fmt.Errorf("%s is for queries that are not part of a transaction", AsOfWord)
	}
	if r.req.BestEffort && !r.req.ReadOnly {
		return errors.New("a best effort query must be read-only")
	}
	if r.req.ReadOnly && len(r.req.Mutations) > 0 {
		return errors.New("a read-only request cannot contain mutations")
	}
	var uses []string
	for i, m := range r.req.Mutations {
		cond, err := dql.ParseCond(m.Cond)
		if err != nil {
			return r.origins(i).cond.Locate(err)
		}
		q, err := r.readMutation(i, limits.MutationEdges)
		if err != nil {
			return err
		}
		q.cond = cond
		r.quads = append(r.quads, q)
		uses = append(append(uses, cond.Uses...), q.variables()...)
	}
	if strings.TrimSpace(r.req.Query) == "" {
		if len(uses) > 0 {
			return fmt.Errorf("variables %v not defined", uniqueSorted(uses))
		}
		return nil
	}
	sizes := dql.Options{Depth: limits.Query.Depth, TextBytes: limits.Query.TextBytes}
	doc, err := dql.ParseWithOptions(r.req.Query, r.req.Vars, uniqueSorted(uses), sizes)
	if err != nil && r.opts.Document != nil {
		err = r.opts.Document.queryOrigin().Locate(err)
	}
	r.query.Document, r.query.Text, r.query.Encode = doc, r.req.Query, r.encode
	return err
}

// origins returns the positions of the parts of a mutation in the document from which the request was parsed.
func (r *request) origins(mutation int) (o origins) {
	if r.opts.Document != nil {
		o = r.opts.Document.mutationOrigins(mutation)
	}
	return o
}

// parsedMutation contains the statements and the condition of one mutation.
type parsedMutation struct {
	mutation.Step
	cond *dql.Cond
}

// variables returns the variables that the mutation uses.
func (q parsedMutation) variables() []string {
	var out []string
	for _, list := range [][]nquad.Quad{q.Set, q.Delete} {
		for i := range list {
			for _, node := range []nquad.Node{list[i].Subject, list[i].Object} {
				if node.Kind == nquad.Variable {
					out = append(out, node.Name)
				}
			}
			if v := list[i].ValueOf; v != "" {
				out = append(out, v)
			}
			for _, f := range list[i].FacetVars {
				out = append(out, f.Var)
			}
		}
	}
	return out
}

// locateIn converts an error about N-Quads or JSON, so that its position is the one in the whole document. origin maps positions
// in the N-Quads or JSON to the document.
func locateIn(origin dql.Origin, err error) error {
	if e := (*nquad.Error)(nil); errors.As(err, &e) {
		at := origin.Position(dql.Pos{Line: e.Line, Col: e.Column})
		return &nquad.Error{Line: at.Line, Column: at.Col, Text: e.Text}
	}
	if e := (*nquad.JSONError)(nil); errors.As(err, &e) {
		at := origin.Position(dql.Pos{Line: e.Line, Col: e.Column})
		return &nquad.JSONError{Line: at.Line, Column: at.Col, Err: e.Err}
	}
	return err
}

// readMutation parses the statements of a mutation in all formats that the API allows.
func (r *request) readMutation(i, maxEdges int) (q parsedMutation, err error) {
	m := r.req.Mutations[i]
	if q.Set, err = nquad.ReadRDF(m.SetNquads); err != nil {
		return q, locateIn(r.origins(i).set, err)
	}
	if q.Delete, err = nquad.ReadRDF(m.DelNquads); err != nil {
		return q, locateIn(r.origins(i).del, err)
	}
	add := func(dst *[]nquad.Quad, quads []nquad.Quad, err error) error {
		*dst = append(*dst, quads...)
		return err
	}
	if len(m.SetJson) > 0 {
		more, err := nquad.ReadJSON(m.SetJson, r.exec.blanks.next)
		if err := add(&q.Set, more, err); err != nil {
			return q, locateIn(r.origins(i).set, err)
		}
	}
	if len(m.DeleteJson) > 0 {
		more, err := nquad.ReadJSONDelete(m.DeleteJson)
		if err := add(&q.Delete, more, err); err != nil {
			return q, locateIn(r.origins(i).del, err)
		}
	}
	more, err := fromWire(m.Set)
	if err := add(&q.Set, more, err); err != nil {
		return q, err
	}
	more, err = fromWire(m.Del)
	if err := add(&q.Delete, more, err); err != nil {
		return q, err
	}
	if len(q.Set)+len(q.Delete) > maxEdges {
		return q, fmt.Errorf("the mutation has %d N-Quads; the limit is %d", len(q.Set)+len(q.Delete), maxEdges)
	}
	if r.isSystem {
		return q, nil
	}
	for _, list := range [][]nquad.Quad{q.Set, q.Delete} {
		for i := range list {
			if p := list[i].Predicate; schema.ShowsGraphQL(p) {
				return q, fmt.Errorf("Cannot mutate graphql reserved predicate %s", p)
			}
		}
	}
	return q, nil
}

func uniqueSorted(names []string) []string {
	slices.Sort(names)
	return slices.Compact(names)
}
