// Package cypherjson converts the values and results of Cypher to JSON, and parameters from JSON. docs/cypher.md describes the form.
//
// The form loses nothing. Integers have all their digits, and floats have a point or an exponent. A value that JSON lacks is an object
// with the key "$type". A map that has this key is wrapped in such an object, so that it cannot be taken for another value.
package cypherjson

import "dragg/alpha/internal/cypher/value"

// typeKey is the key that names the type of a value that JSON lacks.
const typeKey = "$type"

// temporalTypes contains the types of the kinds from value.Date to value.Duration. Each is the name of the function that reads its text.
var temporalTypes = [value.Duration - value.Date + 1]string{"date", "localtime", "time", "localdatetime", "datetime", "duration"}
