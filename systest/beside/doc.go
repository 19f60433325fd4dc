// Package beside measures Dragg next to Neo4j, FalkorDB and Ladybug. All of them load the same social graph and execute the same queries,
// and their results must agree. Use `make beside` to run it; docs/benchmarks.md describes the method.
package beside
