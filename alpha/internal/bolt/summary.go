package bolt

import (
	"slices"
	"strings"
	"time"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// summarize sets the response that follows the last record of a statement that has succeeded.
func (r *result) summarize(m *metadata, endsTransaction bool) {
	switch {
	case r.summary.ChangesSchema:
		m.setString("type", "s")
	case !r.summary.Writes:
		m.setString("type", "r")
	case len(r.columns) == 0:
		m.setString("type", "w")
	default:
		m.setString("type", "rw")
	}
	var stats metadata
	for name, n := range r.summary.Counters.All() {
		stats.setInt(name, n)
	}
	if stats.entries > 0 {
		stats.setTrue("contains-updates")
		m.setMap("stats", stats)
	}
	m.setString("db", r.database)
	m.setInt("t_last", time.Since(r.began).Milliseconds())
	if endsTransaction {
		m.setString("bookmark", bookmark(max(r.summary.StartTs, r.summary.CommitTs)))
	}
	var notifications []metadata
	for _, n := range r.summary.Notifications {
		if kind := kindOf(n.Code); r.notifications.admits(kind) {
			notifications = append(notifications, describeNotification(n, kind, r.request.Text))
		}
	}
	if notifications != nil {
		m.setMaps("notifications", notifications)
	}
	switch plan := r.summary.Plan; {
	case plan == nil:
	case r.summary.IsProfile:
		m.setMap("profile", describeStep(plan, true))
	default:
		m.setMap("plan", describeStep(plan, false))
	}
}

// describeStep returns a step with its inputs. A hit of the database is a posting list that was read.
func describeStep(step *cypher.Step, hasCosts bool) (m metadata) {
	var args metadata
	args.setString("Details", step.Details)
	if step.EstimatedRows >= 0 {
		args.setFloat("EstimatedRows", step.EstimatedRows)
	}
	if hasCosts {
		m.setInt("rows", step.Rows)
		m.setInt("dbHits", step.Lists)
		m.setInt("time", step.Time.Nanoseconds())
		args.setInt("Rows", step.Rows)
		args.setInt("DbHits", step.Lists)
		args.setInt("Time", step.Time.Nanoseconds())
		args.setInt("Rounds", step.Rounds)
	}
	m.setString("operatorType", step.Operator)
	m.setMap("args", args)
	m.setStrings("identifiers", nil)
	children := make([]metadata, len(step.Inputs))
	for i, input := range step.Inputs {
		children[i] = describeStep(input, hasCosts)
	}
	m.setMaps("children", children)
	return m
}

// notificationKind describes the notifications with one code.
type notificationKind struct {
	title, severity string
	category        category
}

type category int

const (
	generic category = iota
	deprecation
	unrecognized
	performance
	ofSchema
)

var categories = [...]string{"GENERIC", "DEPRECATION", "UNRECOGNIZED", "PERFORMANCE", "SCHEMA"}

// The severities of notifications.
const (
	warning     = "WARNING"
	information = "INFORMATION"
)

func kindOf(code status.Code) notificationKind {
	switch code {
	case status.Deprecated:
		return notificationKind{"This form is deprecated.", warning, deprecation}
	case status.UnknownProperty:
		return notificationKind{"The property is not in the database.", warning, unrecognized}
	case status.UnknownType:
		return notificationKind{"The relationship type is not in the database.", warning, unrecognized}
	case status.AlreadyExists, status.DoesNotExist:
		return notificationKind{"The command has no effect.", information, ofSchema}
	case status.NoIndex:
		return notificationKind{"An index would make the statement faster.", information, performance}
	}
	return notificationKind{string(code[strings.LastIndexByte(string(code), '.')+1:]), warning, generic}
}

func describeNotification(n status.Notification, kind notificationKind, text string) (m metadata) {
	m.setString("code", string(n.Code))
	m.setString("title", kind.title)
	m.setString("description", n.Message)
	m.setString("severity", kind.severity)
	m.setString("category", categories[kind.category])
	if n.Offset >= 0 && n.Offset <= len(text) {
		var position metadata
		line, column, characters := status.Position(text, n.Offset)
		position.setInt("offset", int64(characters))
		position.setInt("line", int64(line))
		position.setInt("column", int64(column))
		m.setMap("position", position)
	}
	return m
}

// notificationFilter selects the notifications that a client wants. The zero value selects all. It contains no strings, which would keep
// their message in memory.
type notificationFilter struct {
	isOff, hidesInformation bool
	isDisabled              [len(categories)]bool
}

// with returns the filter with the wishes in the map of HELLO, BEGIN or RUN.
func (f notificationFilter) with(extra value.Value) notificationFilter {
	if v := entry(extra, "notifications_minimum_severity"); !v.IsNull() {
		f.isOff, f.hidesInformation = v.Str() == "OFF", v.Str() == warning
	}
	if v := entry(extra, "notifications_disabled_categories"); !v.IsNull() {
		for c, name := range categories {
			f.isDisabled[c] = slices.ContainsFunc(v.List(), func(v value.Value) bool { return v.Str() == name })
		}
	}
	return f
}

func (f notificationFilter) admits(kind notificationKind) bool {
	return !f.isOff && !f.isDisabled[kind.category] && (!f.hidesInformation || kind.severity != information)
}
