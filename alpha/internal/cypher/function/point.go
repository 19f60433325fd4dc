package function

import (
	"math"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

func pointFunctions() []*Function {
	return []*Function{
		define("point", value.Points, "Creates a point from x, y and z, or from longitude, latitude and height.", createPoint,
			value.Maps|value.Entities).needing(Properties),
		define("point.distance", value.Floats, "Returns the distance between two points, in meters for geographic ones.", distance,
			value.Any, value.Any),
		define("point.withinBBox", value.Bools, "Reports whether a point is in the box with a lower left and an upper right corner.",
			isWithinBox, value.Any, value.Any, value.Any),
	}
}

func isGeographic(p value.Coordinates) bool {
	return p.SRID == value.WGS84 || p.SRID == value.WGS84In3D
}

func createPoint(_ *Context, args []value.Value) (value.Value, error) {
	fields := PropertiesOf(args[0])
	if _, values := fields.Entries(); slices.ContainsFunc(values, value.Value.IsNull) {
		return value.Value{}, nil
	}
	has := func(key string) bool {
		_, ok := fields.Get(key)
		return ok
	}
	names, hasLatitude := []string{"x", "y"}, !has("x") || !has("y")
	if hasLatitude {
		names = []string{"longitude", "latitude"}
	}
	if has("z") {
		names = append(names, "z")
	} else if hasLatitude && has("height") {
		names = append(names, "height")
	}
	var numbers [3]float64
	for i, name := range names {
		v, ok := fields.Get(name)
		if !ok {
			return value.Value{}, status.New(status.Argument, "a point needs the fields x and y, or longitude and latitude")
		}
		if !v.IsNumber() || math.IsNaN(v.Float()) || math.IsInf(v.Float(), 0) {
			return value.Value{}, status.New(status.Argument, "the field %s of a point must be a finite number, but is %s", name, describe(v))
		}
		numbers[i] = v.Float()
	}
	srid, err := systemOf(fields, len(names) == 3, hasLatitude)
	if err != nil {
		return value.Value{}, err
	}
	p := value.Coordinates{SRID: srid, X: numbers[0], Y: numbers[1], Z: numbers[2]}
	if isGeographic(p) && math.Abs(p.Y) > 90 {
		return value.Value{}, status.New(status.Argument, "a latitude must be from -90 to 90, but is %v", p.Y)
	}
	if isGeographic(p) && math.Abs(p.X) > 180 {
		if p.X = math.Mod(p.X, 360); math.Abs(p.X) > 180 {
			p.X -= math.Copysign(360, p.X)
		}
	}
	return value.OfPoint(p), nil
}

// systemOf returns the system of coordinates that the field crs or srid names, or else the one that fits the coordinates.
func systemOf(fields value.Value, is3D, hasLatitude bool) (srid int, err error) {
	name, hasName := fields.Get("crs")
	number, hasNumber := fields.Get("srid")
	if hasName && hasNumber {
		return 0, status.New(status.Argument, "a point cannot have both crs and srid: remove one of them")
	}
	var fitting []string
	for _, srid := range []int{value.Cartesian, value.Cartesian3D, value.WGS84, value.WGS84In3D} {
		p := value.Coordinates{SRID: srid}
		if p.Is3D() != is3D || hasLatitude && !isGeographic(p) {
			continue
		}
		if !hasName && !hasNumber || strings.EqualFold(name.Str(), p.System()) || value.Equivalent(number, value.OfInt(int64(srid))) {
			return srid, nil
		}
		fitting = append(fitting, p.System()+" (srid "+value.OfInt(int64(srid)).String()+")")
	}
	return 0, status.New(status.Argument, "the crs of a point with these coordinates must be %s", strings.Join(fitting, " or "))
}

// areComparablePoints reports whether all values are points of the same system.
func areComparablePoints(values []value.Value) bool {
	return !slices.ContainsFunc(values, func(v value.Value) bool {
		return v.Kind() != value.Point || v.Coordinates().SRID != values[0].Coordinates().SRID
	})
}

// earthRadiusMeters is the radius of the sphere on which Neo4j measures.
const earthRadiusMeters = 6_378_140

func distance(_ *Context, args []value.Value) (value.Value, error) {
	if !areComparablePoints(args) {
		return value.Value{}, nil
	}
	p, q := args[0].Coordinates(), args[1].Coordinates()
	flat := math.Hypot(p.X-q.X, p.Y-q.Y)
	if isGeographic(p) {
		const radians = math.Pi / 180
		sinY, sinX := math.Sin((q.Y*radians-p.Y*radians)/2), math.Sin((q.X*radians-p.X*radians)/2)
		haversine := min(1, sinY*sinY+math.Cos(p.Y*radians)*math.Cos(q.Y*radians)*sinX*sinX)
		flat = (earthRadiusMeters + (p.Z+q.Z)/2) * 2 * math.Atan2(math.Sqrt(haversine), math.Sqrt(1-haversine))
	}
	return value.OfFloat(math.Hypot(flat, p.Z-q.Z)), nil
}

func isWithinBox(_ *Context, args []value.Value) (value.Value, error) {
	if !areComparablePoints(args) {
		return value.Value{}, nil
	}
	p, low, high := args[0].Coordinates(), args[1].Coordinates(), args[2].Coordinates()
	hasX := p.X >= low.X && p.X <= high.X
	if isGeographic(p) && low.X > high.X { // the box crosses the 180th meridian
		hasX = p.X >= low.X || p.X <= high.X
	}
	return value.OfBool(hasX && p.Y >= low.Y && p.Y <= high.Y && p.Z >= low.Z && p.Z <= high.Z), nil
}

// pointField returns a component of a point, such as latitude.
func pointField(p value.Coordinates, key string) (value.Value, error) {
	switch name := strings.ToLower(key); {
	case name == "x", name == "longitude" && isGeographic(p):
		return value.OfFloat(p.X), nil
	case name == "y", name == "latitude" && isGeographic(p):
		return value.OfFloat(p.Y), nil
	case p.Is3D() && (name == "z" || name == "height" && isGeographic(p)):
		return value.OfFloat(p.Z), nil
	case name == "crs":
		return value.OfString(p.System()), nil
	case name == "srid":
		return value.OfInt(int64(p.SRID)), nil
	}
	return value.Value{}, status.New(status.Argument, "a point in the system %s has no field %.40s", p.System(), key)
}
