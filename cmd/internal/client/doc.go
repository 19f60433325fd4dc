// Package client connects commands to a cluster, and implements those that read and write data: query, mutate, schema, login,
// graphql and mcp.
package client
