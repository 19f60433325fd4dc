// Package mutation converts the statements of a request to validated edges. It replaces blank nodes and variables by uids,
// converts values to the types of the schema, and expands wildcards to predicates.
//
// It does not create index, reverse and count entries; the group of the predicate derives them later. The package reads the types
// and the owned graph nodes to expand the deletion S * *, the incoming edges for * * O, and the graph nodes with given @unique values.
// It does so through a Resolver, at the transaction's start timestamp. The results are ordinary edges, so that the change stream, backups
// and other sites need no knowledge of these features.
//
// Within a step, all deletions are executed before all sets (docs/dql-facts.md, fact 99). Steps are executed in order.
package mutation
