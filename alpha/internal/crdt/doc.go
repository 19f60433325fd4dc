// Package crdt keeps the states of counters and sets, whose concurrent writes at several sites all count.
//
// Other sites receive the writes of a predicate with a CRDT through its merge predicate (see schema.MergePredicate), which merges like any
// other data. A mutation writes to both. A merge writes to the merge predicate, and then derives the predicate from it.
//
//	counter   one value per site: the sum of the site's additions. The counter is the sum of all values.
//	orset     one element per addition: a random id and the added value. Removing a value deletes the additions that the
//	          transaction sees. A value is in the set as long as one addition is left.
package crdt
