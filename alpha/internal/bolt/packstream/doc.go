// Package packstream converts the values of Cypher to and from PackStream version 1, with the structures of Bolt 5.
//
// The source is the specification at https://neo4j.com/docs/bolt/current/packstream/.
package packstream

// Markers. The three markers for a size of 1, 2 and 4 bytes are consecutive, and so are the four for integers.
const (
	tinyString = 0x80
	tinyList   = 0x90
	tinyMap    = 0xA0
	tinyStruct = 0xB0
	markNull   = 0xC0
	markFloat  = 0xC1
	markFalse  = 0xC2
	markTrue   = 0xC3
	markInt    = 0xC8
	markBytes  = 0xCC
	markString = 0xD0
	markList   = 0xD4
	markMap    = 0xD8
)

// Tags of structures.
const (
	tagNode          = 'N'
	tagRelationship  = 'R'
	tagUnbound       = 'r' // a relationship in a path
	tagPath          = 'P'
	tagDate          = 'D'
	tagTime          = 'T'
	tagLocalTime     = 't'
	tagDateTime      = 'I'
	tagZonedDateTime = 'i'
	tagLocalDateTime = 'd'
	tagDuration      = 'E'
	tagPoint2D       = 'X'
	tagPoint3D       = 'Y'
)

const secondsPerDay = 24 * 60 * 60
