package bench

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"
)

// Shape is one kind of query.
type Shape struct {
	Name string
	// Text returns the i-th query of this kind.
	Text func(w World, i int) string
}

// World contains the data that queries refer to.
type World struct {
	People []string    // uids of a sample of people
	Paths  [][2]string // pairs of people at most three hops apart
	Hub    string      // uid of the person with the most incoming knows edges
}

// Person returns the i-th person from which queries start.
func (w World) Person(i int) string { return w.People[i*7919%len(w.People)] }

// Survey queries the data that World contains. query must return the uids in block q of a query.
func Survey(people int, query func(text string) []string, rnd *rand.Rand) (w World) {
	const sample, step = 5000, 1000
	for from := 0; from < min(people, sample); from += step {
		var handles []string
		for i := from; i < from+step; i++ {
			handles = append(handles, strconv.Quote("user"+strconv.Itoa(i)))
		}
		w.People = append(w.People, query(`{ q(func: eq(handle, [`+strings.Join(handles, ",")+`])) { uid } }`)...)
	}
	for range 200 {
		from := w.Person(rnd.IntN(1 << 20))
		end := from
		for range 3 {
			if next := query(`{ p(func: uid(` + end + `)) { x as knows } q(func: uid(x)) { uid } }`); len(next) > 0 {
				end = next[rnd.IntN(len(next))]
			}
		}
		w.Paths = append(w.Paths, [2]string{from, end})
	}
	w.Hub = query(`{ var(func: ge(count(~knows), 20)) { n as count(~knows) } q(func: uid(n), orderdesc: val(n), first: 1) { uid } }`)[0]
	return w
}

// Shapes returns all query shapes.
func Shapes() []Shape {
	return append(append(points(), sets()...), analytics()...)
}

// points returns the shapes that start at a single graph node.
func points() []Shape {
	return []Shape{
		{"one node by uid, three values", func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) { handle name age } }`, w.Person(i))
		}},
		{"eq on exact index, four values", func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: eq(handle, "user%d")) { handle name age born } }`, i*7919%len(w.People))
		}},
		{"1 hop (8 edges), two values each", func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) { knows { name age } } }`, w.Person(i))
		}},
		{"2 hops (70 nodes), two values each", func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) { knows { name age knows { name age } } } }`, w.Person(i))
		}},
		{"3 hops, count of distinct nodes", func(w World, i int) string {
			return fmt.Sprintf(`{ var(func: uid(%s)) { knows { knows { x as knows } } } q(func: uid(x)) { count(uid) } }`, w.Person(i))
		}},
		{"recurse depth 3", func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) @recurse(depth: 3) { name knows } }`, w.Person(i))
		}},
		{"shortest path between two people", func(w World, i int) string {
			p := w.Paths[i%len(w.Paths)]
			return fmt.Sprintf(`{ p as shortest(from: %s, to: %s) { knows } q(func: uid(p)) { name } }`, p[0], p[1])
		}},
		{"edges filtered by facet", func(w World, i int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) { knows @facets(ge(weight, 0.5)) { name } } }`, w.Person(i))
		}},
	}
}

// sets returns the shapes that start with an index lookup.
func sets() []Shape {
	return []Shape{
		{"eq on a 2,000-node name, filter by eq and ge(count)", func(_ World, i int) string {
			return fmt.Sprintf(`{ q(func: eq(first, %q)) @filter(eq(age, %d) and ge(count(knows), 8)) { name } }`, FirstName(i), i%100)
		}},
		{"a hub's reverse edges ordered by an int, first 5", func(w World, _ int) string {
			return fmt.Sprintf(`{ q(func: uid(%s)) { ~knows (orderdesc: karma, first: 5) { name karma } } }`, w.Hub)
		}},
		{"ge on an indexed int, ordered desc, first 20, one hop", func(_ World, i int) string {
			return fmt.Sprintf(`{ q(func: ge(age, %d), orderdesc: age, first: 20) { name age knows { name } } }`, 60+i%20)
		}},
		{"alloftext of two words, first 10", func(_ World, i int) string {
			return fmt.Sprintf(`{ q(func: alloftext(text, "%s %s"), first: 10) { text } }`, Word(i%10), Word(10+i%40))
		}},
		{"anyofterms of two words with ge filter, first 20", func(_ World, i int) string {
			return fmt.Sprintf(`{ q(func: anyofterms(name, "%s %s"), first: 20) @filter(ge(age, 50)) { name age } }`, FirstName(i), LastName(i))
		}},
		{"a date range of 80 nodes by year index, one hop", func(_ World, i int) string {
			from := time.Date(1930+i%60, 3, 1, 0, 0, 0, 0, time.UTC)
			return fmt.Sprintf(`{ q(func: between(born, %q, %q)) { name knows { name } } }`,
				from.Format(time.DateOnly), from.AddDate(0, 0, 47).Format(time.DateOnly))
		}},
	}
}

// analytics returns the shapes that aggregate data.
func analytics() []Shape {
	return []Shape{
		{"groupby over 2,000 nodes", func(_ World, i int) string {
			return fmt.Sprintf(`{ q(func: eq(first, %q)) @groupby(city) { count(uid) avg(age) } }`, FirstName(i))
		}},
		{"200 nodes: two counts, math, order by val, avg and max", func(_ World, i int) string {
			return fmt.Sprintf(`{
				var(func: eq(last, %q)) { a as count(knows) b as count(~knows) m as math(a + b * 2) }
				q(func: uid(m), orderdesc: val(m), first: 10) { name val(a) val(m) }
				s() { avg(val(m)) max(val(m)) }
			}`, LastName(i))
		}},
	}
}
