// Package survey chooses the definitions of new predicates from all statements of a load, and makes each statement fit its predicate.
//
// A load reads its records twice. First it passes them to Survey.Add, and calls Decide. Then it passes them to Fit, and writes them. A
// predicate that exists never changes: a record that would lose something in it gets an error.
//
// To find several values for a graph node, and several edges between the same two, a Survey compares the hashes of all statements. It keeps
// them in a temporary file if they are many.
package survey
