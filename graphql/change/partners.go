package change

import (
	"fmt"

	"dragg/graphql/model"
	"dragg/mutation/nquad"
)

// partners records the changes of the fields for which isPartner is true.
type partners struct {
	targets map[edgeStart]nquad.Node
	// replaced contains the required fields whose targets now belong to other nodes.
	replaced []edgeStart
}

// edgeStart is a field of a node.
type edgeStart struct {
	subject nquad.Node
	field   *model.Field
}

// check returns an error unless the nodes that lost a required partner have another one.
func (p *partners) check() error {
	for _, start := range p.replaced {
		if _, ok := p.targets[start]; !ok {
			return errNoValue(start.field.Owner, start.field)
		}
	}
	return nil
}

// add records the target of a field for which isPartner is true. It returns an error if the change contains another target,
// because the inverse edges would then disagree.
func (p *partners) add(subject nquad.Node, f *model.Field, object nquad.Node) error {
	if f == nil || !isPartner(f) {
		return nil
	}
	start := edgeStart{subject, f}
	if other, ok := p.targets[start]; ok && other != object {
		return fmt.Errorf("the input connects a %s with several nodes by %s, which has only one value: use one of them", f.Owner.Name, f.Name)
	}
	if p.targets == nil {
		p.targets = map[edgeStart]nquad.Node{}
	}
	p.targets[start] = object
	return nil
}
