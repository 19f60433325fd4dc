import { h, useMemo } from "../../lib/preact.js";
import type { Measurements, Point } from "../server/measurements.ts";
import { ChartView } from "./chart_view.tsx";
import type { Live } from "./operations.tsx";

/** charts have colours of tokens.css. Only failures are red. */
const charts: [title: string, unit: string, colour: string, value: (p: Point) => number][] = [
  ["Queries", "a second", "n1", (p) => p.queries],
  ["99 % of queries take at most", "ms", "n2", (p) => p.p99_ms || NaN],
  ["Changes", "a second", "n3", (p) => p.changes],
  ["Failed requests", "a second", "n5", (p) => p.failures],
  ["Lag", "s", "n4", (p) => p.lag_ms / 1000],
  ["Processor", "% of one", "n6", (p) => p.processors_used * 100],
  ["Memory", "MB", "n7", (p) => p.memory_bytes / 1e6],
];

/** HistoryCharts shows the last hour. A time without reports is a gap. */
export function HistoryCharts({ live, note, isZero }: { live: Live<Measurements>; note: string; isZero?: boolean }) {
  const { times, points } = useMemo(() => {
    const byTime = new Map(live.value?.points.map((p) => [Date.parse(p.time) / 1000, p]));
    const end = Math.floor((live.value ? Date.parse(live.value.time) : Date.now()) / 10_000) * 10;
    const all = Array.from({ length: 360 }, (_, i) => end - 3590 + 10 * i);
    const times = all.slice(
      Math.min(
        354,
        all.findIndex((t) => byTime.has(t)),
      ),
    );
    return { times, points: times.map((t) => byTime.get(t)) };
  }, [live.value]);
  return (
    <section class="panel charts" aria-label="Charts">
      {charts.slice(isZero ? 5 : 0).map(([title, unit, colour, value]) => (
        <ChartView title={title} unit={unit} colourName={colour} times={times} values={points.map((p) => (p ? value(p) : NaN))} />
      ))}
      <p class={live.error ? "bad" : "small dim"}>{live.error?.message ?? note}</p>
    </section>
  );
}
