package store

import "iter"

// Counters are the numbers of the changes of a statement, as Neo4j's drivers report them. The removal of a property counts as setting it.
type Counters struct {
	NodesCreated, NodesDeleted                 int64
	RelationshipsCreated, RelationshipsDeleted int64
	PropertiesSet, LabelsAdded, LabelsRemoved  int64
	IndexesAdded, IndexesRemoved               int64
	ConstraintsAdded, ConstraintsRemoved       int64
}

var counterNames = [...]string{
	"nodes-created", "nodes-deleted", "relationships-created", "relationships-deleted", "properties-set", "labels-added", "labels-removed",
	"indexes-added", "indexes-removed", "constraints-added", "constraints-removed",
}

func (c *Counters) fields() [len(counterNames)]*int64 {
	return [...]*int64{
		&c.NodesCreated, &c.NodesDeleted, &c.RelationshipsCreated, &c.RelationshipsDeleted, &c.PropertiesSet, &c.LabelsAdded, &c.LabelsRemoved,
		&c.IndexesAdded, &c.IndexesRemoved, &c.ConstraintsAdded, &c.ConstraintsRemoved,
	}
}

// Add adds other to c.
func (c *Counters) Add(other Counters) {
	sums := c.fields()
	for i, n := range other.fields() {
		*sums[i] += *n
	}
}

// All returns the counters that are not 0, with their names in Bolt.
func (c *Counters) All() iter.Seq2[string, int64] {
	return func(yield func(string, int64) bool) {
		for i, n := range c.fields() {
			if *n != 0 && !yield(counterNames[i], *n) {
				return
			}
		}
	}
}
