// Package mariadb has moved to [dragg/adapter/mysql], which serves MySQL and MariaDB.
package mariadb

import "dragg/adapter/mysql"

// Database is a MariaDB database.
//
// Deprecated: Use [mysql.Database].
type Database = mysql.Database

// New returns the database at a URL, such as mariadb://ann:secret@db-server/shop. name identifies the adapter.
//
// Deprecated: Use [mysql.New].
func New(address, name string) (*Database, error) { return mysql.New(address, name) }
