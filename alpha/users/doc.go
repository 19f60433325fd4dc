// Package users reads and changes the users, groups and permissions of a namespace, which are nodes of its graph. The operations of
// /admin and the command dragg acl use it. It checks no permission and no input: the caller and the transaction do that.
package users
