// Package transaction executes the requests of a transaction, and knows no query language. DQL and GraphQL are its front ends.
//
// A front end calls Runner.Do for each request, and gets a Txn. It cannot reach the data in another way, so the rules of a transaction are
// all in this package:
//
//   - Do admits the request, identifies its sender, chooses the timestamps, and takes the turn of the transaction (decision 26). Afterwards
//     it commits, ends the turn or aborts. It repeats a request that only a move or a schema change has disturbed.
//   - Txn.Reader is the only way to read. Each task passes the audit log, the permissions, the rules for graph nodes and the read set.
//   - Txn.Write is the only way to write. It passes one list of stages, also if another Alpha has forwarded the request. Authorization
//     comes before every check whose error could reveal data.
//   - Txn.Query gives a query its timeout, lists it as running, and may forward the request to the group that has all its tablets.
//
// No Alpha keeps a transaction between its requests, so they may go to different nodes. The groups keep the pending changes, and the
// leading Zero keeps the list of these groups and the read set. The client keeps the start timestamp, and a token as proof of ownership.
//
// A Runner is safe for concurrent use. A Txn belongs to one request, and is not.
package transaction
