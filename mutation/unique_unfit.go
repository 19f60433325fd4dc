package mutation

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"

	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema"
)

// runUnfit is like run, for a rule whose fields are missing or unsuitable in s. Another site or a restore can cause this.
//
// While a field is missing, no graph node has all values, so the rule holds. An unsuitable field cannot be compared, so runUnfit refuses
// the graph nodes of the type. It also refuses a request that would define such a field.
func (c *ruleCheck) runUnfit(ctx context.Context, s schema.Snapshot) error {
	var unfit error
	for _, name := range c.Fields {
		p, exists := s.Unlimited().Predicate(c.Predicate(name))
		if !exists {
			continue
		}
		if err := c.CheckField(p); err != nil && !c.b.Schema.Has(p.Name) {
			return c.refusal(fmt.Errorf("%s needs a single value in %s, which has no definition yet: define it first", c.UniqueRule, name))
		} else if err != nil {
			unfit = err
		}
	}
	for _, uid := range c.nodes { // a concurrent transaction may define the missing field, and set it
		c.addKey(binary.BigEndian.AppendUint64(nil, uint64(uid)))
	}
	if unfit == nil {
		return nil
	}
	typePredicate := c.Predicate(schema.TypePredicate)
	res, err := c.b.Resolver.Read(ctx, []task.Task{{Kind: task.Values, Predicate: typePredicate, Frontier: c.nodes}})
	if err != nil {
		return err
	}
	for i, uid := range c.nodes {
		names := c.changes.apply(nodeField{typePredicate, uid}, true, rowOf(&res[0], i))
		if slices.ContainsFunc(names, func(v types.Value) bool { return v.Text() == c.Type.Name }) {
			return c.refusal(unfit)
		}
	}
	return nil
}

// refusal returns the error for a rule that cannot be checked. It omits the cause if that names hidden fields.
func (c *ruleCheck) refusal(cause error) error {
	if slices.ContainsFunc(c.Fields, c.b.Schema.Forbids) {
		return fmt.Errorf("cannot check for duplicates, because @unique of type %s does not fit its predicates: "+
			"ask a guardian to correct the schema", c.Type.Name)
	}
	return fmt.Errorf("cannot check for duplicates: %w", cause)
}
