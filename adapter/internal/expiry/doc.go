// Package expiry remembers when values expire, because the change log of Cassandra does not report that. It is not safe for concurrent use.
package expiry
