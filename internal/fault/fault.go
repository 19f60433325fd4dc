// Package fault classifies errors that cross a process boundary. The class tells the caller how to react, and the text
// describes the failure. Only this package maps classes to gRPC codes.
//
// An error without a class counts as Internal: a bug or a hardware failure, not a client error.
package fault

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Class tells the caller how to react to an error.
type Class uint8

// Classes of errors.
const (
	Internal        Class = iota // a bug or a failing machine
	Invalid                      // the request is wrong; repeating it will not help
	Aborted                      // the transaction was aborted; a new one may succeed
	Conflict                     // the mutation conflicts with its transaction; a new transaction may succeed
	Unavailable                  // the request was not executed; repeating it later may succeed
	Unknown                      // the request may or may not have been executed; query the outcome by transaction id
	Exhausted                    // a limit was reached, such as memory, disk space, size or number of requests
	Unauthenticated              // missing or invalid credentials
	Denied                       // not permitted
	Disabled                     // the feature is not enabled on this server
	NotFound                     // the named object does not exist
)

// String returns the name of the class in lower case. Nodes send this name to each other.
func (c Class) String() string {
	return classNames()[c]
}

// CodeOf returns the name of the class of err for clients over HTTP, such as "not_found". The error of a request that was canceled
// or has timed out has the code "unknown".
func CodeOf(err error) string { return strings.ReplaceAll(outcomeClass(err).String(), " ", "_") }

type classError struct {
	class Class
	err   error
}

func (e *classError) Error() string { return e.err.Error() }
func (e *classError) Unwrap() error { return e.err }

// New returns an error of the given class with a formatted text. It supports %w.
func New(c Class, format string, args ...any) error {
	return &classError{class: c, err: fmt.Errorf(format, args...)}
}

// Wrap returns err with the given class. It returns err unchanged if it is nil or already has a class.
func Wrap(c Class, err error) error {
	if err == nil {
		return nil
	}
	if e := (*classError)(nil); errors.As(err, &e) {
		return err
	}
	return &classError{class: c, err: err}
}

// ClassOf returns the outermost class of err, or Internal if it has none.
func ClassOf(err error) Class {
	if e, ok := errors.AsType[*classError](err); ok {
		return e.class
	}
	return Internal
}

// codeOf returns the gRPC code for the class of err.
func codeOf(err error) codes.Code {
	if e := (*classError)(nil); errors.As(err, &e) {
		switch e.class {
		case Invalid:
			return codes.InvalidArgument
		case Aborted:
			return codes.Aborted
		case Conflict:
			return codes.FailedPrecondition
		case Unavailable:
			return codes.Unavailable
		case Unknown:
			return codes.DeadlineExceeded
		case Exhausted:
			return codes.ResourceExhausted
		case Unauthenticated:
			return codes.Unauthenticated
		case Denied:
			return codes.PermissionDenied
		case Disabled:
			return codes.Unimplemented
		case NotFound:
			return codes.NotFound
		case Internal:
		}
		return codes.Internal
	}
	switch {
	case errors.Is(err, context.Canceled):
		return codes.Canceled
	case errors.Is(err, context.DeadlineExceeded):
		return codes.DeadlineExceeded
	}
	return codes.Internal
}

// ToGRPC converts err to a gRPC status error. It returns nil and status errors unchanged.
func ToGRPC(err error) error {
	if err == nil {
		return nil
	}
	if _, ok := status.FromError(err); ok {
		return err
	}
	return status.Error(codeOf(err), Truncate(err.Error()))
}

// maxTextBytes is the maximum length of an error text for a client. The text may quote a huge request, and gRPC sends it in a
// header.
const maxTextBytes = 8 << 10

// Truncate shortens the text of an error if it is longer than clients may receive.
func Truncate(text string) string {
	if len(text) <= maxTextBytes {
		return text
	}
	cut := maxTextBytes
	for cut > 0 && !utf8.RuneStart(text[cut]) {
		cut--
	}
	return fmt.Sprintf("%s… (and %d bytes more)", text[:cut], len(text)-cut)
}

// FromGRPC converts a received status error to an error with a class. It returns nil unchanged.
func FromGRPC(err error) error {
	if err == nil {
		return nil
	}
	s, ok := status.FromError(err)
	if !ok {
		return err
	}
	class := Internal
	switch s.Code() {
	case codes.InvalidArgument:
		class = Invalid
	case codes.Aborted:
		class = Aborted
	case codes.FailedPrecondition:
		class = Conflict
	case codes.Unavailable:
		class = Unavailable
	case codes.DeadlineExceeded:
		class = Unknown
	case codes.ResourceExhausted:
		class = Exhausted
	case codes.Unauthenticated:
		class = Unauthenticated
	case codes.PermissionDenied:
		class = Denied
	case codes.Unimplemented:
		class = Disabled
	case codes.NotFound:
		class = NotFound
	case codes.Canceled:
		return canceledError(s.Message())
	default:
	}
	return &classError{class: class, err: errors.New(s.Message())}
}

// canceledError is the text of a received context.Canceled.
type canceledError string

func (e canceledError) Error() string { return string(e) }

// Unwrap makes errors.Is match context.Canceled.
func (e canceledError) Unwrap() error { return context.Canceled }
