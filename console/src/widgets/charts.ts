// Draws charts over time. It is a file of its own, because only the page Cluster needs it.
import { uPlot } from "../../lib/uplot.js";

export interface Chart {
  set: (times: number[], values: (number | null)[]) => void;
  remove: () => void;
}

/** createChart adds a chart to an element, and follows its width. */
export function createChart(host: HTMLElement, line: string, text: string, grid: string): Chart {
  const axis = {
    stroke: text,
    font: "11px Inter, system-ui, sans-serif",
    grid: { stroke: `${grid}99`, width: 0.5 },
    ticks: { show: false },
  };
  const plot = new uPlot(
    {
      width: host.clientWidth,
      height: 90,
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false } },
      padding: [8, 26, 0, 0],
      scales: {
        x: { range: (_, first, last) => rangeOf(first, last) },
        y: { range: (_, __, max) => [0, Math.max(1, max * 1.15 || 1)] },
      },
      series: [{}, { stroke: line, width: 1.5, fill: `${line}22`, points: { size: 3 } }],
      axes: [
        {
          ...axis,
          space: 90,
          size: 24,
          values: (_, times) => times.map((t) => new Date(t * 1000).toLocaleTimeString("en", { hour12: false })),
        },
        { ...axis, size: 46, space: 28 },
      ],
    },
    emptyMinute(),
    host,
  );
  const observer = new ResizeObserver(() => plot.setSize({ width: host.clientWidth, height: 90 }));
  observer.observe(host);
  return {
    set: (times, values) => plot.setData(times.length > 0 ? [times, values] : emptyMinute()),
    remove: () => {
      observer.disconnect();
      plot.destroy();
    },
  };
}

/** rangeOf returns the times that a chart shows: at least a minute. */
function rangeOf(first: number | null, last: number | null): [number, number] {
  const end = last || Date.now() / 1000;
  return [Math.min(first || end, end - 60), end];
}

/** emptyMinute is the data of a chart that has none yet. Without any times, the axis would have no meaning. */
function emptyMinute(): [number[], null[]] {
  const now = Date.now() / 1000;
  return [
    [now - 60, now],
    [null, null],
  ];
}
