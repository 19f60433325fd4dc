package value

import (
	"slices"
	"unsafe"

	"github.com/cespare/xxhash/v2"

	"dragg/graph"
)

// nodeData is the content of a resolved node.
type nodeData struct {
	labels     []string
	properties Value
}

// OfNode returns a node that is not resolved.
func OfNode(u graph.UID) Value { return Value{num: uint64(u), meta: uint64(Node)} }

// OfResolvedNode returns a node with its labels in ascending order, and with the map of its properties. The map is null if the caller
// needs only the labels.
func OfResolvedNode(u graph.UID, labels []string, properties Value) Value {
	return Value{ptr: unsafe.Pointer(&nodeData{labels, properties}), num: uint64(u), meta: meta(Node, 0, properties.HeapBytes())}
}

// UID returns the uid of a node.
func (v Value) UID() graph.UID { return graph.UID(v.num) }

// Labels returns the labels of a resolved node.
func (v Value) Labels() []string {
	if v.ptr == nil {
		return nil
	}
	return (*nodeData)(v.ptr).labels
}

// Properties returns the map of the properties of a node or relationship, or null if it is not resolved.
func (v Value) Properties() Value {
	switch {
	case v.Kind() == Relationship:
		return v.half().Properties
	case v.ptr == nil:
		return Value{}
	}
	return (*nodeData)(v.ptr).properties
}

// Half is a relationship without one of its nodes. All relationships of a node with the same type and direction can share a Half, so that
// an expansion allocates nothing for each of them.
type Half struct {
	Type string
	Node graph.UID
	// IsIncoming reports that Node is the end of the relationship, and not its start.
	IsIncoming bool
	// Further is the uid of a further relationship, which cannot share its Half. It is 0 for the first relationship of a pair.
	Further graph.UID
	// Properties is a map, or null if the relationship is not resolved.
	Properties Value
}

// To returns the relationship between h.Node and another node. The caller must not change h afterwards.
func (h *Half) To(other graph.UID) Value {
	size := int(unsafe.Sizeof(*h)) + h.Properties.HeapBytes()
	return Value{ptr: unsafe.Pointer(h), num: uint64(other), meta: meta(Relationship, 0, size)}
}

// OfRelationship returns a relationship. properties is a map, or null if it is not resolved.
func OfRelationship(typ string, start, end graph.UID, properties Value) Value {
	return (&Half{Type: typ, Node: start, Properties: properties}).To(end)
}

// OfFurther returns a further relationship of a pair, or the first one if uid is 0.
func OfFurther(typ string, start, end, uid graph.UID, properties Value) Value {
	return (&Half{Type: typ, Node: start, Further: uid, Properties: properties}).To(end)
}

// Further returns the uid of a further relationship, or 0 for the first relationship of a pair.
func (v Value) Further() graph.UID { return v.half().Further }

// WithProperties returns the same relationship with another map of properties, or with null.
func (v Value) WithProperties(properties Value) Value {
	h := *v.half()
	h.Properties = properties
	return h.To(graph.UID(v.num))
}

func (v Value) half() *Half { return (*Half)(v.ptr) }

// Type returns the type of a relationship.
func (v Value) Type() string { return v.half().Type }

// Ends returns the start and the end of a relationship.
func (v Value) Ends() (start, end graph.UID) {
	h := v.half()
	if h.IsIncoming {
		return graph.UID(v.num), h.Node
	}
	return h.Node, graph.UID(v.num)
}

// OtherEnd returns the node at which a relationship arrives if it is followed from one of its nodes.
func (v Value) OtherEnd(from graph.UID) graph.UID {
	if own := v.half().Node; own != from {
		return own
	}
	return graph.UID(v.num)
}

// SameRelationship reports whether two relationships are the same one.
func SameRelationship(a, b Value) bool {
	startA, endA := a.Ends()
	startB, endB := b.Ends()
	return startA == startB && endA == endB && a.Further() == b.Further() && a.Type() == b.Type()
}

// ID returns the result of the function id: the uid of a node, or a hash of a relationship that is not negative.
func (v Value) ID() int64 {
	if v.Kind() == Node {
		return int64(v.num)
	}
	start, end := v.Ends()
	h := mix(mix(xxhash.Sum64String(v.Type()), uint64(start)), uint64(end))
	if u := v.Further(); u != 0 {
		h = mix(h, uint64(u))
	}
	return int64(h >> 1)
}

// ElementID returns the result of the function elementId: 0x1 for a node, 0x1:0x2:KNOWS for the first relationship of a
// pair, and 0x1:0x2.0x3:KNOWS for a further one.
func (v Value) ElementID() string {
	if v.Kind() == Node {
		return v.UID().String()
	}
	start, end := v.Ends()
	if u := v.Further(); u != 0 {
		return start.String() + ":" + end.String() + "." + u.String() + ":" + v.Type()
	}
	return start.String() + ":" + end.String() + ":" + v.Type()
}

// OfPath returns a path. elements alternate between nodes and relationships, and begin and end with a node.
func OfPath(elements []Value) Value {
	return Value{ptr: unsafe.Pointer(unsafe.SliceData(elements)), num: uint64(len(elements)), meta: metaOf(Path, elements, 0)}
}

// Step is the last relationship of a trail. Trails with the same beginning share its steps.
type Step struct {
	Previous     *Step
	Relationship Value
}

// OfTrail returns the trail that ends with a step, or the empty one for nil.
func OfTrail(last *Step) Value { return Value{ptr: unsafe.Pointer(last), meta: uint64(Trail)} }

// LastStep returns the last step of a trail, or nil.
func (v Value) LastStep() *Step { return (*Step)(v.ptr) }

// Relationships returns the relationships of the trail that ends with s, the last one first.
func (s *Step) Relationships() (list []Value) {
	for ; s != nil; s = s.Previous {
		list = append(list, s.Relationship)
	}
	return list
}

// Uses reports whether v is the relationship r, or a list or trail that contains it.
func (v Value) Uses(r Value) bool {
	switch v.Kind() {
	case Relationship:
		return SameRelationship(v, r)
	case Trail:
		for s := v.LastStep(); s != nil; s = s.Previous {
			if SameRelationship(s.Relationship, r) {
				return true
			}
		}
		return false
	}
	return slices.ContainsFunc(v.List(), func(other Value) bool { return SameRelationship(other, r) })
}
