// Package prompt implements the interactive query prompt. It reads lines until a query is complete, executes it and prints the
// result.
//
// The package depends on two interfaces: a LineReader supplies the typed lines, and an Executor sends the queries. Terminal is
// the LineReader for a terminal. The lexer of package dql decides whether a query is complete, or for Cypher package
// cyphertext.
//
// A Prompt runs in one goroutine. During a query, a second goroutine waits for Ctrl-C; it ends with the query. A Terminal reads
// in its own goroutine, which outlives the Prompt only if the process ends during a read.
package prompt
