package graphql

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/change"
	"dragg/graphql/compile"
	"dragg/graphql/model"
	"dragg/graphql/reply"
	"dragg/graphql/request"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/query"
	"dragg/query/output"
)

// maxAttempts is the maximum number of attempts of a mutation whose transaction conflicts with others.
const maxAttempts = 20

var (
	errSkipped  = errors.New("not executed, because an earlier mutation of the request failed")
	errReported = errors.New("the response already contains the field with its error")
)

// mutate executes the mutations of an operation one after the other, each in a transaction of its own. After a failure, it does not
// execute the others.
func (x *execution) mutate(ctx context.Context) error {
	visited := 0
	fields, err := x.operation.Select(x.Schema.Mutation.Name, []ast.SelectionSet{x.operation.SelectionSet}, &visited)
	if err != nil {
		return err
	}
	failed := false
	x.writer.Data(func() bool {
		for _, f := range fields {
			ok := true
			switch {
			case f.Field().Name == "__typename":
				ok = x.writer.Tree(f, x.Schema.Mutation.Name)
			case failed:
				ok = x.writer.Failed(f.Key, f.Field(), errSkipped)
			default:
				err := x.mutateField(ctx, f)
				if failed = err != nil; failed && !errors.Is(err, errReported) {
					ok = x.writer.Failed(f.Key, f.Field(), withoutPath(err))
				}
			}
			if !ok {
				return false
			}
		}
		return true
	})
	return nil
}

// mutateField executes one mutation and writes its payload. It repeats the transaction if it conflicts with another one.
func (x *execution) mutateField(ctx context.Context, s request.Selected) (err error) {
	if custom := x.Model.Custom("Mutation", s.Field().Name); custom != nil {
		if custom.Refusal != nil {
			return custom.Refusal
		}
		call := x.fetchRoot(ctx, &compile.Root{Key: s.Key, Field: s.Field(), Selected: s, Custom: custom})
		if call.Err != nil && call.Result == nil {
			return call.Err
		}
		x.writer.Fetched(s, call.Result, call.Err)
		if call.Err != nil {
			return errReported
		}
		return nil
	}
	operation, t := x.compiler().MutationOf(s.Field())
	if t == nil {
		return fmt.Errorf("unknown mutation %s", s.Field().Name)
	}
	if x.rules != nil && x.session.claims().Err() != nil {
		return x.session.claims().Err()
	}
	if operation != "add" {
		if err := x.operation.CheckFilter(s.Field()); err != nil {
			return err
		}
	}
	for range maxAttempts {
		if x.txn == nil {
			if x.txn, err = x.session.Database.Begin(ctx); err != nil {
				return err
			}
		}
		m := &mutate{
			execution: x, ctx: ctx, selected: s, action: operation, t: t, args: x.operation.Arguments(s.Field()), mark: x.writer.Mark(),
		}
		touched := x.response.TouchedUIDs
		switch operation {
		case "add":
			err = m.add()
		case "update":
			err = m.update()
		default:
			err = m.delete()
		}
		if err != nil {
			x.txn.Discard(ctx)
			x.writer.Reset(m.mark)
		} else {
			x.collectWarnings()
		}
		if fault.ClassOf(err) == fault.Denied {
			x.response.TouchedUIDs = touched // the number reveals whether the lookups have found nodes
		}
		x.txn = nil
		if c := fault.ClassOf(err); err == nil || c != fault.Aborted && c != fault.Conflict || ctx.Err() != nil {
			return err
		}
	}
	return err
}

// mutate is one attempt of a mutation.
type mutate struct {
	*execution
	ctx      context.Context // an attempt lives no longer than the call
	selected request.Selected
	action   string // add, update or delete
	t        *model.Type
	args     map[string]any
	mark     reply.Mark
}

// find executes the query of a change. more contains the blocks that define its variables.
func (m *mutate) find(c *change.Change, more *dql.Document) error {
	doc := c.Document()
	if doc == nil {
		return nil
	}
	if more != nil {
		doc.Blocks = append(doc.Blocks, more.Blocks...)
	}
	return m.txn.Find(m.ctx, doc, func(r *query.Result, _ int, _ func(int) error) error {
		m.response.TouchedUIDs += r.NumUIDs["_total"]
		c.Read(r.Output.Blocks)
		return nil
	})
}

func (m *mutate) options() change.Options {
	o := change.Options{Upsert: m.args["upsert"] == true, UpdateNested: m.args["updateNested"] == true, Now: time.Now()}
	o.Schema, _ = m.txn.(change.Schema)
	return o
}

func (m *mutate) add() error {
	input, _ := m.args["input"].([]any)
	c, err := m.options().Add(m.t, input)
	if err != nil {
		return err
	}
	if err := m.find(c, nil); err != nil {
		return err
	}
	step, failure := c.Step()
	return m.finish(step, failure, c, map[string]any{"numUids": int64(len(c.New))})
}

func (m *mutate) update() error {
	input, _ := m.args["input"].(map[string]any)
	filter, _ := input["filter"].(map[string]any)
	block, more, err := m.compiler().Selection(compile.Update, m.t, filter)
	if err != nil {
		return err
	}
	set, _ := input["set"].(map[string]any)
	remove, _ := input["remove"].(map[string]any)
	p, err := m.options().Update(m.t, block, set, remove)
	if err != nil {
		return err
	}
	touched := m.response.TouchedUIDs
	if err := m.find(p.Change, more); err != nil {
		return err
	}
	if p.Count() == 0 && m.isRestricted(compile.Update, m.t) {
		// No node has shown that the sender may update any, so the result must not depend on the nodes that the input names.
		m.response.TouchedUIDs = touched
		return m.finish(mutation.Step{}, nil, p.Change, map[string]any{"numUids": int64(0)})
	}
	step, failure := p.Step()
	return m.finish(step, failure, p.Change, map[string]any{"numUids": int64(p.Count())})
}

// finish executes the statements of a change, writes the payload, which shows the changed nodes, and commits. failure is the error that
// came with the statements. Like all errors that depend on data, it is returned only if the rules permit the change.
func (m *mutate) finish(step mutation.Step, failure error, c *change.Change, given map[string]any) error {
	// An add rule tests pending nodes, so a change that it may refuse is written even if it cannot be committed.
	mayRefuse := slices.ContainsFunc(typesOf(c.New), func(t *model.Type) bool { return m.isRestricted(compile.Add, t) })
	p, err := m.compiler().Payload(m.selected, m.t, nil)
	if err != nil {
		return err
	}
	refusal := m.checkExisting(c)
	if failure = cmp.Or(refusal, failure); failure != nil && !mayRefuse {
		return failure
	}
	constrained, isConstrained := m.txn.(Constrained)
	if isConstrained && failure == nil {
		if failure, err = constrained.CheckClaims(m.ctx, c.Claims()); err != nil {
			return err
		}
	}
	warnings := c.Warnings() // they can become errors
	single := failure == nil && !p.HasNodes() && !m.isLimited(c.New) && len(warnings) == 0
	var uids map[string]graph.UID
	if len(step.Set)+len(step.Delete) > 0 {
		if uids, err = m.txn.Write(m.ctx, step, single); err != nil {
			return cmp.Or(refusal, err)
		}
	}
	if err := cmp.Or(m.check(compile.Add, newNodes(c.New, uids)), failure); err != nil {
		return err
	}
	if err := m.warn(m.ctx, warnings); err != nil {
		return err
	}
	roots := c.Payload(uids)
	if single {
		m.notify(roots)
		return m.payload(p, given)
	}
	if isConstrained && constrained.Violation() != nil { // before the payload calls other servers
		return constrained.Violation()
	}
	if p, err = m.compiler().Payload(m.selected, m.t, roots); err != nil {
		return err
	}
	if !p.HasLambdaFields {
		if err := m.payload(p, given); err != nil {
			return err
		}
	}
	if err := m.txn.Commit(m.ctx); err != nil {
		return err
	}
	m.notify(roots)
	if p.HasLambdaFields {
		return m.payloadAfterCommit(p, given)
	}
	return nil
}

// payloadAfterCommit writes a payload whose resolvers may send queries of their own, which must see the change.
func (m *mutate) payloadAfterCommit(p *compile.Program, given map[string]any) error {
	txn, err := m.session.Database.Begin(m.ctx)
	if err == nil {
		m.collectWarnings()
		m.txn = txn
		err = m.payload(p, given)
	}
	if err != nil { // without its class, so that the mutation is not repeated
		return errors.New("the change is committed, but reading its payload failed: " + withoutPath(err).Error())
	}
	return nil
}

// isLimited reports whether a rule limits the new nodes.
func (m *mutate) isLimited(list []change.NewNode) bool {
	return m.rules != nil && slices.ContainsFunc(list, func(n change.NewNode) bool { return m.rules.IsLimited(compile.Add, n.Type) })
}

// isRestricted reports whether the rules may refuse an action to this sender. It is false if the claims permit it for all nodes.
func (m *mutate) isRestricted(action compile.Action, t *model.Type) bool {
	if m.rules == nil {
		return false
	}
	doc, err := m.compiler().Forbidden(t, nil, action)
	return doc != nil || err != nil
}

// typesOf returns the distinct types of new nodes.
func typesOf(list []change.NewNode) (types []*model.Type) {
	for _, n := range list {
		if !slices.Contains(types, n.Type) {
			types = append(types, n.Type)
		}
	}
	return types
}

// inOrder returns the types of nodes, with that of the mutation first. So its refusal does not depend on which nested nodes exist.
func (m *mutate) inOrder(nodes map[*model.Type][]graph.UID) []*model.Type {
	key := func(t *model.Type) string {
		if t == m.t {
			return ""
		}
		return t.Name
	}
	return slices.SortedFunc(maps.Keys(nodes), func(a, b *model.Type) int { return cmp.Compare(key(a), key(b)) })
}

// newNodes returns the new nodes by type.
func newNodes(list []change.NewNode, uids map[string]graph.UID) map[*model.Type][]graph.UID {
	nodes := map[*model.Type][]graph.UID{}
	for _, n := range list {
		nodes[n.Type] = append(nodes[n.Type], uids[n.Name])
	}
	return nodes
}

// check returns an error unless the rules permit an action for all nodes.
func (m *mutate) check(action compile.Action, nodes map[*model.Type][]graph.UID) error {
	if m.rules == nil {
		return nil
	}
	for _, t := range m.inOrder(nodes) {
		if !m.rules.IsLimited(action, t) {
			continue
		}
		uids := nodes[t]
		doc, err := m.compiler().Check(action, t, uids)
		if err != nil {
			return err
		}
		permitted := 0
		err = m.txn.Query(m.ctx, doc, func(r *query.Result, _ int, _ func(int) error) error {
			permitted = len(r.Output.Blocks[0].Root.Targets)
			return nil
		})
		if err != nil {
			return err
		}
		if permitted < len(uids) {
			return errRefused(t)
		}
	}
	return nil
}

func errRefused(t *model.Type) error {
	return fault.New(fault.Denied, "the rules of %s do not permit this change", t.Name)
}

// checkExisting returns an error unless the rules permit what a change does to existing nodes.
func (m *mutate) checkExisting(c *change.Change) error {
	if err := m.check(compile.Update, c.Changed()); err != nil {
		return err
	}
	return m.checkReached(c)
}

// checkReached returns an error if a change alters the other end of an edge at a node that the sender may neither see nor update.
func (m *mutate) checkReached(c *change.Change) error {
	if m.rules == nil {
		return nil
	}
	reached := c.Reached()
	for _, t := range m.inOrder(reached) {
		doc, err := m.compiler().Hidden(t, reached[t])
		if err != nil {
			return err
		}
		if doc == nil {
			continue
		}
		hidden, err := m.count(doc)
		if err != nil {
			return err
		}
		if hidden > 0 && len(t.XIDs()) > 0 && m.isRestricted(compile.Add, t) {
			return errRefused(t) // as for an @id that is free
		}
		if hidden > 0 {
			return fault.New(fault.Denied, "the rules of %s do not permit this change: it alters an edge of a node that they hide", t.Name)
		}
	}
	return nil
}

func (m *mutate) delete() error {
	filter, _ := m.args["filter"].(map[string]any)
	block, more, err := m.compiler().Selection(compile.Delete, m.t, filter)
	if err != nil {
		return err
	}
	r := change.Delete(m.t, block)
	if err := m.find(r.Change, more); err != nil {
		return err
	}
	found := r.Found()
	given := map[string]any{"numUids": int64(len(found)), "msg": "Deleted"}
	if len(found) == 0 {
		given["msg"] = "No nodes were deleted"
	}
	p, err := m.compiler().Payload(m.selected, m.t, found)
	if err != nil {
		return err
	}
	if err := m.payload(p, given); err != nil { // it shows the nodes as they were
		return err
	}
	if m.args["detach"] == true {
		r.Detach()
	}
	step, err := r.Step()
	if err == nil && len(step.Delete) > 0 {
		err = m.writeDeletion(step)
	}
	if err == nil {
		m.notify(found)
	}
	return err
}

// payload writes the payload of the mutation. given contains the values of its fields other than nodes.
func (m *mutate) payload(p *compile.Program, given map[string]any) error {
	write := func(blocks []output.Block) error {
		m.writer.Reset(m.mark)
		m.writer.Object(m.selected, func() bool {
			for i := range p.Roots {
				r := &p.Roots[i]
				ok := true
				if r.Kind == compile.Given {
					ok = m.writer.Tree(r.Selected, given[r.Field.Name])
				} else {
					ok = m.root(r, blocks)
				}
				if !ok {
					return false
				}
			}
			return true
		})
		return m.writer.Failure
	}
	if !p.HasNodes() {
		return write(nil)
	}
	if err := m.fetchNodes(m.ctx, p); err != nil {
		return err
	}
	m.writer.Remote = m.customValue
	return m.write(m.ctx, p.Document, func(r *query.Result) error {
		m.response.TouchedUIDs += r.NumUIDs["_total"]
		return write(r.Output.Blocks)
	})
}
