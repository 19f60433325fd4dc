package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/graph"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
	"dragg/mutation/nquad"
)

// Client is the part of the client API that a load uses.
type Client interface {
	Query(ctx context.Context, r *api.Request) (*api.Response, error)
	Alter(ctx context.Context, op *api.Operation) error
	// LeaseUIDs returns the first of n consecutive uids.
	LeaseUIDs(ctx context.Context, n uint64) (uint64, error)
}

// QuadWriter is a Client that receives parsed N-Quads instead of transactions. These N-Quads contain uids instead of external
// ids. The load must complete in one run, so it neither reads nor writes progress. It uses a new database, in which known external ids
// keep their uids.
type QuadWriter interface {
	WriteQuads(ctx context.Context, quads []nquad.Quad) error
}

// Definer is a Client that can add definitions to the schema without changing any, even if another client has just created them.
type Definer interface {
	Define(ctx context.Context, schemaText string) error
}

// GraphQLUploader is a Client that can upload the GraphQL schema of an export.
type GraphQLUploader interface {
	UploadGraphQL(ctx context.Context, text string) error
}

// NamespaceSelector is a Client that can write to several namespaces.
type NamespaceSelector interface {
	// InNamespace returns a context whose requests use a namespace.
	InNamespace(ctx context.Context, ns graph.Namespace) (context.Context, error)
}

// Metadata with which a client implements these interfaces over gRPC.
const (
	// SchemaModeKey is the name of the metadata that makes Alter define names, or upload a GraphQL schema.
	SchemaModeKey     = "schema-mode"
	SchemaModeDefine  = "define"
	SchemaModeGraphQL = "graphql"
	// RequestBytesKey is the name of Config.RequestBytes in the header of a CheckVersion response.
	RequestBytesKey = "request-bytes"
)

// Table describes a table: CSV, or an edge list.
type Table = table.Table

// Endpoint is one end of the edges of a Table.
type Endpoint = table.Endpoint

// Config configures a load. Zero values select the defaults.
type Config struct {
	// Paths lists files and directories. In a directory, the files with the extension of a known format are
	// loaded, and the schemas of an export are applied.
	Paths []string
	// Files contains Paths, Schema and Mapping, such as embedded files; nil for the files of the operating system.
	Files fs.FS
	// Schema is a file with schema text that is applied before the data; "" if there is none.
	Schema string
	// KeepDefinitions omits the definitions in Schema whose predicates or types exist.
	KeepDefinitions bool
	Reading
	Hooks
	// DryRun ends the load before it changes anything.
	DryRun bool
	// Batch is the number of N-Quads per transaction. Default 1000.
	Batch int
	// Concurrency is the number of concurrent transactions. Default 4.
	Concurrency int
	// XIDDir is the directory in which the uids of external ids and the progress are stored; "" to store nothing.
	XIDDir string
	// Cluster is the id of the cluster. Progress in another cluster has no effect.
	Cluster string
	// RequestBytes is the size of the largest request that the server accepts; 0 if it is unknown.
	RequestBytes int
	// SkipErrors makes the load continue after an invalid record. It writes the record to SkippedTo, or passes it to OnSkip.
	SkipErrors bool
	SkippedTo  string
	// Progress receives a line per ProgressInterval, and the summary; nil to print nothing. The default interval is 1 s.
	Progress         io.Writer
	ProgressInterval time.Duration
	Logger           *slog.Logger
}

// Reading specifies how the files of a load are read.
type Reading struct {
	// Input is the content of the path -, such as the standard input. It may be nil.
	Input io.Reader
	// Format is rdf, turtle, rdf-xml, json, json-ld, neo4j, graphml, node-link or csv, and Encoding a name such as windows-1250. By
	// default, both are detected. Parquet, workbooks and ZIP archives are always detected.
	Format, Encoding string
	// Mapping is a YAML file that describes tables; "" if there is none. Table describes all tables, as far as the mapping does not.
	Mapping string
	Table   Table
	// Sheets selects the sheets of workbooks; nil for all.
	Sheets []string
	// UpsertPredicate identifies graph nodes, so that the load updates those that exist. If the files lack this predicate, it stores the
	// names that the nodes have in the files.
	UpsertPredicate string
	// ParallelEdges keeps every edge between two graph nodes that already have one in its predicate, as a further relationship for Cypher.
	// Otherwise it replaces the earlier edge.
	ParallelEdges bool
	// IRIPredicate stores the IRIs of RDF, which also identify graph nodes. Default iri; - to store none.
	IRIPredicate string
	// UIDField is node if the key uid of JSON always identifies a graph node, and value if it never does. By default, a decimal number is
	// a value.
	UIDField string
	// Namespaces selects from an export with several namespaces: "2" loads this one into the namespace of the client, "0=0,2=1" loads each
	// into another one, and "all" each into the one with its number.
	Namespaces string
	// MaxFileBytes is the maximum size of a file after its decompression; 0 if there is no limit.
	MaxFileBytes int64
	// TempDir is the directory for the temporary file of the check; "" for the default one.
	TempDir string
}

// Hooks are the functions that a load calls. Each may be nil.
type Hooks struct {
	// OnSkip receives the records that Config.SkipErrors omits, instead of the file.
	OnSkip func(*BadLine)
	// OnPlan receives the choices of the load before it changes anything. If it is nil, the notes are logged.
	OnPlan func(*Plan) error
	// OnNote receives the notes that arise after the plan. If it is nil, Progress receives them.
	OnNote func(text string)
	// OnProgress is called in each ProgressInterval while the load writes.
	OnProgress func(Summary)
	// ReserveMemory is called with the approximate memory that the load needs, whenever that has grown.
	ReserveMemory func(bytes int64) error
}

func (c *Config) setDefaults() error {
	if c.Batch == 0 {
		c.Batch = 1000
	}
	if c.Concurrency == 0 {
		c.Concurrency = 4
	}
	if c.ProgressInterval == 0 {
		c.ProgressInterval = time.Second
	}
	if c.Progress == nil {
		c.Progress = io.Discard
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if c.IRIPredicate = cmp.Or(c.IRIPredicate, "iri"); c.IRIPredicate == "-" {
		c.IRIPredicate = ""
	}
	var errs []error
	if c.Batch < 0 || c.Concurrency < 0 {
		errs = append(errs, fmt.Errorf("batch size %d and concurrency %d must be positive", c.Batch, c.Concurrency))
	}
	if len(c.Paths) == 0 && c.Schema == "" {
		errs = append(errs, errors.New("nothing to load: specify files, directories or a schema"))
	}
	if c.SkipErrors && c.SkippedTo == "" && c.OnSkip == nil {
		errs = append(errs, errors.New("skipping errors requires a file for the skipped statements"))
	}
	return errors.Join(errs...)
}

// BadLine is the error of a record that cannot be loaded.
type BadLine struct {
	File string
	Line int
	Text string // record as in the file
	Err  error
}

// Error returns the position and the error.
func (e *BadLine) Error() string {
	return record.Printable(fmt.Sprintf("%s:%d: %v", e.File, e.Line, e.Err))
}

// Unwrap returns the error without the position.
func (e *BadLine) Unwrap() error { return e.Err }

// Summary contains the statistics of a load. A record is a line of RDF, a JSON object, a row of a table, or a similar part of a file.
// After a complete load, Records is the sum of Loaded, Skipped and Resumed.
type Summary struct {
	Quads    int64 // loaded N-Quads
	Nodes    int64 // graph nodes that were assigned a uid
	Matched  int64 // graph nodes that were found by their key
	Aborts   int64 // failed attempts that were repeated
	Records  int64 // records that were read
	Loaded   int64 // records that were loaded
	Skipped  int64 // records that could not be loaded, or are no data
	Resumed  int64 // records that an earlier run had loaded
	Duration time.Duration
}

// String formats the summary as one line.
func (s Summary) String() string {
	rate := float64(s.Quads) / max(s.Duration.Seconds(), 1e-9)
	text := fmt.Sprintf("loaded %d N-Quads in %s (%.0f/s), %d new nodes, ", s.Quads, s.Duration.Round(time.Millisecond), rate, s.Nodes)
	if s.Matched > 0 {
		text += fmt.Sprintf("%d existing nodes, ", s.Matched)
	}
	text += fmt.Sprintf("%d aborts; %d records read = %d loaded + %d skipped", s.Aborts, s.Records, s.Loaded, s.Skipped)
	if s.Resumed > 0 {
		text += fmt.Sprintf(" + %d already loaded", s.Resumed)
	}
	if rest := s.Records - s.Loaded - s.Skipped - s.Resumed; rest > 0 {
		text += fmt.Sprintf(" + %d unfinished", rest)
	}
	return text
}
