package wire

import (
	"slices"

	"google.golang.org/protobuf/encoding/protowire"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/query/task"
)

// EncodeResults returns the messages for the results of a batch. They remain valid after the reset of a lookup.Scratch.
func EncodeResults(results []task.Result) []*pb.TaskResult { return encodeResults(results, false) }

// PackResults is like EncodeResults, but cheaper. Version 0.1 cannot read its messages.
func PackResults(results []task.Result) []*pb.TaskResult { return encodeResults(results, true) }

func encodeResults(results []task.Result, packed bool) []*pb.TaskResult {
	out := make([]*pb.TaskResult, len(results))
	for i := range results {
		r := &results[i]
		m := &pb.TaskResult{
			Offsets: slices.Clone(r.Offsets), Langs: r.Langs, HasLangs: r.Langs != nil, HasFacets: r.Facets != nil, Counts: r.Counts,
			Lists: int64(r.Lists), CacheHits: int64(r.CacheHits),
		}
		m.Targets, m.ValueTypes = convert[uint64](r.Targets), make([]byte, len(r.Values))
		for j := range r.Values {
			m.ValueTypes[j] = byte(r.Values[j].Type())
		}
		if packed {
			m.PackedValues = packValues(r.Values)
		} else {
			for _, v := range r.Values {
				m.Values = append(m.Values, types.AppendBinary(nil, v))
			}
		}
		for _, row := range r.Facets {
			facets := &pb.FacetRow{}
			for _, f := range row {
				facets.Facets = append(facets.Facets, &pb.Facet{Key: f.Key, Value: fromValue(f.Value)})
			}
			m.Facets = append(m.Facets, facets)
		}
		if r.Set.Len() > 0 {
			m.Set = r.Set.AppendBinary(nil)
		}
		out[i] = m
	}
	return out
}

// DecodeResults is the inverse of EncodeResults and PackResults. The results share memory with the messages.
func DecodeResults(messages []*pb.TaskResult) ([]task.Result, error) {
	out := make([]task.Result, len(messages))
	for i, m := range messages {
		r, err := toResult(m)
		if err != nil {
			return nil, fault.New(fault.Internal, "result %d of another node: %w", i, err)
		}
		out[i] = r
	}
	return out, nil
}

func toResult(m *pb.TaskResult) (task.Result, error) {
	r := task.Result{Offsets: m.GetOffsets(), Counts: m.GetCounts(), Lists: int(m.GetLists()), CacheHits: int(m.GetCacheHits())}
	r.Targets = convert[graph.UID](m.GetTargets())
	var err error
	if r.Values, err = toValues(m); err != nil {
		return r, err
	}
	if m.GetHasLangs() {
		r.Langs = append(make([]string, 0, len(m.Langs)), m.Langs...)
	}
	if m.GetHasFacets() {
		r.Facets = make([][]graph.Facet, len(m.Facets))
		for i, row := range m.Facets {
			for _, f := range row.GetFacets() {
				v, err := toValue(f.GetValue())
				if err != nil {
					return r, err
				}
				r.Facets[i] = append(r.Facets[i], graph.Facet{Key: f.GetKey(), Value: v})
			}
		}
	}
	r.Set, err = toSet(m.GetSet())
	if err == nil {
		err = checkColumns(&r)
	}
	return r, err
}

// checkColumns returns an error if the columns of r have inconsistent lengths. Code that reads a result relies on this and
// would panic.
func checkColumns(r *task.Result) error {
	if len(r.Offsets) == 0 {
		return nil
	}
	last := uint32(0)
	for _, o := range r.Offsets {
		if o < last {
			return fault.New(fault.Invalid, "row offsets do not ascend")
		}
		last = o
	}
	for _, n := range []int{len(r.Targets), len(r.Values), len(r.Langs), len(r.Facets)} {
		if n != 0 && n != int(last) {
			return fault.New(fault.Invalid, "column has %d elements, but the rows end at %d", n, last)
		}
	}
	return nil
}

// convert converts between uids and numbers.
func convert[To, From ~uint64](from []From) []To {
	if len(from) == 0 {
		return nil
	}
	to := make([]To, len(from))
	for i, n := range from {
		to[i] = To(n)
	}
	return to
}

// packValues returns pb.TaskResult.PackedValues.
func packValues(values []types.Value) []byte {
	size := 0
	for i := range values {
		size += 16 + values[i].HeapBytes()
	}
	packed := make([]byte, 0, size)
	var value []byte
	for _, v := range values {
		value = types.AppendBinary(value[:0], v)
		packed = protowire.AppendBytes(packed, value)
	}
	return packed
}

// toValues decodes the values of a result in either form.
func toValues(m *pb.TaskResult) ([]types.Value, error) {
	n, single, packed := len(m.GetValueTypes()), m.GetValues(), m.GetPackedValues()
	if len(single) != n && (len(single) > 0 || len(packed) < n) {
		return nil, fault.New(fault.Invalid, "%d types for %d values", n, len(single))
	}
	if n == 0 {
		return nil, nil
	}
	values := make([]types.Value, n)
	for i, id := range m.ValueTypes {
		var b []byte
		if len(single) > 0 {
			b = single[i]
		} else {
			var size int
			if b, size = protowire.ConsumeBytes(packed); size < 0 {
				return nil, fault.New(fault.Invalid, "value %d: %w", i, protowire.ParseError(size))
			}
			packed = packed[size:]
		}
		var err error
		if values[i], err = types.View(types.ID(id), b); err != nil {
			return nil, err
		}
	}
	return values, nil
}
