import { type ComponentChildren, h, useMemo, useState } from "../../lib/preact.js";
import { csvOf, type Path, pathsOf, sortRows, type Table, tableOf, textOf, usualPath } from "../answer/table.ts";
import type { Node } from "../server/query.ts";
import { labelOf } from "../server/schema.ts";
import { download } from "./files.ts";
import { Rows } from "./rows.tsx";

interface Properties {
  data: Record<string, Node[]>;
  withUids: boolean;
}

/** TableView shows one list of a result as a table. */
export function TableView({ data, withUids }: Properties) {
  const paths = useMemo(() => pathsOf(data), [data]);
  const [chosen, choose] = useState<Path>();
  const path = (chosen && paths.find((p) => p.join() === chosen.join())) ?? usualPath(data);
  const whole = useMemo(() => tableOf(data, path, withUids, labelOf), [data, path.join(), withUids]);
  return (
    <SortedTable whole={whole} path={path}>
      {paths.length > 1 && (
        <select aria-label="List" value={path.join("\n")} onChange={(e) => choose(e.currentTarget.value.split("\n"))}>
          {paths.map((p) => (
            <option value={p.join("\n")}>{p.join(" › ")}</option>
          ))}
        </select>
      )}
    </SortedTable>
  );
}

/** SortedTable shows a table that can be sorted and filtered. path names it, and the children are further tools. */
export function SortedTable({ whole, path, children }: { whole: Table; path: Path; children?: ComponentChildren }) {
  const [order, setOrder] = useState({ column: -1, descending: false });
  const [filter, setFilter] = useState("");
  const table = useMemo<Table>(() => {
    const rows = filter ? whole.rows.filter((r) => r.some((v) => textOf(v).toLowerCase().includes(filter.toLowerCase()))) : whole.rows;
    return { columns: whole.columns, rows: order.column < 0 ? rows : sortRows(rows, order.column, order.descending) };
  }, [whole, order, filter]);
  const widths = useMemo(() => ({ gridTemplateColumns: `${whole.columns.map((_, i) => widthOf(whole, i)).join(" ")} 1fr` }), [whole]);

  const sortBy = (column: number) =>
    setOrder(order.column === column ? { column: order.descending ? -1 : column, descending: true } : { column, descending: false });
  const header = (
    <div role="row" class="header" style={widths}>
      {table.columns.map((column, i) => {
        const sorted = order.column === i ? (order.descending ? "descending" : "ascending") : undefined;
        return (
          <div role="columnheader" class={column.isNumber ? "number" : ""} aria-sort={sorted}>
            <button onClick={() => sortBy(i)}>
              {column.name}
              {sorted && (order.descending ? " ↓" : " ↑")}
            </button>
          </div>
        );
      })}
    </div>
  );
  return (
    <div class="view">
      <div class="tools">
        {children}
        <input
          type="search"
          aria-label="Filter rows"
          placeholder="Filter"
          value={filter}
          onInput={(e) => setFilter(e.currentTarget.value)}
        />
        <span class="dim">{table.rows.length.toLocaleString("en")} rows</span>
        <span class="fill" />
        <button onClick={() => navigator.clipboard.writeText(csvOf(table))}>Copy</button>
        {/* Without a byte order mark, Excel does not read the file as UTF-8. */}
        <button onClick={() => download(`${path.join("-")}.csv`, `\ufeff${csvOf(table)}`, "text/csv")}>CSV</button>
      </div>
      <Rows
        label={path.join(" › ")}
        count={table.rows.length}
        height={29}
        header={header}
        render={(i) => (
          <div role="row" key={i} aria-rowindex={i + 1} style={widths}>
            {table.rows[i]!.map((value, c) => (
              <div
                role="cell"
                class={table.columns[c]!.isNumber ? "number" : ""}
                title={textOf(value).length > 40 ? textOf(value) : undefined}
              >
                {textOf(value)}
              </div>
            ))}
          </div>
        )}
      />
    </div>
  );
}

function widthOf({ columns, rows }: Table, column: number): string {
  const { name, isNumber } = columns[column]!;
  const longest = rows.slice(0, 200).reduce((n, row) => Math.max(n, textOf(row[column]).length), name.length + 2);
  return `${Math.min(column === columns.length - 1 ? 720 : 360, Math.max(64, 24 + longest * (isNumber ? 8.6 : 7.2)))}px`;
}
