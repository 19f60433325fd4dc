package expiry

import "time"

// Schedule contains items by the second in which they are due. The zero value is empty.
type Schedule[T comparable] struct {
	bySecond map[int64]map[T]bool
	first    int64 // no item is due before this second
}

// Add adds an item.
func (s *Schedule[T]) Add(item T, due time.Time) {
	second := due.Unix() + 1
	if len(s.bySecond) == 0 {
		s.bySecond, s.first = map[int64]map[T]bool{}, second
	}
	if s.bySecond[second] == nil {
		s.bySecond[second] = map[T]bool{}
	}
	s.bySecond[second][item], s.first = true, min(s.first, second)
}

// Take removes the items that are due, and returns them.
func (s *Schedule[T]) Take(now time.Time) (items []T) {
	for ; s.first <= now.Unix() && len(s.bySecond) > 0; s.first++ {
		for item := range s.bySecond[s.first] {
			items = append(items, item)
		}
		delete(s.bySecond, s.first)
	}
	return items
}
