// Package cassandra exchanges changes with a keyspace of Apache Cassandra. It reads and writes rows over CQL, and learns from Debezium's
// connector which rows have changed.
//
// The messages of the connector arrive late, once from each replica, in any order, and contain only parts of collections. So Read only
// reports their keys as adapter.Reload, and the Bridge gets the rows from Scan. Apply writes each row with the time of its commit in the
// graph. Cassandra therefore resolves conflicts itself, and repeating a write changes nothing; this replaces transactions. Read returns the
// transactions of Apply from memory, because the connector would report them seconds later.
//
// The server converts all values from and to JSON, so that each type has one form in both directions.
package cassandra
