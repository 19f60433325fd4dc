package mutation

import "fmt"

// DuplicateError reports that two graph nodes have, or would have, the same values although @unique forbids it.
type DuplicateError struct {
	// Type is the name of the type with the directive, or "" if a predicate has it.
	Type    string
	message string
}

func newDuplicateError(typ, format string, args ...any) error {
	return &DuplicateError{Type: typ, message: fmt.Sprintf(format, args...)}
}

// Error returns the message.
func (e *DuplicateError) Error() string { return e.message }
