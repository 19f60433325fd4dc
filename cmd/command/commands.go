package command

import (
	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/devcluster"
	"dragg/cmd/internal/loader"
	"dragg/cmd/internal/operator"
	"dragg/cmd/internal/serve"
)

// Access returns the command dragg access.
func Access() *cobra.Command { return operator.Access() }

// ACL returns the command dragg acl.
func ACL() *cobra.Command { return operator.ACL() }

// Adapter returns the command dragg adapter.
func Adapter() *cobra.Command { return operator.Adapter() }

// Alpha returns the command dragg alpha.
func Alpha() *cobra.Command { return serve.Alpha() }

// Audit returns the command dragg audit.
func Audit() *cobra.Command { return operator.Audit() }

// Backup returns the command dragg backup.
func Backup() *cobra.Command { return operator.Backup() }

// Bulk returns the command dragg bulk.
func Bulk() *cobra.Command { return loader.Bulk() }

// Cert returns the command dragg cert.
func Cert() *cobra.Command { return operator.Cert() }

// Changes returns the command dragg changes.
func Changes() *cobra.Command { return operator.Changes() }

// Cluster returns the command dragg cluster.
func Cluster() *cobra.Command { return operator.Cluster() }

// Debug returns the command dragg debug.
func Debug() *cobra.Command { return operator.Debug() }

// Export returns the command dragg export.
func Export() *cobra.Command { return loader.Export() }

// Feed returns the command dragg feed.
func Feed() *cobra.Command { return operator.Feed() }

// Fsck returns the command dragg fsck.
func Fsck() *cobra.Command { return operator.Fsck() }

// GraphQL returns the command dragg graphql.
func GraphQL() *cobra.Command { return client.GraphQL() }

// Import returns the command dragg import.
func Import() *cobra.Command { return loader.Import() }

// Key returns the command dragg key.
func Key() *cobra.Command { return operator.Key() }

// Live returns the command dragg live.
func Live() *cobra.Command { return loader.Live() }

// Login returns the command dragg login.
func Login() *cobra.Command { return client.Login() }

// MCP returns the command dragg mcp.
func MCP() *cobra.Command { return client.MCP() }

// Mutate returns the command dragg mutate.
func Mutate() *cobra.Command { return client.Mutate() }

// Query returns the command dragg query.
func Query() *cobra.Command { return client.Query() }

// Restore returns the command dragg restore.
func Restore() *cobra.Command { return operator.Restore() }

// Schema returns the command dragg schema.
func Schema() *cobra.Command { return client.Schema() }

// Site returns the command dragg site.
func Site() *cobra.Command { return operator.Site() }

// Up returns the command dragg up.
func Up() *cobra.Command { return devcluster.Up() }

// Zero returns the command dragg zero.
func Zero() *cobra.Command { return serve.Zero() }

// Version returns the release, with the commit if the build recorded it.
func Version() string { return cli.Version() }
