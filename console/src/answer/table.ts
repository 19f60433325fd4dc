// Turns the tree of a result into a table: a row for each node of one of its lists.
import type { Node } from "../server/query.ts";

/** Path leads to the lists of a result: the name of a block, then the edges. */
export type Path = string[];

export interface Table {
  columns: { name: string; isNumber: boolean }[];
  rows: unknown[][];
}

const isNode = (value: unknown): value is Node => typeof value === "object" && value !== null && !Array.isArray(value);

export const isNumber = (value: unknown): value is number | bigint =>
  typeof value === "number" || typeof value === "bigint" || value instanceof Number;

/** nodesOf returns the nodes under a key, or [] if the key has values. A geographic shape is a value. */
export function nodesOf(value: unknown): Node[] {
  const list = Array.isArray(value) ? value : [value];
  return list.every((v) => isNode(v) && !("coordinates" in v)) ? (list as Node[]) : [];
}

/** pathsOf returns the paths of all lists, the outer ones first. */
export function pathsOf(data: Record<string, unknown>): Path[] {
  const found = new Map<string, Path>();
  const visit = (node: Record<string, unknown>, path: Path) => {
    for (const [key, value] of Object.entries(node)) {
      const nodes = value === null ? [] : nodesOf(value);
      if (nodes.length === 0) continue;
      const next = [...path, key];
      found.set(JSON.stringify(next), next);
      if (next.length < 20) for (const n of nodes) visit(n, next);
    }
  };
  visit(data, []);
  return [...found.values()].sort((a, b) => a.length - b.length);
}

/** usualPath returns the first list with more than one node, because a single row is rarely the answer. */
export function usualPath(data: Record<string, unknown>): Path {
  const paths = pathsOf(data);
  return paths.find((path) => listsAt(data, path).reduce((n, list) => n + list.nodes.length, 0) > 1) ?? paths[0] ?? [];
}

interface List {
  parent: Node | undefined;
  nodes: Node[];
}

function listsAt(data: Record<string, unknown>, path: Path): List[] {
  let lists: List[] = [{ parent: undefined, nodes: [data] }];
  for (const key of path)
    lists = lists.flatMap(({ nodes }) => nodes.map((n) => ({ parent: n, nodes: n[key] == null ? [] : nodesOf(n[key]) })));
  return lists;
}

/** tableOf returns the rows of one list. If it has several parents, the first column names them. */
export function tableOf(data: Record<string, unknown>, path: Path, withUids: boolean, labelOf: (node: Node) => string): Table {
  const lists = listsAt(data, path);
  const keys = new Set<string>();
  for (const node of lists.flatMap((l) => l.nodes)) for (const key of Object.keys(node)) if (key !== "uid" || withUids) keys.add(key);
  const names = [...keys];
  const withParent = path.length > 1 && lists.filter((l) => l.nodes.length > 0).length > 1;
  const rows = lists.flatMap(({ parent, nodes }) =>
    nodes.map((node) => [...(withParent ? [labelOf(parent!)] : []), ...names.map((name) => cellOf(node[name], withUids))]),
  );
  return withColumns(withParent ? [path.at(-2)!, ...names] : names, rows);
}

/** withColumns returns the table with the given names of columns. */
export function withColumns(names: string[], rows: unknown[][]): Table {
  return {
    columns: names.map((name, i) => ({
      name,
      isNumber: rows.some((r) => r[i] != null) && rows.every((r) => r[i] == null || isNumber(r[i])),
    })),
    rows,
  };
}

/** cellOf returns a value, or the values that the query requests of the nodes at an edge. */
function cellOf(value: unknown, withUids: boolean): unknown {
  if (value == null || isNumber(value) || typeof value === "boolean") return value;
  const nodes = nodesOf(value);
  const cells = nodes.map((node) => {
    const keys = Object.keys(node).filter((key, _, all) => key !== "uid" || withUids || all.length === 1);
    const [first, ...rest] = keys.map((key) => cellOf(node[key], withUids));
    return rest.length > 0 ? `${textOf(first)} (${rest.map(textOf).join("; ")})` : first;
  });
  if (cells.length > 0) return cells.length === 1 ? cells[0] : cells.map(textOf).join(", ");
  return Array.isArray(value) ? value.map(textOf).join(", ") : textOf(value);
}

/** textOf returns a value for people. It shows a time at midnight as a date. */
export function textOf(value: unknown): string {
  if (value == null) return "";
  if (typeof value === "object" && !isNumber(value)) return JSON.stringify(value);
  return String(value).replace(/^(\d{4}-\d\d-\d\d)T00:00:00Z$/, "$1");
}

export function sortRows(rows: unknown[][], column: number, descending: boolean): unknown[][] {
  const order = (a: unknown, b: unknown) => {
    if (a == null || b == null) return a == null ? (b == null ? 0 : 1) : -1;
    const less =
      isNumber(a) && isNumber(b) ? Number(a > b) - Number(a < b) : String(a).localeCompare(String(b), undefined, { numeric: true });
    return descending ? -less : less;
  };
  return [...rows].sort((a, b) => order(a[column], b[column]));
}

/** csvOf returns a table in the format of spreadsheets. A text that they would take for a formula gets an apostrophe before it. */
export function csvOf(table: Table): string {
  const quote = (value: unknown) => {
    const text = typeof value === "string" && /^(\s*[-=+@＝＋－＠]|[\t\r])/.test(value) ? `'${value}` : textOf(value);
    return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return [table.columns.map((c) => c.name), ...table.rows].map((row) => row.map(quote).join(",")).join("\n");
}
