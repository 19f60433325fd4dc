package geo

import (
	"math"
	"slices"

	"github.com/golang/geo/s1"
	"github.com/golang/geo/s2"
)

// Near reports whether some point of the shape is at most the given distance from center.
func (s *Shape) Near(center *Shape, metres float64) bool {
	reach := metresToRadians(metres)
	if reach >= math.Pi {
		return true
	}
	p := center.point
	if s.IsPoint() {
		return float64(s.point.Distance(p)) <= reach
	}
	for i := range s.parts {
		if s.parts[i].near(p, reach) {
			return true
		}
	}
	return false
}

func (a *part) near(p s2.Point, reach float64) bool {
	if a.encloses(p) || ringNear(a.shell, p, reach) {
		return true
	}
	for _, h := range a.holes {
		if ringNear(h, p, reach) {
			return true
		}
	}
	return false
}

func ringNear(l *s2.Loop, p s2.Point, reach float64) bool {
	for i := range l.NumVertices() {
		if float64(s2.DistanceFromSegment(p, l.Vertex(i), l.Vertex(i+1))) <= reach {
			return true
		}
	}
	return false
}

// Within reports whether area contains the whole shape. area must not be a point. Each part of the shape must be in a single
// part of the area. This is sufficient, because the parts of a valid multipolygon share no edges.
func (s *Shape) Within(area *Shape) bool {
	if s.IsPoint() {
		return area.parts.contain(s.point)
	}
	for i := range s.parts {
		if !area.parts.cover(&s.parts[i]) {
			return false
		}
	}
	return true
}

// Contains reports whether the shape contains the whole of other. A point contains nothing.
func (s *Shape) Contains(other *Shape) bool {
	switch {
	case s.IsPoint():
		return false
	case !other.IsPoint():
		return other.Within(s)
	}
	for i := range s.parts {
		if s.parts[i].encloses(other.point) {
			return true
		}
	}
	return false
}

// Intersects reports whether the shape and area have a common point. area must not be a point. Borders belong to their polygons.
func (s *Shape) Intersects(area *Shape) bool {
	if s.IsPoint() {
		return area.parts.contain(s.point) || slices.ContainsFunc(area.parts, func(a part) bool { return a.hasOnBorder(s.point) })
	}
	for i := range s.parts {
		for j := range area.parts {
			if a, b := &s.parts[i], &area.parts[j]; a.meets(b) || a.hasCornerOf(b) || b.hasCornerOf(a) {
				return true
			}
		}
	}
	return false
}

// contain reports whether a part contains p. It creates an index of the edges, which makes further calls faster.
func (ps parts) contain(p s2.Point) bool {
	for i := range ps {
		if ps[i].bound.ContainsPoint(p) && ps[i].contains(p) {
			return true
		}
	}
	return false
}

func (a *part) contains(p s2.Point) bool {
	if !a.shell.ContainsPoint(p) {
		return false
	}
	for _, h := range a.holes {
		if h.ContainsPoint(p) {
			return false
		}
	}
	return true
}

// encloses is like parts.contain for a single polygon, but creates no index. It is faster for a single call.
func (a *part) encloses(p s2.Point) bool {
	if !encloses(a.shell, p) {
		return false
	}
	for _, h := range a.holes {
		if encloses(h, p) {
			return false
		}
	}
	return true
}

// cover reports whether one of the parts contains b.
func (ps parts) cover(b *part) bool {
	for i := range ps {
		if ps[i].covers(b) {
			return true
		}
	}
	return false
}

// covers reports whether a contains b. The shell of a must contain that of b. Each hole of a must be disjoint from the shell of
// b, or inside a hole of b. A single hole of b suffices, because the holes of a polygon share no edges.
func (a *part) covers(b *part) bool {
	if !a.shell.Contains(b.shell) {
		return false
	}
	for _, h := range a.holes {
		if h.Intersects(b.shell) && !within(h, b.holes) {
			return false
		}
	}
	return true
}

// meets reports whether a and b have a common inner point: their shells intersect, and neither is inside a hole of the other.
func (a *part) meets(b *part) bool {
	return a.bound.Intersects(b.bound) && a.shell.Intersects(b.shell) &&
		!within(b.shell, a.holes) && !within(a.shell, b.holes)
}

// borderRadians is the distance up to which a point is on a border: a few micrometres, which covers the rounding of coordinates.
const borderRadians = 1e-12

// hasOnBorder reports whether one of the points is on a ring of a.
func (a *part) hasOnBorder(points ...s2.Point) bool {
	var edges *s2.EdgeQuery
	for _, p := range points {
		if a.bound.DistanceToLatLng(s2.LatLngFromPoint(p)) > borderRadians {
			continue
		}
		if edges == nil {
			index := s2.NewShapeIndex()
			index.Add(a.shell)
			for _, h := range a.holes {
				index.Add(h)
			}
			edges = s2.NewClosestEdgeQuery(index, s2.NewClosestEdgeQueryOptions().IncludeInteriors(false).UseBruteForce(len(points) < 16))
		}
		if edges.IsDistanceLess(s2.NewMinDistanceToPointTarget(p), s1.ChordAngleFromAngle(borderRadians)) {
			return true
		}
	}
	return false
}

// hasCornerOf reports whether a corner of b is on the border of a. Polygons without a common inner point can touch only there.
func (a *part) hasCornerOf(b *part) bool {
	hasCorner := func(ring *s2.Loop) bool { return a.hasOnBorder(ring.Vertices()...) }
	return hasCorner(b.shell) || slices.ContainsFunc(b.holes, hasCorner)
}

// within reports whether one of the rings contains l.
func within(l *s2.Loop, rings []*s2.Loop) bool {
	for _, r := range rings {
		if r.Contains(l) {
			return true
		}
	}
	return false
}
