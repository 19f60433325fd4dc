// Package mysql exchanges changes with a MySQL or MariaDB server, by its binary log.
//
// The log contains rows without the names of their columns. So Read first searches the unread log for statements that have changed a table,
// and decodes only the rows after the last of them, which have the present columns. If the log does not contain a change or Read cannot
// decode it, Read sends an adapter.Reload for the row or the table.
//
// The package locks a table only for a new key that a rollback cannot provide. It ends its transactions instead of waiting
// for the row locks of other clients.
//
// The formats are described in the manuals of the servers, under "Replication Protocol".
package mysql
