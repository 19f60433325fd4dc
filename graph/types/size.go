package types

// HeapBytes returns the approximate number of bytes that v refers to, in addition to the Value itself.
func (v Value) HeapBytes() int {
	switch v.typ {
	case Default, String, Password, Binary:
		return int(v.num)
	case Vector:
		return 4 * int(v.num)
	case Geo:
		if g := v.Geom(); g != nil {
			return 8 * len(g.FlatCoords())
		}
	default:
	}
	return len(v.encoded())
}
