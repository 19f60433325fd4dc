// Package laws tests laws of the query languages that need no reference implementation, such as that a page is a slice of the whole
// result. A reference shares the opinions of its authors; a law compares the server with itself.
//
// The tests use only the API of clients. With -args -alpha host:port -url http://host:port, they run against another server, and drop all
// its data.
//
// Reference: Rigger and Su, "Finding Bugs in Database Systems via Query Partitioning" (OOPSLA 2020).
package laws
