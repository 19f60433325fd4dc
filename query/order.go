package query

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/arith"
	"dragg/query/plan"
	"dragg/query/task"
)

// order removes the graph nodes up to the cursor from each row of a level, and sorts the others.
func (l *level) order(r *execution, continuation func() error) error {
	if l.Cursor() == nil {
		return l.sort(r, continuation)
	}
	return l.keepAfterCursor(r, l.rows.uids, func(passed []graph.UID) error {
		l.rows.keepUIDs(passed)
		return l.sort(r, continuation)
	})
}

// sort sorts the graph nodes in each row of a level, by the sort keys of the query or by facets.
func (l *level) sort(r *execution, continuation func() error) error {
	switch {
	case len(l.Order) == 0:
		if len(l.FacetOrder) > 0 {
			l.orderByFacets(&r.limiter)
		}
		return finishOrder(&r.limiter, continuation)
	case l.Order[0].VarName != "":
		l.orderByVariable(r)
		return finishOrder(&r.limiter, continuation)
	}
	tasks := make([]task.Task, len(l.Order))
	for i, k := range l.Order {
		tasks[i] = task.Task{Kind: task.Values, Predicate: k.Pred, Langs: k.Langs, Frontier: l.rows.uids}
	}
	n := l.rowsNeeded(&r.limiter)
	if n > 0 {
		tasks[0].TopN = task.TopN{N: n, Desc: l.Order[0].Desc, ByUID: len(tasks) == 1}
	}
	if n == 0 || len(l.rows.uids) < max(stageCandidates, 2*n) {
		return r.rounds.enqueue(l, tasks, func(l *level, res []task.Result) error { return l.orderByKeys(&r.limiter, res, continuation) })
	}
	// Request only the first key, because it may exclude most graph nodes from the page.
	return r.rounds.enqueue(l, tasks[:1], func(l *level, res []task.Result) error {
		first, others := l.dropMissing(n, res[0]), tasks[1:]
		for i := range others {
			others[i].Frontier = l.rows.uids
		}
		return r.rounds.enqueue(l, others, func(l *level, res []task.Result) error {
			return l.orderByKeys(&r.limiter, append([]task.Result{first}, res...), continuation)
		})
	})
}

// orderByKeys sorts the graph nodes in each row by the values of the sort keys.
func (l *level) orderByKeys(lim *limiter, values []task.Result, continuation func() error) error {
	keys := make([]sortKey, len(l.Order))
	for i, k := range l.Order {
		keys[i] = newSortKey(k, &values[i], lim.isCanceled)
	}
	n, most := len(l.rows.uids), l.rowsNeeded(lim)
	if l.rows.isSingleRow() && needsFew(most, n) {
		l.rows = l.rows.pick(topRows(n, keys, most, lim.isCanceled))
		return finishOrder(lim, continuation)
	}
	l.rows.ensureOwned()
	l.rows.order(ranks(n, keys, most, lim.isCanceled), lim.isCanceled)
	return finishOrder(lim, continuation)
}

// dropMissing removes the graph nodes without a value from a single row if at least n graph nodes remain. The removed graph nodes
// are not among the first n: graph nodes without a value come last, and the runner may omit values that are not needed.
// dropMissing returns the values of the remaining graph nodes.
func (l *level) dropMissing(n int, res task.Result) task.Result {
	if len(res.Values) >= len(l.rows.uids) {
		return res // the common case: one value per graph node
	}
	offsets, stay := []uint32{0}, []graph.UID(nil)
	for i, u := range l.rows.uids {
		if end := res.Offsets[i+1]; end > res.Offsets[i] {
			offsets, stay = append(offsets, end), append(stay, u)
		}
	}
	if len(stay) < n || len(stay) == len(l.rows.uids) {
		return res
	}
	l.rows.keepUIDs(stay)
	res.Offsets = offsets
	return res
}

// finishOrder calls continuation, unless the query was canceled during the sort.
func finishOrder(lim *limiter, continuation func() error) error {
	if err := lim.canceledError(); err != nil {
		return err
	}
	return continuation()
}

// sortKey contains the values of one sort key for a frontier.
type sortKey struct {
	valueColumn
	desc bool
	// collated contains the collation keys of texts; nil for the order of their bytes.
	collated [][]byte
}

func newSortKey(k plan.OrderKey, res *task.Result, canceled func() bool) sortKey {
	return sortKeyOf(k, firstValues(res), canceled)
}

func sortKeyOf(k plan.OrderKey, values valueColumn, canceled func() bool) sortKey {
	s := sortKey{valueColumn: values, desc: k.Desc}
	if len(k.Langs) == 1 && k.Langs[0] != "." {
		s.collate(k.Langs[0], canceled)
	}
	return s
}

// firstValues returns the first value of each row.
func firstValues(res *task.Result) valueColumn {
	n := len(res.Offsets) - 1
	each := len(res.Values) == n // every row has exactly one value
	for i := 0; each && i < n; i++ {
		each = res.Offsets[i+1] == uint32(i+1)
	}
	if each {
		return valueColumn{values: res.Values}
	}
	c := valueColumn{values: make([]types.Value, n), exists: make([]bool, n)}
	for i := range n {
		if from := res.Offsets[i]; from < res.Offsets[i+1] {
			c.values[i], c.exists[i] = res.Values[from], true
		}
	}
	return c
}

// collate prepares the order of a language (docs/dql-facts.md, fact 48). For an unknown language, it uses the root collation.
func (s *sortKey) collate(lang string, canceled func() bool) {
	tag, err := language.Parse(lang)
	if err != nil {
		tag = language.Und
	}
	c := collate.New(tag)
	s.collated = make([][]byte, len(s.values))
	var buf collate.Buffer
	for i, v := range s.values {
		if (s.exists == nil || s.exists[i]) && v.Type().Textual() && !canceled() {
			s.collated[i] = bytes.Clone(c.KeyFromString(&buf, v.Str()))
			buf.Reset()
		}
	}
}

// compare compares rows i and j. A missing value comes last in both directions (docs/dql-facts.md, fact 45).
func (s *sortKey) compare(i, j int) int {
	x, hasX := s.at(i)
	y, hasY := s.at(j)
	if !hasX || !hasY {
		switch {
		case hasX:
			return -1
		case hasY:
			return 1
		}
		return 0
	}
	c := 0
	if s.collated != nil {
		c = bytes.Compare(s.collated[i], s.collated[j])
	}
	if c == 0 {
		c = arith.TotalOrder(x, y)
	}
	if s.desc {
		return -c
	}
	return c
}

// setPrefixes sets the prefix of each row to an unsigned number that sorts like the row's first key, so that most comparisons need
// not read the values. If two prefixes are equal, the values must be compared.
func (s *sortKey) setPrefixes(list []ranked) {
	same := true
	first := -1
	for i, v := range s.values {
		if s.exists != nil && !s.exists[i] {
			continue
		}
		if first < 0 {
			first = i
		}
		same = same && v.Type() == s.values[first].Type()
	}
	for i := range list {
		v, ok := s.at(i)
		switch {
		case !ok:
			list[i].prefix = ^uint64(0)
		case !same:
			list[i].prefix = 0
		case s.collated != nil:
			list[i].prefix = textPrefix(string(s.collated[i][:min(8, len(s.collated[i]))]))
		default:
			list[i].prefix = prefixOf(v)
		}
		if ok && s.desc {
			list[i].prefix = ^list[i].prefix
		}
	}
}

func prefixOf(v types.Value) uint64 {
	switch v.Type() {
	case types.Int:
		return uint64(v.Int()) ^ 1<<63
	case types.Float:
		return floatPrefix(v.Float())
	case types.BigFloat:
		f, _ := v.BigFloat().Float64() // rounding preserves the order
		return floatPrefix(f)
	case types.DateTime:
		return uint64(v.Time().Unix()) ^ 1<<63
	case types.String, types.Default:
		return textPrefix(v.Str())
	}
	return 0
}

func floatPrefix(f float64) uint64 {
	if f == 0 {
		f = 0 // 0 and -0 are equal
	}
	if math.IsNaN(f) {
		return 0
	}
	b := math.Float64bits(f)
	if b>>63 != 0 {
		return ^b
	}
	return b | 1<<63
}

func textPrefix(s string) uint64 {
	var b [8]byte
	copy(b[:], s)
	return binary.BigEndian.Uint64(b[:])
}

// ranked is a row with the prefix of its first sort key.
type ranked struct {
	prefix uint64
	row    uint32
}

// ranks returns the position of each of n rows in the order of topRows, or rankDropped for omitted rows.
func ranks(n int, keys []sortKey, limit int, canceled func() bool) []uint32 {
	rank := make([]uint32, n)
	list := topRows(n, keys, limit, canceled)
	if len(list) < n {
		for i := range rank {
			rank[i] = rankDropped
		}
	}
	for place, x := range list {
		rank[x.row] = uint32(place)
	}
	return rank
}

// topRows sorts the rows 0 to n-1 by the keys, and equal rows by their number. limit is the number of rows that the caller
// needs, or 0 for all. If it is small, topRows returns only these rows, which is faster. If canceled returns true, it treats
// all rows as equal, so that the sort ends quickly with an invalid result.
func topRows(n int, keys []sortKey, limit int, canceled func() bool) []ranked {
	list := make([]ranked, n)
	for i := range list {
		list[i].row = uint32(i)
	}
	keys[0].setPrefixes(list)
	compare := func(a, b ranked) int {
		if canceled() {
			return 0
		}
		if a.prefix != b.prefix {
			return cmp.Compare(a.prefix, b.prefix)
		}
		for k := range keys {
			if c := keys[k].compare(int(a.row), int(b.row)); c != 0 {
				return c
			}
		}
		return cmp.Compare(a.row, b.row)
	}
	if needsFew(limit, n) {
		list = smallest(list, limit, compare)
	}
	slices.SortFunc(list, compare)
	return list
}

// needsFew reports whether limit is so small compared to n that selecting the first rows is faster than sorting all. limit is 0
// if all rows are needed.
func needsFew(limit, n int) bool { return limit > 0 && limit < n/4 }

// smallest returns the first n elements of list, in any order. It uses a heap with the last of these elements on top.
func smallest(list []ranked, n int, compare func(a, b ranked) int) []ranked {
	top := list[:n]
	sink := func(i int) {
		for {
			child := 2*i + 1
			if child >= n {
				return
			}
			if child+1 < n && compare(top[child+1], top[child]) > 0 {
				child++
			}
			if compare(top[i], top[child]) >= 0 {
				return
			}
			top[i], top[child] = top[child], top[i]
			i = child
		}
	}
	for i := n/2 - 1; i >= 0; i-- {
		sink(i)
	}
	for _, x := range list[n:] {
		if compare(x, top[0]) < 0 {
			top[0] = x
			sink(0)
		}
	}
	return top
}

// rowsNeeded returns how many of the first elements in sort order are needed to fill the page. It returns 0 if all are needed, for
// example if the level has several rows.
func (l *level) rowsNeeded(lim *limiter) int {
	if l.rows.len() != 1 || l.Cascade != nil || l.Page.First < 0 || l.Page.After != 0 {
		return 0
	}
	return l.pageEnd(lim)
}

// pageEnd returns the end of the page in a sorted list, or 0 if there is no end.
func (l *level) pageEnd(lim *limiter) int {
	p := l.Page
	switch {
	case p.First > 0:
		return p.Offset + p.First
	case l.Order[0].VarName == "":
		return p.Offset + l.maxSorted(lim) + 1 // one more, to detect that the list is longer
	}
	return 0
}

// orderByVariable sorts by val(x). It removes graph nodes without a value (docs/dql-facts.md, fact 45). If the variable is empty,
// it keeps all graph nodes, in the order of their uids.
func (l *level) orderByVariable(r *execution) {
	k := l.Order[0]
	v := r.variable(k.VarName)
	s := sortKey{valueColumn: v.column(l.rows.uids), desc: k.Desc}
	isDropped := func(i int) bool {
		_, ok := s.at(i)
		return !ok && len(v.Values) > 0
	}
	n, most := len(l.rows.uids), l.rowsNeeded(&r.limiter)
	if l.rows.isSingleRow() && needsFew(most, n) {
		first := topRows(n, []sortKey{s}, most, r.isCanceled)
		l.rows = l.rows.pick(slices.DeleteFunc(first, func(x ranked) bool { return isDropped(int(x.row)) }))
		return
	}
	rank := ranks(n, []sortKey{s}, most, r.isCanceled)
	for i := range rank {
		if isDropped(i) {
			rank[i] = rankDropped
		}
	}
	l.rows.ensureOwned()
	l.rows.order(rank, r.isCanceled)
}

// orderByFacets sorts the edges in each row by their facets, and edges with equal facets by uid.
func (l *level) orderByFacets(lim *limiter) {
	l.rows.ensureOwned()
	var buf []element
	for i := range l.rows.len() {
		from, to := l.rows.row(i)
		buf = buf[:0]
		for e := from; e < to; e++ {
			buf = append(buf, l.rows.element(e))
		}
		slices.SortStableFunc(buf, func(a, b element) int {
			if lim.isCanceled() {
				return 0
			}
			for _, o := range l.FacetOrder {
				if c := compareFacets(a.facets, b.facets, o.Key, o.Desc); c != 0 {
					return c
				}
			}
			return cmp.Compare(a.uid, b.uid)
		})
		l.rows.put(from, buf)
	}
}

func compareFacets(a, b []graph.Facet, key string, desc bool) int {
	x, hasX := facetOf([][]graph.Facet{a}, 0, key)
	y, hasY := facetOf([][]graph.Facet{b}, 0, key)
	switch {
	case hasX && !hasY:
		return -1
	case hasY && !hasX:
		return 1
	case !hasX:
		return 0
	}
	c, err := arith.Order(x, y)
	if err != nil {
		// Order facets of different types by type, so that the result is deterministic.
		c = cmp.Compare(x.Type(), y.Type())
	}
	if desc {
		return -c
	}
	return c
}
