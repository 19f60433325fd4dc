package dql

// Keywords returns the words of the language for completion in editors, in alphabetical order: functions, directives, arguments
// and operators.
func Keywords() []string {
	return []string{
		"@cascade", "@facets", "@filter", "@groupby", "@if", "@ignorereflex", "@normalize", "@recurse",
		"after", "allofterms", "alloftext", "and", "anyofterms", "anyoftext", "as", "avg", "between", "betweenness", "ceil",
		"checkpwd", "clustering", "components", "cond", "contains", "count", "cursor", "damping", "delete", "depth", "directed",
		"distance", "distances", "eq", "exp", "expand", "first", "floor", "fragment", "from", "func", "fuse", "ge", "gt", "has",
		"highlight", "intersects", "iterations", "jaccard", "label_propagation", "le", "len", "ln", "logbase", "loop", "louvain", "lt",
		"match", "math", "max", "maxweight", "min", "minweight", "mutation", "near", "nearest", "ngram", "nodes", "not", "numpaths",
		"offset", "or", "orderasc", "orderdesc", "pagerank", "pow", "query", "regexp", "resolution", "samples", "schema", "score", "search",
		"set", "shortest", "similar_to", "since", "sqrt", "strong_components", "sum", "to", "triangles", "type", "uid", "uid_in",
		"upsert", "val", "var", "weight", "within",
	}
}
