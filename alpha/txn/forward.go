package txn

import (
	"context"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/internal/transaction"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/mutation/nquad"
	"dragg/protos/pb"
	"dragg/schema"
)

// maxForwardedRequest is the maximum size in bytes of a forwarded request. No memory budget covers its message.
const maxForwardedRequest = 1 << 20

// forwardable implements transaction.Forwardable for a request with a query.
type forwardable struct{ r *request }

func (f forwardable) String() string { return f.r.query.String() }
func (f forwardable) Shape() string  { return f.r.query.Shape() }
func (f forwardable) Plan() string   { return f.r.query.Plan() }

func (f forwardable) Execute(ctx context.Context, t *transaction.Txn) error {
	return f.r.query.Execute(ctx, t)
}

// Edges also counts the edges that another Alpha has traversed.
func (f forwardable) Edges() int64 {
	return max(f.r.query.Edges(), int64(f.r.resp.GetMetrics().GetNumUids()["_total"]))
}

// isForwardable reports whether the options have their effect on another Alpha too. It lists the options that do, so that a request with a
// new option stays here until a message carries that option.
func (o Options) isForwardable() bool {
	o.Debug, o.FloatFacets, o.Profile, o.ReturnPredicates = false, false, false, false // see Encode
	o.AsOf, o.Isolation, o.Limits, o.Memory = 0, 0, QueryLimits{}, nil                 // package transaction applies them
	o.Document = nil                                                                   // only locates errors, which the other Alpha declines
	return o == Options{}
}

func (f forwardable) EachPredicate(fn func(name string)) {
	if !f.r.opts.isForwardable() {
		return
	}
	f.r.query.Document.EachPredicate(fn)
	for _, m := range f.r.quads {
		for _, quads := range [][]nquad.Quad{m.Set, m.Delete} {
			for i := range quads {
				fn(quads[i].Predicate)
				if quads[i].StarPredicate {
					fn(schema.TypePredicate)
				}
			}
		}
	}
}

// Encode returns nil if the request is too large, or if its query is not valid UTF-8, which HTTP permits.
func (f forwardable) Encode() *pb.ForwardedRequest {
	if proto.Size(f.r.req) > maxForwardedRequest {
		return nil
	}
	req, err := proto.Marshal(f.r.req)
	if err != nil {
		return nil
	}
	o := &f.r.opts
	return &pb.ForwardedRequest{
		Request: req, Debug: o.Debug, FloatFacets: o.FloatFacets, Profile: o.Profile, ReturnPredicates: o.ReturnPredicates,
	}
}

func (f forwardable) Decode(response []byte) error {
	f.r.query.Document.Release()
	if len(f.r.req.Mutations) > 0 { // the encoding does not distinguish an empty map from none
		f.r.resp.Uids = map[string]string{}
	}
	return proto.UnmarshalOptions{Merge: true}.Unmarshal(response, &f.r.resp.Response)
}

// ExecuteForwarded executes a request that another Alpha has forwarded, because this group has all its tablets.
func (e *Executor) ExecuteForwarded(ctx context.Context, m *pb.ForwardedRequest) *pb.ForwardedReply {
	req := &api.Request{}
	if err := proto.Unmarshal(m.Request, req); err != nil || strings.TrimSpace(req.Query) == "" {
		return &pb.ForwardedReply{Declined: true}
	}
	opts := Options{Debug: m.Debug, FloatFacets: m.FloatFacets, Profile: m.Profile, ReturnPredicates: m.ReturnPredicates}
	r := e.newRequest(req, opts, false)
	r.isForeign = true
	reply := e.runner.DoForwarded(ctx, m, transactionOptions(req, &opts), r)
	if reply.Declined || reply.Failure != "" {
		return reply
	}
	response, err := proto.Marshal(&r.resp.Response)
	switch {
	case err != nil && len(req.Mutations) == 0:
		return &pb.ForwardedReply{Declined: true}
	case err != nil:
		e.commits.AbortAfterFailure(graph.Timestamp(m.StartTs))
		return &pb.ForwardedReply{Failure: fault.Truncate(err.Error()), FailureClass: uint32(fault.Invalid)}
	}
	r.release()
	reply.Response = response
	return reply
}
