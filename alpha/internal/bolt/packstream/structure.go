package packstream

import (
	"errors"
	"fmt"
	"math"
	"time"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph/temporal"
)

// fieldKinds has the kinds of the fields of each structure that a client may send.
var fieldKinds = map[byte][]value.Kind{
	tagDate:          {value.Int},
	tagTime:          {value.Int, value.Int},
	tagLocalTime:     {value.Int},
	tagDateTime:      {value.Int, value.Int, value.Int},
	tagZonedDateTime: {value.Int, value.Int, value.String},
	tagLocalDateTime: {value.Int, value.Int},
	tagDuration:      {value.Int, value.Int, value.Int, value.Int},
	tagPoint2D:       {value.Int, value.Float, value.Float},
	tagPoint3D:       {value.Int, value.Float, value.Float, value.Float},
}

// Limits of temporal values. The years are from -999,999,999 to 999,999,999.
const (
	minDay    = -365_243_219_162
	maxDay    = 365_241_780_471
	maxOffset = 18 * 60 * 60 // seconds
)

// fields reads the fields of the structure that begins with head, and checks their kinds.
func (d *decoder) fields(head token) (fields [4]token) {
	kinds, ok := fieldKinds[head.tag]
	switch {
	case head.tag == tagNode || head.tag == tagRelationship || head.tag == tagUnbound || head.tag == tagPath:
		d.fail(errors.New("a parameter cannot be a node, relationship or path; pass its element id"))
	case !ok || int64(len(kinds)) != head.number:
		d.fail(fmt.Errorf("there is no structure %q with %d fields in Bolt 5", head.tag, head.number))
	}
	for i, kind := range kinds {
		if fields[i] = d.next(); fields[i].kind != kind {
			d.fail(fmt.Errorf("field %d of the structure %q must have the type %s", i+1, head.tag, kind))
		}
	}
	return fields
}

// structure decodes the structure that begins with head.
func (d *decoder) structure(head token) value.Value {
	f := d.fields(head)
	var a temporal.Instant
	switch head.tag {
	case tagPoint2D, tagPoint3D:
		return d.point(value.Coordinates{SRID: int(f[0].number), X: f[1].float(), Y: f[2].float(), Z: f[3].float()}, head.tag == tagPoint3D)
	case tagDuration:
		return d.duration(f[0].number, f[1].number, f[2].number, f[3].number)
	case tagDate:
		a = temporal.Instant{Kind: temporal.Date, T: time.Unix(d.within("day", f[0].number, minDay, maxDay)*secondsPerDay, 0).UTC()}
	case tagLocalTime:
		a = temporal.Instant{Kind: temporal.LocalTime, T: d.timeOfDay(f[0].number, time.UTC)}
	case tagTime:
		a = temporal.Instant{Kind: temporal.Time, T: d.timeOfDay(f[0].number, d.offset(f[1].number))}
	case tagLocalDateTime:
		a = temporal.Instant{Kind: temporal.LocalDateTime, T: d.moment(f[0].number, f[1].number, time.UTC)}
	case tagDateTime:
		a = temporal.Instant{Kind: temporal.DateTime, T: d.moment(f[0].number, f[1].number, d.offset(f[2].number))}
	case tagZonedDateTime:
		a = temporal.Instant{Kind: temporal.DateTime, T: d.moment(f[0].number, f[1].number, d.zone(f[2].text))}
	}
	return value.OfInstant(a)
}

// within returns n if it is from low to high. Otherwise, it fails and returns 0.
func (d *decoder) within(name string, n, low, high int64) int64 {
	if n < low || n > high {
		d.fail(fmt.Errorf("the %s of a temporal value is %d, but must be from %d to %d", name, n, low, high))
		return 0
	}
	return n
}

func (d *decoder) timeOfDay(nanos int64, zone *time.Location) time.Time {
	nanos = d.within("nanosecond of the day", nanos, 0, int64(24*time.Hour)-1)
	return time.Date(1970, time.January, 1, 0, 0, 0, 0, zone).Add(time.Duration(nanos))
}

// moment returns a time whose date in its zone is within the limits.
func (d *decoder) moment(seconds, nanos int64, zone *time.Location) time.Time {
	const first, last = minDay * secondsPerDay, (maxDay+1)*secondsPerDay - 1
	t := time.Unix(d.within("second", seconds, first-maxOffset, last+maxOffset), d.within("nanosecond", nanos, 0, 1e9-1)).In(zone)
	_, offset := t.Zone()
	d.within("local second", t.Unix()+int64(offset), first, last)
	return t
}

func (d *decoder) offset(seconds int64) *time.Location {
	return temporal.OffsetZone(int(d.within("offset in seconds", seconds, -maxOffset, maxOffset)))
}

func (d *decoder) zone(name string) *time.Location {
	zone, err := temporal.LoadZone(name)
	if err != nil {
		d.fail(err)
		return time.UTC
	}
	return zone
}

// duration returns a duration whose nanoseconds are less than a second and not negative. Drivers also send other numbers.
func (d *decoder) duration(months, days, seconds, nanos int64) value.Value {
	carry, nanos := nanos/1e9, nanos%1e9
	if nanos < 0 {
		carry, nanos = carry-1, nanos+1e9
	}
	seconds = d.within("number of seconds", seconds, math.MinInt64-min(carry, 0), math.MaxInt64-max(carry, 0))
	return value.OfDuration(temporal.Duration{Months: months, Days: days, Seconds: seconds + carry, Nanos: int32(nanos)})
}

func (d *decoder) point(c value.Coordinates, is3D bool) value.Value {
	isGeographic := c.SRID == value.WGS84 || c.SRID == value.WGS84In3D
	switch {
	case !isGeographic && c.SRID != value.Cartesian && c.SRID != value.Cartesian3D || c.Is3D() != is3D:
		d.fail(fmt.Errorf("a point has the SRID %d; use %d or %d in two dimensions, and %d or %d in three",
			c.SRID, value.WGS84, value.Cartesian, value.WGS84In3D, value.Cartesian3D))
	case !isFinite(c.X) || !isFinite(c.Y) || !isFinite(c.Z):
		d.fail(errors.New("the coordinates of a point must be finite"))
	case isGeographic && math.Abs(c.Y) > 90:
		d.fail(fmt.Errorf("the latitude of a point is %v, but must be from -90 to 90", c.Y))
	}
	return value.OfPoint(c)
}

func isFinite(f float64) bool { return math.Abs(f) <= math.MaxFloat64 }
