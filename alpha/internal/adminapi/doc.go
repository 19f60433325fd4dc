// Package adminapi executes the requests to /admin: GraphQL with the schema that clients of this API know (admin.graphql).
//
// A Service resolves the fields for users, groups, namespaces and the uploaded schema. Operations executes those that concern this node or
// the whole cluster, such as backups and moves. It also accepts the credentials of operators.
//
// Users, groups and permissions, which the API calls rules, are graph nodes, so each operation is a transaction of queries and
// mutations. Guardians change users and groups with their own permissions. Other users see themselves and their groups, and can
// only change their own password.
package adminapi
