// What the words of DQL mean, in short. docs/dql.md has the details.

export interface Help {
  form: string; // how to write it
  text: string;
}

const help = (form: string, text: string): Help => ({ form, text });

/** algorithms compute a score() for each node of a graph. They are only possible at the root. */
export const algorithms: Record<string, Help> = {
  pagerank: help("pagerank(p, iterations: 20, damping: 0.85)", "The nodes of the edges p, the most important first."),
  components: help("components(p)", "The nodes of the edges p, each with the smallest uid that is connected to it."),
  strong_components: help("strong_components(p)", "Like components, for nodes that reach each other in the direction of p."),
  label_propagation: help("label_propagation(p, iterations: 10)", "Communities, by the most frequent label of the neighbors."),
  louvain: help("louvain(p, resolution: 1)", "Communities with many edges p inside, and few between them."),
  triangles: help("triangles(p)", "The nodes of the edges p, each with its number of triangles."),
  clustering: help("clustering(p)", "The nodes of the edges p, each with the fraction of its pairs of neighbors that have an edge."),
  distances: help("distances(p, from: 0x1)", "The nodes that the edges p reach from a start, the nearest first."),
  jaccard: help("jaccard(p, from: 0x1)", "The nodes that share targets of the edges p with a start, the most similar first."),
  betweenness: help("betweenness(p, samples: 100)", "The nodes of the edges p, each with the number of shortest paths through it."),
};

const algorithmOptions: [name: string, help: Help, algorithms: string[]][] = [
  ["nodes", help("nodes: type(T)", "Only these nodes belong to the graph, also without edges."), Object.keys(algorithms)],
  ["weight", help("weight: f", "The facet with the weights of the edges."), ["pagerank", "label_propagation", "louvain", "distances"]],
  [
    "directed",
    help("directed: false", "Whether the direction of edges matters."),
    ["pagerank", "clustering", "distances", "betweenness", "jaccard"],
  ],
  ["iterations", help("iterations: 20", "The maximum number of iterations."), ["pagerank", "label_propagation", "louvain"]],
  ["damping", help("damping: 0.85", "The part of its rank that a node passes on."), ["pagerank"]],
  ["resolution", help("resolution: 1", "A higher value finds smaller communities."), ["louvain"]],
  ["from", help("from: uid(v)", "The start."), ["distances", "pagerank", "jaccard"]],
  ["depth", help("depth: 3", "The maximum number of edges from the start."), ["distances"]],
  ["samples", help("samples: 100", "Estimates the result from the paths of so many nodes."), ["betweenness"]],
];

/** optionsOf returns the options of an algorithm. */
export const optionsOf = (algorithm: string): Record<string, Help> =>
  Object.fromEntries(algorithmOptions.filter((o) => o[2].includes(algorithm)).map((o) => [o[0], o[1]]));

/** functions find or filter nodes. */
export const functions: Record<string, Help> = {
  eq: help("eq(p, a, b)", "Nodes whose p equals one of the values."),
  has: help("has(p)", "Nodes with a value or an edge of p."),
  uid: help("uid(0x1, v)", "Nodes with these uids, or those of a variable."),
  type: help("type(T)", "Nodes of a type."),
  allofterms: help('allofterms(p, "a b")', "Nodes whose text contains all words."),
  anyofterms: help('anyofterms(p, "a b")', "Nodes whose text contains one of the words."),
  alloftext: help('alloftext(p, "a b")', "Nodes whose text contains all words, by their stems."),
  anyoftext: help('anyoftext(p, "a b")', "Nodes whose text contains one of the words, by their stems."),
  search: help('search(p, 10, "a b")', "The 10 texts that fit the words best. Only at the root."),
  nearest: help("nearest(p, 10, $v)", "The 10 nodes with the most similar vectors. Only at the root."),
  fuse: help("fuse(10, a, b)", "The 10 nodes with the best places in the variables a and b. Only at the root."),
  regexp: help("regexp(p, /a.*b/i)", "Nodes whose text matches. i ignores upper and lower case."),
  match: help('match(p, "text", 2)', "Nodes whose text differs by at most that many letters."),
  ngram: help('ngram(p, "a b")', "Nodes whose text contains the words next to each other."),
  ge: help("ge(p, a)", "Nodes whose p is at least a."),
  gt: help("gt(p, a)", "Nodes whose p is greater than a."),
  le: help("le(p, a)", "Nodes whose p is at most a."),
  lt: help("lt(p, a)", "Nodes whose p is less than a."),
  between: help("between(p, a, b)", "Nodes whose p is from a to b, both included."),
  uid_in: help("uid_in(p, 0x1)", "Nodes whose edge p leads to one of the given nodes. Only in filters."),
  near: help("near(p, [lon, lat], metres)", "Nodes whose place is near a point."),
  within: help("within(p, [[…]])", "Nodes whose place is in a polygon."),
  contains: help("contains(p, [lon, lat])", "Nodes whose polygon contains a point."),
  intersects: help("intersects(p, [[…]])", "Nodes whose polygon overlaps another one."),
};

/** options follow a block or an edge in parentheses. */
export const options: Record<string, Help> = {
  first: help("first: 10", "Only the first nodes."),
  offset: help("offset: 10", "Skips nodes."),
  after: help("after: 0x2a", "Only nodes with a greater uid, or those after a cursor()."),
  orderasc: help("orderasc: p", "Sorts by a predicate, the smallest first."),
  orderdesc: help("orderdesc: p", "Sorts by a predicate, the largest first."),
};

/** directives change a block or an edge. */
export const directives: Record<string, Help> = {
  "@filter": help("@filter(…)", "Keeps the nodes that fulfil a condition."),
  "@cascade": help("@cascade", "Omits nodes that lack one of the fields."),
  "@normalize": help("@normalize", "Returns one flat object for each path, with the fields that have another key."),
  "@recurse": help("@recurse(depth: 3)", "Requests the same fields again below every edge."),
  "@groupby": help("@groupby(p)", "Groups nodes by a value."),
  "@facets": help("@facets", "Returns the facets of an edge."),
};

/** fields are special fields of a node. */
export const fields: Record<string, Help> = {
  uid: help("uid", "The uid of the node."),
  count: help("count(p)", "The number of values or edges."),
  expand: help("expand(_all_)", "Every field of the node's types."),
  val: help("val(x)", "The value of a variable for the node."),
  score: help("score()", "The score that the search or algorithm of the block has computed."),
  cursor: help("cursor()", "The position of the node in the order of its list, for after."),
  math: help("math(a + b)", "A value that is computed from variables."),
};

const comparisons = ["int", "float", "bigfloat", "exact", "year", "month", "day", "hour", "bool"];
/** fittingIndexes contains the tokenizers of which a function at the root needs one. */
const fittingIndexes: Record<string, string[]> = {
  lt: comparisons,
  le: comparisons,
  ge: comparisons,
  gt: comparisons,
  between: comparisons,
  eq: [...comparisons, "hash", "term", "fulltext", "search", "ngram", "sha256"],
  anyofterms: ["term"],
  allofterms: ["term"],
  anyoftext: ["fulltext", "search"],
  alloftext: ["fulltext", "search"],
  search: ["search"],
  ngram: ["ngram"],
  regexp: ["trigram"],
  match: ["trigram"],
  near: ["geo"],
  within: ["geo"],
  contains: ["geo"],
  intersects: ["geo"],
};

/** missingIndex returns the indexes of which a function at the root needs one, or nothing if the predicate has it. */
export function missingIndex(name: string, tokenizers: string[]): string[] | undefined {
  const fitting = fittingIndexes[name];
  return !fitting || fitting.some((t) => tokenizers.includes(t)) ? undefined : fitting;
}
