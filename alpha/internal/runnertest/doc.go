// Package runnertest is the conformance test of task.Runner. It sends random tasks to a runner, and compares the results with a naive
// evaluation on the same data. A query language may rely on this contract, and on nothing more:
//
//   - A batch has one result for each task, or fails as a whole. The runner modifies neither the tasks nor earlier results.
//   - Edges and Values have one row for each graph node of the frontier, also if it has no data. Facets.Filter applies first, then Page.
//   - Page selects from each row, or from the result of a Match with Root. It is never a hint. Only the prefix of an index ignores it.
//   - TopN, Distinct, Summary, Within and UIDIn in Edges are hints. The runner returns either the complete result, or exactly the form that
//     the hint describes. A caller must accept both. It must not combine Summary with Page or TopN.
//   - Optional changes nothing if the reverse edges exist. Otherwise it replaces the error by a result without Offsets.
//   - Next never changes a result, whether the following batch is the announced one or not.
//   - A batch whose results fit its Limits succeeds. One that exceeds them may succeed too, so the caller must check the results again.
//   - A ranking returns its best graph nodes first, and at most the requested number.
//
// A runner that hides graph nodes must behave as if they did not exist; see Data.WithoutSecrets.
package runnertest
