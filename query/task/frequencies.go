package task

import "dragg/graph/types"

// Frequencies contains, for each language, the numbers of texts from which a Search computes scores: those of each class of lengths,
// and then those with each word of the search.
type Frequencies map[string][]int64

// Result returns the frequencies as the result of a task. Values has the languages, and Counts their numbers, each preceded by how
// many they are.
func (f Frequencies) Result() (r Result) {
	for lang, counts := range f {
		r.Values = append(r.Values, types.OfString(lang))
		r.Counts = append(append(r.Counts, int64(len(counts))), counts...)
	}
	return r
}

// Add adds the frequencies in a result. It returns false if the result has another form, as that of an older node does.
func (f Frequencies) Add(r *Result) bool {
	rest := r.Counts
	for _, v := range r.Values {
		if len(rest) == 0 || rest[0] < 0 || rest[0] >= int64(len(rest)) {
			return false
		}
		lang, counts := v.Text(), rest[1:1+rest[0]]
		if f[lang] == nil {
			f[lang] = make([]int64, len(counts))
		}
		if len(f[lang]) != len(counts) {
			return false
		}
		for i, n := range counts {
			f[lang][i] += n
		}
		rest = rest[1+len(counts):]
	}
	return true
}
