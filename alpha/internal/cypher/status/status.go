// Package status defines the errors and notifications of Cypher statements. Their codes are those that Neo4j's drivers know.
package status

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"dragg/alpha/internal/admission"
	"dragg/internal/fault"
)

// Code names the kind of an error or notification. Drivers repeat a transaction after a code with TransientError.
type Code string

// The codes of errors.
const (
	Syntax           Code = "Neo.ClientError.Statement.SyntaxError" // also a wrong type or variable that the text alone shows
	Semantic         Code = "Neo.ClientError.Statement.SemanticError"
	Type             Code = "Neo.ClientError.Statement.TypeError"
	Argument         Code = "Neo.ClientError.Statement.ArgumentError"
	Arithmetic       Code = "Neo.ClientError.Statement.ArithmeticError"
	ParameterMissing Code = "Neo.ClientError.Statement.ParameterMissing"
	Unsupported      Code = "Neo.ClientError.Statement.UnsupportedOperationError"
	LimitExceeded    Code = "Neo.ClientError.Statement.LimitExceeded"
	TokenName        Code = "Neo.ClientError.Schema.TokenNameError"
	EntityNotFound   Code = "Neo.ClientError.Statement.EntityNotFound"
	AccessMode       Code = "Neo.ClientError.Statement.AccessMode"
	ExternalResource Code = "Neo.ClientError.Statement.ExternalResourceFailed"
	Constraint       Code = "Neo.ClientError.Schema.ConstraintValidationFailed"
	StartFailed      Code = "Neo.DatabaseError.Transaction.TransactionStartFailed"
	CommitFailed     Code = "Neo.DatabaseError.Transaction.TransactionCommitFailed" // the outcome is unknown, so drivers must not repeat
	ProcedureUnknown Code = "Neo.ClientError.Procedure.ProcedureNotFound"
	ProcedureFailed  Code = "Neo.ClientError.Procedure.ProcedureCallFailed"
	DatabaseUnknown  Code = "Neo.ClientError.Database.DatabaseNotFound"
	InvalidRequest   Code = "Neo.ClientError.Request.Invalid"
	Unauthorized     Code = "Neo.ClientError.Security.Unauthorized"
	Forbidden        Code = "Neo.ClientError.Security.Forbidden"
	TimedOut         Code = "Neo.ClientError.Transaction.TransactionTimedOut"
	Terminated       Code = "Neo.ClientError.Transaction.Terminated"
	Outdated         Code = "Neo.TransientError.Transaction.Outdated"
	Unavailable      Code = "Neo.TransientError.General.DatabaseUnavailable"
	Overloaded       Code = "Neo.TransientError.General.MemoryPoolOutOfMemoryError"
	ExecutionFailed  Code = "Neo.DatabaseError.Statement.ExecutionFailed"
)

// The codes of notifications.
const (
	Deprecated      Code = "Neo.ClientNotification.Statement.FeatureDeprecationWarning"
	UnknownProperty Code = "Neo.ClientNotification.Statement.UnknownPropertyKeyWarning"
	UnknownType     Code = "Neo.ClientNotification.Statement.UnknownRelationshipTypeWarning"
	AlreadyExists   Code = "Neo.ClientNotification.Schema.IndexOrConstraintAlreadyExists"
	DoesNotExist    Code = "Neo.ClientNotification.Schema.IndexOrConstraintDoesNotExist"
	NoIndex         Code = "Neo.ClientNotification.Statement.NoApplicableIndex"
	RowsSkipped     Code = "Neo.ClientNotification.Statement.RowsSkipped"
)

// IsTransient reports whether drivers repeat a transaction after an error with the code.
func (c Code) IsTransient() bool { return strings.HasPrefix(string(c), "Neo.TransientError.") }

// NoOffset is the offset of an error that concerns no particular place in the statement.
const NoOffset = -1

// Error is the failure of a statement.
type Error struct {
	Code    Code
	Message string
	// Offset is the position in the statement in bytes, or NoOffset.
	Offset int
	// Line and Column count from 1, the column in characters. They are 0 until Locate has set them.
	Line, Column int

	characters int    // Offset in characters
	excerpt    string // the line of the error, and a line with a mark below the column
	cause      error
}

// New returns an error without a position.
func New(code Code, format string, args ...any) *Error {
	return At(NoOffset, code, format, args...)
}

// At returns an error at a byte offset of the statement.
func At(offset int, code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fault.Truncate(fmt.Sprintf(format, args...)), Offset: offset}
}

// Near gives an Error that has no position the given offset. It returns other errors unchanged.
func Near(offset int, err error) error {
	if e, ok := errors.AsType[*Error](err); ok && e.Offset == NoOffset {
		placed := *e
		placed.Offset = offset
		return &placed
	}
	return err
}

// Error returns the message. After Locate, it ends with the position and the line, in the form that tools for Neo4j parse.
func (e *Error) Error() string {
	if e.Line == 0 {
		return e.Message
	}
	return fmt.Sprintf("%s (line %d, column %d (offset: %d))\n%s", e.Message, e.Line, e.Column, e.characters, e.excerpt)
}

// IsOfRows reports whether the rows of a transaction have caused e, so that other rows may succeed. Other errors concern the server, the
// login, or the whole statement.
func (e *Error) IsOfRows() bool {
	switch e.Code {
	case Unauthorized, Forbidden, TimedOut, Terminated, CommitFailed:
		return false
	case ExecutionFailed:
		return e.cause == nil
	}
	return !e.Code.IsTransient()
}

// Position returns the line and column of the error, or zeros.
func (e *Error) Position() (line, column int) { return e.Line, e.Column }

// Unwrap returns the error that Of has converted, or nil.
func (e *Error) Unwrap() error { return e.cause }

// excerptSide is the maximum number of characters that an excerpt shows on each side of the position.
const excerptSide = 60

// Locate returns err with the line and column of its offset in text. It returns other errors unchanged.
func Locate(err error, text string) error {
	e, ok := errors.AsType[*Error](err)
	if !ok || e.Offset < 0 || e.Offset > len(text) {
		return err
	}
	located := *e
	located.Line, located.Column, located.characters = Position(text, e.Offset)
	before := []rune(text[strings.LastIndexByte(text[:e.Offset], '\n')+1 : e.Offset])
	before = before[max(0, len(before)-excerptSide):]
	after, _, _ := strings.Cut(text[e.Offset:], "\n")
	line := strings.ReplaceAll(fmt.Sprintf("%s%.*s", string(before), excerptSide, strings.TrimSuffix(after, "\r")), "\t", " ")
	located.excerpt = `"` + line + "\"\n" + strings.Repeat(" ", len(before)+1) + "^"
	return &located
}

// Position converts a byte offset in text to its line and column, which count from 1, and to the number of characters before it.
func Position(text string, offset int) (line, column, characters int) {
	before := text[:offset]
	column = utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]) + 1
	return strings.Count(before, "\n") + 1, column, utf8.RuneCountInString(before)
}

// Of returns the Error for any failure of a request. An error of the layers below gets the code for its class.
func Of(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	message := fault.Truncate(err.Error())
	if message == context.DeadlineExceeded.Error() {
		message = "the statement did not end within its timeout: raise the timeout, or look for the expensive step with EXPLAIN"
	}
	return &Error{Code: codeOf(err), Message: message, Offset: NoOffset, cause: err}
}

func codeOf(err error) Code {
	switch {
	case errors.Is(err, admission.ErrCanceled), errors.Is(err, context.Canceled):
		return Terminated
	case errors.Is(err, context.DeadlineExceeded):
		return TimedOut
	}
	switch fault.ClassOf(err) {
	case fault.Aborted, fault.Conflict:
		return Outdated
	case fault.Unavailable, fault.Unknown: // the unknown outcome of a commit already has the code CommitFailed
		return Unavailable
	case fault.Exhausted:
		if _, ok := errors.AsType[*fault.LimitError](err); ok {
			return LimitExceeded
		}
		return Overloaded
	case fault.Unauthenticated:
		return Unauthorized
	case fault.Denied:
		return Forbidden
	case fault.Invalid, fault.Disabled, fault.NotFound:
		return InvalidRequest
	}
	return ExecutionFailed
}

// Notification reports something that the sender of a successful statement may not expect.
type Notification struct {
	Code    Code
	Message string
	// Offset is the position in the statement in bytes, or NoOffset.
	Offset int
}
