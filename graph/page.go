package graph

// Page selects a part of a list: it applies After, then Offset, then First. The zero Page selects the whole list.
type Page struct {
	// First is the maximum number of elements. A negative value selects the last -First elements, and 0 all.
	First int
	// Offset is the number of elements to skip. It is ignored if First is negative.
	Offset int
	// After selects only graph nodes with a greater uid.
	After UID
}
