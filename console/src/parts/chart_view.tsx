import { h, useEffect, useRef } from "../../lib/preact.js";
import type { Chart } from "../widgets/charts.ts";
import { colour, dark } from "./theme.ts";

interface Properties {
  title: string;
  unit: string;
  colourName: string; // of tokens.css
  times: number[];
  values: number[]; // NaN if there is none
}

/** ChartView shows a measurement over time, and its latest value. */
export function ChartView({ title, unit, colourName, times, values }: Properties) {
  const host = useRef<HTMLDivElement>(null);
  const chart = useRef<Chart | undefined>(undefined);
  const data = useRef<[number[], (number | null)[]]>([[], []]);
  data.current = [times, values.map((v) => (isNaN(v) ? null : v))];
  useEffect(() => {
    let isCurrent = true;
    void import("../widgets/charts.ts").then(({ createChart }) => {
      if (!isCurrent || !host.current) return; // the page was left
      chart.current = createChart(host.current, colour(colourName), colour("dim"), colour("line"));
      chart.current.set(...data.current);
    });
    return () => {
      isCurrent = false;
      chart.current?.remove();
      chart.current = undefined;
    };
  }, [dark.value]);
  useEffect(() => chart.current?.set(...data.current), [times]);
  const latest = values.slice(-2).findLast((v) => !isNaN(v));
  return (
    <figure>
      <figcaption>
        <span class="dim">{title}</span> <b>{latest === undefined ? "–" : latest < 10 ? latest.toFixed(1) : Math.round(latest)}</b>{" "}
        <span class="dim">{unit}</span>
      </figcaption>
      <div ref={host} aria-hidden="true" />
    </figure>
  );
}
