// Package admission decides whether an Alpha has the capacity for a request, so that overload does not end the process.
//
// Slots limits the number of requests in flight, RequestMemory their memory, and Usage the share of each user. RunningQueries lets
// operators list and cancel the admitted queries. Each type has its own lock, and is safe for concurrent use unless it says otherwise.
//
// Errors about overload start with 429, because clients look for this number (docs/dql-facts.md, fact 132).
package admission
