package schema

import (
	"fmt"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// CheckChange returns an error if old must not be replaced with new. old is nil for a new predicate. hasData reports whether
// any graph node has a value or edge of the predicate. CheckChange does not check whether stored values convert to the new
// type; if Rebuild.Retype is set, the caller must check that with types.Convert.
func CheckChange(old, new *Predicate, hasData bool) error {
	if IsReserved(new.Name.Name) {
		return checkReserved(old, new)
	}
	if old == nil {
		return nil
	}
	name := new.Name.Name
	if old.CRDT != new.CRDT && hasData {
		return fmt.Errorf("@crdt of %s cannot change while there is data: use a new predicate, and copy the data", name)
	}
	if old.Type != new.Type && (old.Type == types.Password || new.Type == types.Password) {
		return fmt.Errorf("schema change not allowed from %s to %s", upperName(old.Type), upperName(new.Type))
	}
	if old.IsUID() != new.IsUID() {
		if hasData {
			return fmt.Errorf(
				"schema change not allowed from scalar to uid or vice versa while there is data for pred: %s",
				name,
			)
		}
		return nil
	}
	if old.List && !new.List {
		if hasData {
			return fmt.Errorf("schema change not allowed from %s => %s without deleting pred: %s",
				old.typeText(), new.typeText(), name)
		}
		//lint:ignore ST1005 clients know this text, full stop included
		return fmt.Errorf(
			"type can't be changed from list to scalar for attr: [%s] without dropping it first.",
			name,
		)
	}
	if old.Upsert && !old.Unique && new.Unique && new.impliedUpsert {
		return fmt.Errorf(
			"could not drop @upsert from [%s] predicate when @unique directive specified: write both, as in @upsert @unique", name)
	}
	return nil
}

func checkReserved(old, new *Predicate) error {
	name := new.Name.Name
	if IsCompanion(name) {
		old = companion(new.Name)
	}
	if old == nil {
		return fmt.Errorf(
			"Can't alter predicate `%s` as it is prefixed with `%s` which is reserved as the namespace "+
				"for dgraph's internal types/predicates",
			name, graph.Reserved)
	}
	if !old.SameDefinition(new) {
		return fmt.Errorf("predicate %s is pre-defined and is not allowed to be modified", name)
	}
	return nil
}

func upperName(id types.ID) string { return strings.ToUpper(id.String()) }

// Rebuild lists the derived keys that must be created or deleted when the definition of a predicate changes.
type Rebuild struct {
	AddIndex, DropIndex     []tok.Tokenizer
	AddReverse, DropReverse bool
	AddCount, DropCount     bool
	// ToList means that a single value or edge becomes the first element of a list.
	ToList bool
	// Retype means that stored values have another type than the new definition. They are converted when they are read. If a
	// value cannot be converted, the change should fail.
	Retype bool
}

// Any reports whether the change requires any work on the data.
func (r Rebuild) Any() bool {
	return len(r.AddIndex)+len(r.DropIndex) > 0 || r.AddReverse || r.DropReverse || r.AddCount || r.DropCount ||
		r.ToList || r.Retype
}

// Diff returns the changes that are necessary when new replaces old. old is nil for a new predicate. Tokenizers whose index
// build in old is incomplete are added again.
func Diff(old, new *Predicate) Rebuild {
	if old == nil {
		old = &Predicate{Name: new.Name, Type: new.Type, List: new.List}
	}
	return Rebuild{
		AddIndex:    missingIndexes(new.Index, old, true),
		DropIndex:   missingIndexes(old.Index, new, false),
		AddReverse:  new.Reverse && !(old.Reverse && old.IndexReady(BuildingReverse)),
		DropReverse: old.Reverse && !new.Reverse,
		// Count keys of reverse edges are created and deleted together with the reverse edges.
		AddCount:  new.Count && !(old.Count && old.IndexReady(BuildingCount) && (old.Reverse || !new.Reverse)),
		DropCount: old.Count && !new.Count,
		ToList:    new.List && !old.List,
		Retype:    old.Type != new.Type,
	}
}

// missingIndexes returns the tokenizers of index that the index of p lacks. If ready is set, it also returns those whose index build
// in p is incomplete.
func missingIndexes(index []tok.Tokenizer, p *Predicate, ready bool) []tok.Tokenizer {
	var left []tok.Tokenizer
	for _, t := range index {
		has := false
		for _, u := range p.Index {
			has = has || sameTokenizer(t, u) && (!ready || p.IsBuilt(u))
		}
		if !has {
			left = append(left, t)
		}
	}
	return left
}
