// Package query executes queries against the tablets of a database.
//
//	doc, err := dql.Parse(text, vars)
//	p, err := plan.Build(doc, snapshot)
//	res, err := query.Execute(ctx, p, runner, readTs, query.Options{})
//	buf, err = res.Output.AppendJSON(buf, output.Options{})
//
// The packages below it:
//
//   - query/plan binds a document to a schema.
//   - query/task defines the requests to tablets, and the interface of their [task.Runner].
//   - query/arith implements math() and the aggregates.
//   - query/analytics implements the graph algorithms.
//   - query/output holds the result and encodes it as JSON or RDF.
//
// # Execution
//
// An execution consists of rounds. In each round, all fields of the current level of all blocks that can run put their tasks
// into one batch, which is one call of [task.Runner]. The results are passed to a continuation per field, which may add tasks
// for the next round. The number of rounds thus depends on the depth of the query and not on the number of fields or graph
// nodes. Filters and orders need additional rounds. A block can run when the blocks that define its variables are done.
//
// A level with a page does not read its whole lists: a selection tests growing pieces of them until the page is full; see selection.go.
//
// With Options.Distributed, values can wait for a later round, so that a group is called less often; see next_level.go.
//
// The type execution starts the blocks and fetches their fields, scheduler runs the rounds, and limiter applies the limits. To filter,
// order, compute and prune are steps of a level.
//
// A level stores its edges as rows (offsets and targets), the distinct targets in ascending order, and the index of each target
// among them. The fields below it are columns over the distinct targets. If only the graph nodes matter (plan.Block.ReachOnly),
// a level may have a single row.
//
// When a block has no pending tasks, @cascade removes incomplete graph nodes. Then its variables, formulas and aggregates are computed
// from the graph nodes that remain, and become visible to other blocks. After all blocks are done, their levels are converted to
// [output.Data].
//
// Counts of a root, totals of a variable and the sizes of groups are computed by the tablets; see summary.go.
//
// Invariants: frontiers are in ascending order without duplicates, rows.index refers to rows.uids, and continuations do not
// block.
//
// An execution uses one goroutine; the runner may use more. Loops over graph nodes or edges check the context or the limits of
// [Options].
package query
