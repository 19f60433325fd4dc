package txn

import (
	"fmt"
	"time"

	"dragg/alpha/internal/admission"
	"dragg/graph"
)

// Options are the parameters that a transport adds to a request.
type Options struct {
	// Debug adds the uid to every object.
	Debug bool
	// FloatFacets makes float facets differ from ints in a JSON response: 1.0 instead of 1. Exports need it to keep the types of facets.
	FloatFacets bool
	// PasswordHashes makes a query return the hashes of the passwords that are fields of its root blocks, for an export. It has no effect
	// in a request with mutations, or if the sender may not read secrets.
	PasswordHashes bool
	// Explain returns the plan of a query without running it. Profile runs the query and returns the plan with the cost of each
	// step. See PlanHeader for the place of the plan in the response.
	Explain, Profile bool
	// AsOf is the timestamp of the past snapshot that a query reads; 0 for the newest one.
	AsOf graph.Timestamp
	// Isolation is the isolation level of the transaction that the request begins.
	Isolation Isolation
	// Strict turns warnings into errors; see WarningsKey.
	Strict bool
	// DeletesExposed makes S * * also delete the data that would lose the protection of a rule for graph nodes, instead of failing.
	DeletesExposed bool
	// Limits are the limits that the client has set. They cannot exceed the server's limits.
	Limits QueryLimits
	// ReturnPredicates adds the written predicates to the response of a commit.
	ReturnPredicates bool
	// Document is the text from which the request was parsed, to locate errors in it. It may be nil.
	Document Document
	// Program contains the query and the mutations if the request has no texts. It may be nil.
	Program *Program
	// Memory is the memory that is reserved for the request. It may be nil.
	Memory *admission.Reservation
}

// FloatFacetsWord is the name of the gRPC metadata for Options.FloatFacets.
const FloatFacetsWord = "float-facets"

// TypedValuesWord is the name of the gRPC metadata by which an exporter states that it knows the stored forms of Cypher.
const TypedValuesWord = "typed-values"

// PasswordHashesWord is the name of the gRPC metadata for Options.PasswordHashes.
const PasswordHashesWord = "password-hashes"

// DeleteExposedWord is the name of the gRPC metadata for Options.DeletesExposed.
const DeleteExposedWord = "delete-exposed"

// StrictWord is the name of the request parameter for Options.Strict.
const StrictWord = "strict"

// WarningsKey is the key of the list of warnings, in Response.Hdrs and in the HTTP extensions. A warning names a list or a value that
// was cut.
const WarningsKey = "warnings"

// AsOfWord is the name of the request parameter for Options.AsOf.
const AsOfWord = "as-of"

// ReadAsOf reads the request parameter for Options.AsOf.
func ReadAsOf(param func(name string) string) (graph.Timestamp, error) {
	text := param(AsOfWord)
	if text == "" {
		return 0, nil
	}
	ts, err := graph.ParseTimestamp(text, time.Now())
	if err != nil {
		return 0, fmt.Errorf("%s=%w", AsOfWord, err)
	}
	return ts, nil
}
