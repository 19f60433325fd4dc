package function

import (
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

func pointFunctions() []*Function { return nil }

// pointField returns a component of a point, such as latitude.
func pointField(_ value.Coordinates, key string) (value.Value, error) {
	return value.Value{}, status.New(status.Type, "a point has no field %s", key)
}
