// Package adapter keeps a database and the graph equal, while clients change both.
//
// Rows become graph nodes, foreign keys become edges, and the rows of join tables become edges with facets. A Mapping specifies how. A
// Bridge first copies all rows, and then exchanges transactions in both directions. Each transaction that the Bridge copies also stores
// how far it has copied: the graph stores a position in the database, and the database stores a position in the graph. So each
// transaction takes effect once, although the adapter, the database or the cluster can fail at any time.
//
// If a column of a row changes on both sides before either side knows of the other change, the later write wins on both, unless the
// Database is a Resolver.
//
// The database has the last word. It reports what it has made of each write of the graph, and the graph receives the differences. If a row
// may still differ, for example because both sides have changed it, the Bridge reads it again from a Scanner. A row that one side refuses
// is set aside in a node of the graph, and everything else continues. ARCHITECTURE.md lists the states of a row.
//
// One goroutine, Bridge.exchange, owns the state of a Bridge and makes all writes, so they need no lock. Other goroutines read the changes
// of the database, the changes of the graph, and a table that is being reloaded. They pass what they read through channels. ARCHITECTURE.md
// also lists the parts of a Bridge.
package adapter
