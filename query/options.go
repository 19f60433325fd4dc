package query

// Options limits the cost of a query. Zero fields have their defaults.
type Options struct {
	// Profile enables Result.Profile.
	Profile bool
	// OnlyOutput reports that the caller does not read Result.Vars. A variable may then lack the values that no block needs.
	OnlyOutput bool
	// Distributed reports that the runner calls other nodes. The query then takes care to need few calls.
	Distributed bool
	// MemoryBytes is the maximum memory of the uids, values and facets of a query. Default 512 MiB.
	MemoryBytes int
	// Budget is the memory that this query shares with others; nil for no limit. Result.Release releases its part.
	Budget *Budget
	// MaxEdges is the maximum number of edges that a query follows. Default 10,000,000.
	MaxEdges int
	// RecurseDepth is the maximum number of levels of a @recurse, whatever depth it specifies. Default 10,000.
	RecurseDepth int
	// MaxSortedRows is the maximum length of a list that is ordered by a predicate without the argument "first"
	// (docs/dql-facts.md, fact 43). It does not apply to lists that fill variables. Default 1,000.
	MaxSortedRows int
	// PathFrontier is the maximum number of unfinished paths that the search of a shortest block keeps if the block has no
	// maxfrontiersize. Default 1,000,000.
	PathFrontier int
	// MaxPaths is the maximum number of paths of a shortest block. Default 1,000.
	MaxPaths int
}

func (o Options) withDefaults() Options {
	set := func(v *int, def int) {
		if *v <= 0 {
			*v = def
		}
	}
	set(&o.MemoryBytes, 512<<20)
	set(&o.MaxEdges, 10_000_000)
	set(&o.RecurseDepth, 10_000)
	set(&o.MaxSortedRows, 1_000)
	set(&o.PathFrontier, 1_000_000)
	set(&o.MaxPaths, 1_000)
	return o
}
