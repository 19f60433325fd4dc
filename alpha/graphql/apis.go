package graphql

import (
	"log/slog"
	"maps"
	"slices"
	"sync"

	"dragg/graph"
	gql "dragg/graphql"
	"dragg/graphql/model"
	"dragg/schema"
)

// apis contains the APIs of the uploaded schemas by namespace.
type apis struct {
	lg *slog.Logger

	mu      sync.Mutex
	loaded  map[graph.Namespace]*loadedAPI // guarded by mu
	changes int                            // number of schemas that were loaded or removed; guarded by mu
}

// loadedAPI is the API of an uploaded schema.
type loadedAPI struct {
	definition *schema.Type // contains the text of the schema
	api        *gql.API     // nil if the schema is invalid
	// next replaces the API when its indexes are complete; nil if there is none.
	next *loadedAPI
}

// of returns the API of a namespace, or nil if it has no schema. While indexes for a new schema are being built, it returns the API
// that was in use before.
func (a *apis) of(s schema.Snapshot, ns graph.Namespace) *gql.API {
	definition := s.GraphQL(ns)
	a.mu.Lock()
	current := a.loaded[ns]
	if definition == nil && current != nil {
		delete(a.loaded, ns)
		a.changes++
	}
	a.mu.Unlock()
	switch {
	case definition == nil:
		return nil
	case current != nil && current.definition == definition:
		return current.api
	}
	var next *loadedAPI
	if current != nil {
		next = current.next
	}
	if next == nil || next.definition != definition {
		next = a.load(ns, definition)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if current != nil && current.api != nil && next.api != nil && isBuilding(s, ns, next.api.Model) {
		a.loaded[ns] = &loadedAPI{definition: current.definition, api: current.api, next: next}
		return current.api
	}
	if now := a.loaded[ns]; now != nil && now.definition == definition {
		return now.api // another request has loaded it
	}
	a.loaded[ns] = next
	a.changes++
	return next.api
}

// load returns the API of a definition. The caller must not hold mu, because other namespaces must not wait.
func (a *apis) load(ns graph.Namespace, definition *schema.Type) *loadedAPI {
	api, errs := gql.LoadStored(definition.GraphQLText())
	if len(errs) > 0 {
		a.lg.Error("the stored GraphQL schema is invalid", "namespace", ns, "err", errs)
		return &loadedAPI{definition: definition}
	}
	return &loadedAPI{definition: definition, api: api}
}

// isBuilding reports whether an index of the model is being built.
func isBuilding(s schema.Snapshot, ns graph.Namespace, m *model.Model) bool {
	building := s.Building()
	for _, t := range m.Types {
		for _, f := range t.Fields {
			if slices.Contains(building, graph.Predicate{Namespace: ns, Name: f.Predicate}) {
				return true
			}
		}
	}
	return false
}

// namespaces returns the namespaces whose schemas are loaded.
func (a *apis) namespaces() []graph.Namespace {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Collect(maps.Keys(a.loaded))
}

// count returns the number of schemas that were loaded or removed.
func (a *apis) count() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.changes
}
