package types

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/twpayne/go-geom"

	"dragg/graph/geo"
)

// Coordinates are the content of a point. For WGS-84, X is the longitude, Y the latitude and Z the height. Z is 0 in two dimensions.
type Coordinates struct {
	SRID    int
	X, Y, Z float64
}

// The identifiers of the systems of coordinates.
const (
	wgs84       = 4326
	wgs84In3D   = 4979
	cartesian   = 7203
	cartesian3D = 9157
)

// dimensions returns the number of coordinates in a system, or 0 if it is unknown.
func dimensions(srid int) int {
	switch srid {
	case wgs84, cartesian:
		return 2
	case wgs84In3D, cartesian3D:
		return 3
	}
	return 0
}

func (c Coordinates) flat() []float64 { return []float64{c.X, c.Y, c.Z}[:dimensions(c.SRID)] }

// NewPoint returns a point. It has the type Geo if that can hold it exactly, and else the type Point.
func NewPoint(c Coordinates) (Value, error) {
	if dimensions(c.SRID) == 0 {
		return Value{}, fmt.Errorf("unknown system of coordinates %d: use 4326, 4979, 7203 or 9157", c.SRID)
	}
	if c.SRID == wgs84 || c.SRID == wgs84In3D {
		layout := geom.XY
		if c.SRID == wgs84In3D {
			layout = geom.XYZ
		}
		if g := geom.NewPointFlat(layout, c.flat()); storable(g) && geo.Check(g) == nil {
			return OfGeo(g), nil
		}
	}
	return encodePoint(c), nil
}

func encodePoint(c Coordinates) Value {
	b := binary.LittleEndian.AppendUint16(make([]byte, 0, 26), uint16(c.SRID))
	for _, f := range c.flat() {
		b = binary.LittleEndian.AppendUint64(b, math.Float64bits(f))
	}
	return ofText(Point, string(b))
}

// Coordinates returns the content of a Point, or of a Geo value that is a point. ok is false for all other values.
func (v Value) Coordinates() (c Coordinates, ok bool) {
	if v.typ == Point {
		c, err := decodePoint(v.encoded())
		return c, err == nil
	}
	p, ok := v.Geom().(*geom.Point)
	switch {
	case !ok || p.Empty():
		return c, false
	case p.Layout().ZIndex() >= 0:
		return Coordinates{wgs84In3D, p.X(), p.Y(), p.Z()}, true
	}
	return Coordinates{wgs84, p.X(), p.Y(), 0}, true
}

func decodePoint(b []byte) (Coordinates, error) {
	if len(b) < 2 {
		return Coordinates{}, errLength
	}
	srid := int(binary.LittleEndian.Uint16(b))
	if n := dimensions(srid); n == 0 || len(b) != 2+8*n {
		return Coordinates{}, errors.New("unknown system of coordinates, or wrong length")
	}
	var f [3]float64
	for i := range dimensions(srid) {
		f[i] = math.Float64frombits(binary.LittleEndian.Uint64(b[2+8*i:]))
	}
	return Coordinates{srid, f[0], f[1], f[2]}, nil
}

// appendPoint appends a point as extended well-known text, such as SRID=7203;POINT(1 2.5).
func appendPoint(dst []byte, c Coordinates) []byte {
	dst = fmt.Appendf(dst, "SRID=%d;POINT", c.SRID)
	for i, f := range c.flat() {
		dst = strconv.AppendFloat(append(dst, "(  "[i]), f, 'g', -1, 64)
	}
	return append(dst, ')')
}

func parsePoint(text string) (Value, error) {
	rest, hasSystem := strings.CutPrefix(text, "SRID=")
	system, rest, _ := strings.Cut(rest, ";POINT(")
	rest, isClosed := strings.CutSuffix(rest, ")")
	srid, err := strconv.Atoi(system)
	fields := strings.SplitN(rest, " ", 4)
	isValid := hasSystem && isClosed && err == nil && len(fields) == dimensions(srid)
	var f [3]float64
	for i := 0; isValid && i < len(fields); i++ {
		f[i], err = strconv.ParseFloat(fields[i], 64)
		isValid = err == nil
	}
	if !isValid {
		return Value{}, fmt.Errorf("%q is not a point: write it like SRID=7203;POINT(1 2.5)", clip(text))
	}
	return encodePoint(Coordinates{srid, f[0], f[1], f[2]}), nil
}
