// Package operator implements the commands that administer a cluster, its users, backups, feeds and sites, or examine the data of
// stopped nodes.
package operator
