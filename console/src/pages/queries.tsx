import { h, useState } from "../../lib/preact.js";
import { formatTime } from "../parts/format.ts";
import { List, OperationsPage, useLive } from "../parts/operations.tsx";
import { send } from "../server/http.ts";
import { ownName } from "../server/query.ts";

/** Shape sums up the queries that differ only in their values. */
interface Shape {
  shape: string;
  count: number;
  failures: number;
  edges: number;
  total_ms: number;
  max_ms: number;
  last_at: string;
  estimated: boolean;
}

const orders: Record<string, (s: Shape) => number> = {
  "Most time": (s) => s.total_ms,
  "Most frequent": (s) => s.count,
  Slowest: (s) => s.total_ms / s.count,
  "Most read": (s) => s.edges,
};

/** QueriesPage shows which shapes of queries are expensive. */
export function QueriesPage() {
  const live = useLive(() => send<{ shapes: Shape[] }>("/v1/queries/shapes"), 5);
  const [order, setOrder] = useState("Most time");
  const shapes = live.value?.shapes
    .filter((s) => !s.shape.startsWith(`${ownName} {`))
    .sort((a, b) => orders[order]!(b) - orders[order]!(a))
    .slice(0, 50);
  const rows = shapes?.map((s) => [
    <code class="shape">{s.shape}</code>,
    (s.estimated ? "≈" : "") + s.count.toLocaleString("en"),
    ...[s.failures, s.total_ms, s.total_ms / s.count, s.max_ms, s.edges].map((n) =>
      n.toLocaleString("en", { maximumFractionDigits: n < 100 ? 2 : 0 }),
    ),
    formatTime(s.last_at),
  ]);
  const tools = (
    <div class="views wrap" role="tablist" aria-label="Order">
      {Object.keys(orders).map((name) => (
        <button role="tab" aria-selected={order === name} onClick={() => setOrder(name)}>
          {name}
        </button>
      ))}
    </div>
  );
  return (
    <OperationsPage title="Queries" live={live}>
      <List
        title="Queries by shape"
        columns={["Shape", "Count", "Failed", "Total ms", "Mean ms", "Longest ms", "Edges read", "Last"]}
        rows={rows}
        empty="No queries yet."
        tools={tools}
      >
        <p class="notice small dim">
          The first 50 of the Alpha that serves this page, since its start, without the console's own. ≈ marks estimates from a sample.
        </p>
      </List>
    </OperationsPage>
  );
}
