package function

import (
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

func temporalFunctions() []*Function { return nil }

// temporalArithmetic returns the result of an arithmetic operator for instants and durations. ok is false for other operands.
func temporalArithmetic(syntax.Op, value.Value, value.Value) (result value.Value, ok bool, err error) {
	return value.Value{}, false, nil
}

// temporalField returns a component of an instant or duration, such as year.
func temporalField(v value.Value, key string) (value.Value, error) {
	return value.Value{}, status.New(status.Type, "a %s has no field %s", v.Kind(), key)
}
