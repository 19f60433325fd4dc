// Package neo4j copies a running Neo4j into an empty Dragg, and compares the two.
//
// It reads with Neo4j's driver, and writes with statements of Cypher, so the copy has the forms that an application would have stored.
// The new id of each node is kept in memory, and the copy has no additional property. Neo4j has no snapshots, so the source must not
// change. The comparison reads it a second time, and therefore also finds changes during the copy.
package neo4j
