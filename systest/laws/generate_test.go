package laws

import (
	"fmt"
	"slices"
)

// comparison returns a function on a column, with %s in the place of the suffix of a twin. It needs no index in a filter.
func (w *world) comparison(c column) string {
	value := func() string {
		if c.name == "n" && w.IntN(3) == 0 {
			return pick(w, c.values...) + ".75"
		}
		return fmt.Sprintf("%q", pick(w, c.values...))
	}
	name := c.name + "%s" + c.lang
	switch choice := w.IntN(6); {
	case choice == 0:
		return "has(" + name + ")"
	case choice == 1:
		return fmt.Sprintf("eq(%s, [%s, %s])", name, value(), value())
	case choice == 2 || !c.isOrdered():
		return fmt.Sprintf("eq(%s, %s)", name, value())
	case choice == 3:
		return fmt.Sprintf("between(%s, %s, %s)", name, value(), value())
	}
	return fmt.Sprintf("%s(%s, %s)", pick(w, "lt", "le", "gt", "ge"), name, value())
}

// search returns a function that needs an index, with %s in the place of the suffix of a twin.
func (w *world) search() string {
	return pick(w, `match(name%s, "Johnny", 3)`, `regexp(name%s, /^Joh?nn/)`, `anyofterms(text%s, "fox dog")`, `allofterms(text%s, "red the")`,
		`anyoftext(text%s, "dogs")`, `alloftext(title%s@de, "Haus")`)
}

// function returns a function for a root or a filter.
func (w *world) function() string {
	switch w.IntN(6) {
	case 0:
		return pick(w, "type(Thing)", "has(link)", "has(~link)", "ge(count(link), 2)", "eq(rare, true)",
			`has(place)`, "uid(1, 2, 3, 700, 1300)")
	case 1:
		return fmt.Sprintf(w.search(), pick(w, "", ".split"))
	}
	return fmt.Sprintf(w.comparison(pick(w, columns()...)), pick(w, "", ".split"))
}

func (w *world) condition(depth int) string {
	switch w.IntN(3 + 3*min(depth, 1)) {
	case 0:
		return pick(w, "eq(rare, true)", "uid_in(link, 5)", fmt.Sprintf(w.comparison(pick(w, columns()...)), ".plain"))
	case 1, 2:
		return w.function()
	case 3:
		return "not (" + w.condition(depth-1) + ")"
	}
	return "(" + w.condition(depth-1) + pick(w, " and ", " or ") + w.condition(depth-1) + ")"
}

// filter returns a directive @filter, or nothing.
func (w *world) filter() string { return pick(w, "", "@filter("+w.condition(2)+")") }

// order returns the arguments of an order with a comma at their end, or nothing.
func (w *world) order() (text string) {
	keys := slices.DeleteFunc(columns(), func(c column) bool { return !c.isOrdered() })
	w.Shuffle(len(keys), func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	for _, c := range keys[:w.IntN(3)] {
		text += fmt.Sprintf("%s: %s%s, ", pick(w, "orderasc", "orderdesc"), c.name, pick(w, "", ".plain", ".split"))
	}
	return text
}

// page is the arguments first and offset.
type page struct{ first, offset int }

// whole is a page that has all nodes.
const whole = "first: 1000000"

func (w *world) page() page { return page{pick(w, 1, 2, 10, 200), pick(w, 0, 0, 1, 30)} }

func (p page) String() string { return fmt.Sprintf("first: %d, offset: %d", p.first, p.offset) }

func (p page) of(all []string) []string {
	all = all[min(p.offset, len(all)):]
	return all[:min(p.first, len(all))]
}
