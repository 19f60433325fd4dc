package bolt

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
)

// settings are the wishes of a client for a transaction.
type settings struct {
	options       transaction.Options
	timeout       time.Duration // of the whole transaction; 0 for none
	database      string
	notifications notificationFilter
}

// readSettings reads the last field of BEGIN, or of RUN outside of a transaction. It ignores bookmarks, because every new snapshot contains
// all acknowledged commits.
func (s *session) readSettings(extra value.Value) (t settings, err error) {
	t.options.ReadOnly, t.notifications = entry(extra, "mode").Str() == "r", s.notifications.with(extra)
	if t.database, err = readDatabase(extra); err != nil {
		return t, err
	}
	if ms := entry(extra, "tx_timeout"); !ms.IsNull() {
		if ms.Kind() != value.Int || ms.Int() < 0 {
			return t, invalid("tx_timeout must be a number of milliseconds")
		}
		t.timeout = time.Duration(min(ms.Int(), math.MaxInt64/int64(time.Millisecond))) * time.Millisecond
	}
	if m := entry(extra, "tx_metadata"); !m.IsNull() {
		if err := readOptions(m, &t.options); err != nil {
			return t, invalid("metadata of the transaction: %v", err)
		}
	}
	t.options.ReadOnly = t.options.ReadOnly || t.options.BestEffort || t.options.AsOf != 0
	return t, nil
}

// The names of databases. Both mean the namespace of the user.
const (
	defaultDatabase = "neo4j"
	systemDatabase  = "system"
)

// readDatabase returns the database that a request selects.
func readDatabase(extra value.Value) (string, error) {
	if entry(extra, "imp_user").Str() != "" {
		return "", status.New(status.Forbidden, "impersonation is not supported; log in as that user")
	}
	switch name := entry(extra, "db").Str(); {
	case name == "" || strings.EqualFold(name, defaultDatabase):
		return defaultDatabase, nil
	case strings.EqualFold(name, systemDatabase):
		return systemDatabase, nil
	default:
		return "", status.New(status.DatabaseUnknown,
			"the database %.100q does not exist; omit the name or use %s, and select a namespace with the realm of the login", name, defaultDatabase)
	}
}

// readOptions reads the entries of tx_metadata that have the names of HTTP parameters. Other entries belong to the application.
func readOptions(m value.Value, o *transaction.Options) error {
	param := func(name string) string { return parameterText(entry(m, name)) }
	var problems []error
	check := func(err error) { problems = append(problems, err) }
	flag := func(name string) bool {
		text := param(name)
		isSet, err := strconv.ParseBool(text)
		if text != "" && err != nil {
			check(fmt.Errorf("%s=%q must be true or false", name, text))
		}
		return isSet
	}
	var err error
	o.Limits, err = txn.ReadQueryLimits(param)
	check(err)
	o.AsOf, err = txn.ReadAsOf(param)
	check(err)
	o.Isolation, err = txn.ParseIsolation(param(txn.IsolationWord))
	check(err)
	o.Strict, o.BestEffort = flag(txn.StrictWord), flag("be") || flag("best-effort")
	if o.BestEffort && o.AsOf != 0 {
		check(fmt.Errorf("%s and best-effort exclude each other", txn.AsOfWord))
	}
	return errors.Join(problems...)
}

// parameterText returns a value in the form of an HTTP parameter, or "" for null.
func parameterText(v value.Value) string {
	switch v.Kind() {
	case value.Null, value.String:
		return v.Str()
	case value.Bool:
		return strconv.FormatBool(v.IsTrue())
	case value.Int:
		return strconv.FormatInt(v.Int(), 10)
	case value.Float: // JavaScript sends its numbers as floats
		return strconv.FormatFloat(v.Float(), 'f', -1, 64)
	case value.DateTime:
		return v.Instant().T.Format(time.RFC3339Nano)
	}
	return "a " + v.Kind().String() // no parameter accepts this, so its error names the type
}
