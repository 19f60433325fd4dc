package function

import (
	"errors"
	"strings"
	"time"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph/temporal"
)

func temporalFunctions() []*Function {
	datetimes := value.DateTime.Set()
	all := append(durationFunctions(),
		define("timestamp", value.Ints, "Returns the start of the statement in milliseconds since 1970.",
			func(c *Context, _ []value.Value) (value.Value, error) {
				return value.OfInt(c.StatementTime.UnixMilli()), nil
			}),
		define("datetime.fromepoch", datetimes, "Returns the datetime that is so many seconds and nanoseconds after 1970.",
			func(_ *Context, args []value.Value) (value.Value, error) {
				return instantResult(temporal.FromEpoch(args[0].Int(), args[1].Int()))
			}, value.Ints, value.Ints),
		define("datetime.fromepochmillis", datetimes, "Returns the datetime that is so many milliseconds after 1970.",
			unary(func(v value.Value) value.Value {
				return value.OfInstant(temporal.At(temporal.DateTime, time.UnixMilli(v.Int()).UTC()))
			}), value.Ints),
	)
	for kind := temporal.Date; kind <= temporal.DateTime; kind++ {
		name, result := kind.String(), (value.Date + value.Kind(kind)).Set()
		clock := func(suffix, moment string, read func(*Context) time.Time) *Function {
			return define(name+suffix, result, "Returns the "+name+" "+moment+", in UTC or in a given time zone.", readClock(kind, read),
				value.Strings).optional(1)
		}
		all = append(all,
			define(name, result, "Returns the current "+name+", or creates one from a text, a map of fields or another instant.",
				createInstant(kind), value.Strings|value.Maps|value.Instants).optional(1),
			define(name+".truncate", result, "Returns the beginning of a unit such as 'day' as a "+name+", and sets the fields of a map.",
				truncateInstant(kind), value.Strings, value.Instants, value.Maps).optional(2).takingNull(),
			clock(".transaction", "at the start of the transaction", func(c *Context) time.Time { return c.TransactionTime }),
			clock(".statement", "at the start of the statement", func(c *Context) time.Time { return c.StatementTime }),
			clock(".realtime", "at this moment", func(*Context) time.Time { return time.Now() }).volatile(),
		)
	}
	return all
}

// temporalError gives an error of package temporal its code. It returns nil for nil.
func temporalError(err error) error {
	e, ok := errors.AsType[*temporal.Error](err)
	if !ok {
		return err
	}
	codes := [...]status.Code{
		temporal.BadText: status.Syntax, temporal.BadArgument: status.Argument,
		temporal.WrongKind: status.Type, temporal.Overflow: status.Arithmetic,
	}
	return status.New(codes[e.Reason], "%s", e.Message)
}

func instantResult(a temporal.Instant, err error) (value.Value, error) {
	if err != nil {
		return value.Value{}, temporalError(err)
	}
	return value.OfInstant(a), nil
}

func readClock(kind temporal.Kind, read func(*Context) time.Time) Body {
	return func(c *Context, args []value.Value) (_ value.Value, err error) {
		zone := time.UTC
		if len(args) > 0 {
			if zone, err = temporal.LoadZone(args[0].Str()); err != nil {
				return value.Value{}, temporalError(err)
			}
		}
		return value.OfInstant(temporal.At(kind, read(c).In(zone))), nil
	}
}

func createInstant(kind temporal.Kind) Body {
	return func(c *Context, args []value.Value) (value.Value, error) {
		switch {
		case len(args) == 0:
			return value.OfInstant(temporal.At(kind, c.StatementTime.UTC())), nil
		case args[0].Kind() == value.String:
			return instantResult(temporal.Parse(kind, args[0].Str()))
		case args[0].Kind() != value.Map:
			return instantResult(args[0].Instant().As(kind))
		}
		parts, err := partsOf(args[0])
		if err != nil {
			return value.Value{}, err
		}
		return instantResult(parts.Build(kind, c.StatementTime))
	}
}

func truncateInstant(kind temporal.Kind) Body {
	return func(c *Context, args []value.Value) (value.Value, error) {
		all := [3]value.Value{1: value.OfInstant(temporal.At(temporal.DateTime, c.StatementTime.UTC()))}
		copy(all[:], args)
		parts, err := partsOf(all[2])
		if err != nil || all[0].IsNull() || all[1].IsNull() {
			return value.Value{}, err
		}
		return instantResult(all[1].Instant().Truncate(kind, all[0].Str(), parts, c.StatementTime))
	}
}

// partsOf returns the components of an instant in a map, which may be null. A number that is null counts as missing.
func partsOf(fields value.Value) (p temporal.Parts, err error) {
	keys, values := fields.Entries()
	for i, key := range keys {
		v := values[i]
		field, isNumber := temporal.LookupField(key)
		switch name := strings.ToLower(key); {
		case isNumber && v.Kind() == value.Int:
			p.Set(field, v.Int())
		case isNumber && v.IsNull():
		case isNumber:
			return p, Mismatch("the field "+key, value.Ints, v)
		case name == "timezone" && v.Kind() == value.String:
			if p.Zone, err = temporal.LoadZone(v.Str()); err != nil {
				return p, temporalError(err)
			}
		case name == "timezone":
			return p, Mismatch("the field "+key, value.Strings, v)
		case name != "date" && name != "time" && name != "datetime":
			return p, status.New(status.Argument, "an instant has no field %.40s: its fields are in the singular, such as day", key)
		case !value.Instants.Has(v.Kind()):
			return p, Mismatch("the field "+key, value.Instants, v)
		case name != "time" && p.Date != nil, name != "date" && p.Time != nil:
			return p, status.New(status.Argument, "the field datetime cannot be combined with date or time")
		case name == "date":
			p.Date = new(v.Instant())
		case name == "time":
			p.Time = new(v.Instant())
		default:
			p.Date, p.Time = new(v.Instant()), new(v.Instant())
		}
	}
	return p, nil
}

// temporalField returns a component of an instant or duration, such as year.
func temporalField(v value.Value, key string) (_ value.Value, err error) {
	var n int64
	if v.Kind() == value.Duration {
		n, err = v.Duration().Number(key)
	} else if text, ok := v.Instant().Text(key); ok {
		return value.OfString(text), nil
	} else {
		n, err = v.Instant().Number(key)
	}
	return value.OfInt(n), temporalError(err)
}
