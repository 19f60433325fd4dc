// Package graphql connects the GraphQL schemas that clients upload to the database. It stores a schema, keeps the API of each namespace in
// memory, and gives the requests to /graphql their transactions and notifications of changes.
package graphql
