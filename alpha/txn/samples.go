package txn

import "dragg/protos/pb"

// TakeSamples returns the predicates that requests have used together since its last call. It also turns the sampling on or off.
func (e *Executor) TakeSamples(on bool) []*pb.PredicateSet { return e.requests.sampler.Take(on) }
