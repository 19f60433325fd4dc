package types

import "strings"

// String returns the name of the type in schema text, such as "int" or "float32vector".
func (id ID) String() string {
	switch id {
	case Default:
		return "default"
	case String:
		return "string"
	case Int:
		return "int"
	case Float:
		return "float"
	case Bool:
		return "bool"
	case DateTime:
		return "datetime"
	case Geo:
		return "geo"
	case Password:
		return "password"
	case BigFloat:
		return "bigfloat"
	case Vector:
		return "float32vector"
	case UID:
		return "uid"
	case Binary:
		return "binary"
	case Any, List, Date, LocalTime, Time, LocalDateTime, ZonedDateTime, Duration, Point:
		return [...]string{"any", "list", "date", "localtime", "time", "localdatetime", "zoneddatetime", "duration", "point"}[id-Any]
	default:
		return "invalid"
	}
}

// Valid reports whether id is a known type. Decoded IDs may be invalid.
func (id ID) Valid() bool { return id <= Point }

// ParseID returns the type with the given name in schema text, regardless of its letter case.
func ParseID(name string) (ID, bool) {
	for id := Default; id <= Any; id++ {
		if strings.EqualFold(id.String(), name) {
			return id, true
		}
	}
	return 0, false
}

// IsString reports whether id is String or Default, which have the same values.
func (id ID) IsString() bool { return id == String || id == Default }

// Textual reports whether values of this type are stored as text: default, string, password and binary.
func (id ID) Textual() bool {
	switch id {
	case Default, String, Password, Binary:
		return true
	default:
		return false
	}
}
