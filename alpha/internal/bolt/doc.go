// Package bolt serves Cypher to Neo4j's drivers, over versions 5.0 to 5.4 of the protocol Bolt.
//
// Each connection has two goroutines. The reader divides the input into messages, and cancels the work of the connection if it finds a
// RESET or the end. The session handles the messages in their order, and writes all responses. Statements run in coroutines of the
// session, so a small one needs no switch by the scheduler, and its responses need one write. While the session has no message, it lets
// its statements run ahead into their buffers, because a statement occupies a slot and its timeout runs until it ends.
//
// The source is the specification at https://neo4j.com/docs/bolt/current/.
package bolt
