// Breaks a JSON value into lines, some of which are folded.

/** Line is a line of JSON. */
export interface Line {
  path: string; // of the value that begins here
  depth: number;
  key: string;
  text: string; // a value, or the bracket of an object or a list
  kind: "string" | "number" | "mark";
  foldable: boolean;
  folded: boolean;
}

/** withoutUids removes all uids, for a query that did not request them. */
export function withoutUids(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUids);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).flatMap(([k, v]) => (k === "uid" ? [] : [[k, withoutUids(v)]])));
}

/** linesOf returns the lines of a value. folded contains the paths whose content is hidden. */
export function linesOf(value: unknown, folded: ReadonlySet<string>): Line[] {
  const lines: Line[] = [];
  const add = (value: unknown, key: string, path: string, depth: number, end: string) => {
    const line = { path, depth, key, foldable: false, folded: false };
    if (typeof value !== "object" || value === null || value instanceof Number) {
      lines.push({ ...line, text: JSON.stringify(value) + end, kind: typeof value === "string" ? "string" : "number" });
      return;
    }
    const isList = Array.isArray(value);
    const items = isList ? value.map((v) => ["", v] as const) : Object.entries(value);
    const [open, close] = isList ? "[]" : "{}";
    const isFolded = folded.has(path);
    if (items.length === 0 || isFolded) {
      lines.push({
        ...line,
        text: `${open}${isFolded ? ` ${items.length} ` : ""}${close}${end}`,
        kind: "mark",
        foldable: isFolded,
        folded: isFolded,
      });
      return;
    }
    lines.push({ ...line, text: open!, kind: "mark", foldable: true });
    items.forEach(([k, v], i) => add(v, k, `${path}/${isList ? i : k}`, depth + 1, i < items.length - 1 ? "," : ""));
    lines.push({ ...line, path: `${path}/`, key: "", text: close + end, kind: "mark" });
  };
  add(value, "", "", 0, "");
  return lines;
}
