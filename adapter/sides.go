package adapter

import "dragg/graph"

// sides has the graph, the database and the mapping between them. It does not change after the start, so all goroutines can use it.
type sides struct {
	cfg      Config
	mapping  *Mapping // cfg.Mapping, bound to the present tables
	targets  map[string]target
	scanner  Scanner // nil if the database is none
	readOnly bool    // the database refuses writes
}

// reader returns a reader of the graph as of a timestamp, or of the newest data for 0.
func (sd *sides) reader(at graph.Timestamp) *reader {
	return &reader{client: sd.cfg.Client, mapping: sd.mapping, at: at}
}
