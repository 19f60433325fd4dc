// Package workload contains test workloads for a cluster with faults. Each workload has clients that run operations, and a
// checker for their results. Most workloads come from published analyses of databases with this API. Their predicates are
// disjoint, so all workloads can share one cluster.
//
// Three workloads also run with serializable transactions: ListAppend, ReadWrite and Phantom. Then every cycle is a violation. So are an
// aborted transaction without writes, and too few commits.
//
// The clients of Careless do not use the standard client, but do what other clients do: they reuse tokens, send parallel requests and
// repeat commits, over gRPC and HTTP.
//
// Merge, Detach and Payments send Cypher through Neo4j's driver. Half of their writes are transaction functions, which the driver repeats.
//
// A workload records every operation as a transaction of package depgraph, with its reads, writes, times and outcome. An
// operation fails only if it had no effect and never will: no commit was requested, or the response confirms the failure. Any
// other operation that does not succeed has an unknown outcome, and the checkers allow both possibilities.
//
// The checkers use only these records. Their tests consist of fixed histories, most of them invalid.
//
// A workload is safe for concurrent use by its clients. Check must be called after the clients have stopped. A Client belongs to
// one goroutine.
package workload
