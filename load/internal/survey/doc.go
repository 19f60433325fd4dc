// Package survey chooses the definitions of new predicates from all statements of a load, and makes each statement fit its predicate.
//
// A load reads its records twice. First it passes them to Survey.Add, and calls Decide. Then it passes them to Fit, and writes them. A
// predicate that exists never changes: a record that would lose something in it gets an error.
//
// To find the predicates with several values for a graph node, a Survey keeps 16 bytes for each value of a new predicate until it finds a
// second one. For a predicate that exists, it compares only the values that are close to each other.
package survey
