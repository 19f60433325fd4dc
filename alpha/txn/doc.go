// Package txn is the front end for DQL: it converts the requests of the client API to reads and writes of a transaction, and their results
// to responses. The rules of transactions are in alpha/internal/transaction, which knows no query language.
//
// Executor.Execute parses a request, runs its query, and writes the mutations whose conditions are true. Executor.CommitOrAbort ends a
// transaction of several requests. These may go to different nodes, and may be sent at the same time.
//
// An Executor also builds the other parts that serve clients, and passes calls to them: logins and namespaces, schema changes, and the
// merges of other sites' changes. It is safe for concurrent use.
package txn
