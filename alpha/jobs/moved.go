package jobs

import (
	"dragg/alpha/internal/backups"
)

type (
	// Export writes one snapshot of the database to files.
	Export = backups.Export
	// Source is the database that is exported.
	Source = backups.Source
)
