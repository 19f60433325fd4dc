// Package adaptertest tests an adapter.Database against a real server and a real graph.
//
// Run draws a schema, writes random rows on both sides while it restarts the adapter and the server, and compares both sides row by row.
// A Dialect describes which types and features the database has, and a Store reaches it without the adapter; SQL is such a Store. A Pair
// runs an adapter for a test of one case.
//
// The environment variable SEED selects other random choices, and TEST_LONG=1 makes more of them.
package adaptertest
