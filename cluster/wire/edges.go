// Package wire converts between Go values and the protobuf messages that nodes exchange: edges of mutations, tasks of queries,
// and their results.
//
// Calls inside of one process need no conversion. Decoding checks that each message is a valid value of its Go type. An invalid
// request is an error of class fault.Invalid, an invalid result one of class fault.Internal.
package wire

import (
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// EncodeSteps returns the messages for the edges of a transaction's steps.
func EncodeSteps(steps [][]graph.Edge) []*pb.WriteStep {
	out := make([]*pb.WriteStep, len(steps))
	for i, edges := range steps {
		out[i] = &pb.WriteStep{Edges: make([]*pb.Edge, len(edges))}
		for j := range edges {
			out[i].Edges[j] = EncodeEdge(&edges[j])
		}
	}
	return out
}

// EncodeEdge returns the message for an edge.
func EncodeEdge(e *graph.Edge) *pb.Edge {
	m := &pb.Edge{
		Subject: uint64(e.Subject), Namespace: uint64(e.Predicate.Namespace), Predicate: e.Predicate.Name, Op: uint32(e.Op),
		Object: uint64(e.Object), Lang: e.Lang, Accepted: e.Accepted, NoConflict: e.NoConflict,
	}
	if e.Stamp != (graph.Stamp{}) {
		m.StampTs, m.StampSite = uint64(e.Stamp.Ts), uint32(e.Stamp.Site)
	}
	if e.Object == 0 && e.Op != graph.DeleteAll && !(e.Op == graph.Delete && m.StampTs != 0) {
		m.Value = fromValue(e.Value)
	}
	for _, f := range e.Facets {
		m.Facets = append(m.Facets, &pb.Facet{Key: f.Key, Value: fromValue(f.Value)})
	}
	return m
}

func fromValue(v types.Value) *pb.Value {
	return &pb.Value{Type: uint32(v.Type()), Data: types.AppendBinary(nil, v)}
}

// DecodeSteps is the inverse of EncodeSteps.
func DecodeSteps(steps []*pb.WriteStep) ([][]graph.Edge, error) {
	out := make([][]graph.Edge, len(steps))
	for i, s := range steps {
		out[i] = make([]graph.Edge, len(s.GetEdges()))
		for j, m := range s.GetEdges() {
			e, err := DecodeEdge(m)
			if err != nil {
				return nil, fault.New(fault.Invalid, "edge %d of step %d: %w", j, i, err)
			}
			out[i][j] = e
		}
	}
	return out, nil
}

// DecodeEdge is the inverse of EncodeEdge.
func DecodeEdge(m *pb.Edge) (graph.Edge, error) {
	e := graph.Edge{
		Subject: graph.UID(m.GetSubject()), Object: graph.UID(m.GetObject()), Op: graph.EdgeOp(m.GetOp()), Lang: m.GetLang(),
		Predicate: graph.Predicate{Namespace: graph.Namespace(m.GetNamespace()), Name: m.GetPredicate()}, Accepted: m.GetAccepted(),
		NoConflict: m.GetNoConflict(),
	}
	if m.GetStampSite() > uint32(graph.MaxSite) {
		return e, fault.New(fault.Invalid, "site %d is above the highest id, %d", m.GetStampSite(), graph.MaxSite)
	}
	e.Stamp = graph.Stamp{Ts: graph.Timestamp(m.GetStampTs()), Site: graph.SiteID(m.GetStampSite())}
	if m.GetOp() > uint32(graph.DeleteAll) {
		return e, fault.New(fault.Invalid, "unknown edge operation %d", m.GetOp())
	}
	var err error
	if m.Value != nil {
		if e.Value, err = toValue(m.Value); err != nil {
			return e, err
		}
	}
	for _, f := range m.GetFacets() {
		v, err := toValue(f.GetValue())
		if err != nil {
			return e, err
		}
		e.Facets = append(e.Facets, graph.Facet{Key: f.GetKey(), Value: v})
	}
	return e, nil
}

func toValue(m *pb.Value) (types.Value, error) {
	if m.GetType() > 255 {
		return types.Value{}, fault.New(fault.Invalid, "value has unknown type %d", m.GetType())
	}
	return types.Decode(types.ID(m.GetType()), m.GetData())
}
