// Package server serves the clients of an Alpha over gRPC and HTTP.
//
// Both APIs are compatible with Dgraph. Existing clients expect its names, codes and many of its error texts
// (docs/dql-facts.md). A Server only converts requests and responses, and checks who may use a route. Package txn executes queries
// and mutations, adminapi the requests to /admin, and backups reads and restores backups.
//
// The memory of large requests is reserved in the budget of admission.RequestMemory before it is allocated, also while a request is
// decompressed. A Server is safe for concurrent use.
package server
