// The numbers in a result by which its nodes can be sized, such as a score.
import type { Graph } from "./graph.ts";

/** numbersIn returns the entries whose values are numbers. */
export function numbersIn(entries: [string, unknown][]): Record<string, number> {
  const isNumber = (value: unknown) => typeof value === "number" || typeof value === "bigint" || value instanceof Number;
  return Object.fromEntries(entries.filter(([, value]) => isNumber(value)).map(([name, value]) => [name, Number(value)]));
}

/** measuresOf returns the names of the numbers that the nodes of a graph have, in alphabetical order. */
export const measuresOf = (graph: Graph): string[] =>
  [...new Set([...graph.nodes.values()].flatMap((n) => Object.keys(n.numbers ?? {})))].sort();

/** weightsOf maps each node to a weight: 1 for the largest number with a name, and 0 for the smallest or none. */
export function weightsOf(graph: Graph, measure: string): Map<string, number> {
  const known = [...graph.nodes.values()].filter((n) => n.numbers && Object.hasOwn(n.numbers, measure));
  const values = known.map((n) => n.numbers![measure]!);
  const [least, most] = [Math.min(...values), Math.max(...values)];
  const weights = new Map([...graph.nodes.keys()].map((uid) => [uid, 0]));
  for (const [i, n] of known.entries()) weights.set(n.uid, most > least ? (values[i]! - least) / (most - least) : 1);
  return weights;
}
