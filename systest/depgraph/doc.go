// Package depgraph checks whether a history satisfies strong snapshot isolation or strong serializability. Unlike package history, it does
// not use the timestamps of the system under test. It infers the order of transactions from the values they read, from the order within
// each session, and from real time on the recorder's clock.
//
// It supports two kinds of data. For lists with unique appended values, a read shows the order of all earlier versions. For
// registers with unique written values, the order follows from writers that read before they wrote, and from real time.
//
// Registers can be the rows of a table. Each version of a row has a state, and a search returns the rows whose state is in a range. A
// search depends on the last write that moved a row into or out of its result. It has an anti-dependency on the next such write.
//
// A history satisfies snapshot isolation if and only if the relation (ww U wr U session U realtime) ; rw? has no cycle. Such a
// cycle consists of dependencies, each followed by at most one anti-dependency (rw). The graph has two vertices for each
// transaction. A dependency leads from either vertex to the first vertex of the later transaction. An anti-dependency leads from
// the first vertex of the reader to the second vertex of the overwriter. No rw edge leaves a second vertex, so no path contains two
// in a row. Every strongly connected component of this graph is a violation, and one of its shortest cycles is the witness.
//
// A history is serializable if and only if the same edges form no cycle at all. The additional cycles have two adjacent anti-dependencies.
// They are write skew (G2-item), or phantoms (G2) if they need the anti-dependency of a search. Snapshot isolation permits and counts them.
//
// Time and memory are proportional to the number of operations and edges. Real-time edges start only at the front: the ended
// transactions after whose end no other transaction has both begun and ended. A transaction therefore has at most one such edge per
// client.
//
// Failed transactions have no vertices. A transaction with an unknown outcome has vertices only if a committed transaction read
// its writes. It may have committed long after its client gave up, so no transaction follows it in real time.
//
// The checker misses some violations in registers: the place of a version in the order is unknown if no transaction read it and its
// writer did not read before writing. A search does not return versions, so it has fewer edges if concurrent transactions moved a row
// out of its result and back, or the reverse.
//
// The checks do not modify the history.
//
// References: Cerone and Gotsman, "Analysing Snapshot Isolation" (the characterization); Kingsbury and Alvaro, "Elle: Inferring
// Isolation Anomalies from Experimental Observations". The names of the anomalies follow Adya and Elle.
package depgraph
