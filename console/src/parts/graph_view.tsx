import { type ComponentChildren, h, useEffect, useLayoutEffect, useMemo, useRef, useState } from "../../lib/preact.js";
import { type Graph, groupOf, groupsOf } from "../answer/graph.ts";
import { measuresOf, weightsOf } from "../answer/sizes.ts";
import type { Box, FromWorker, ToWorker } from "../graph/messages.ts";
import { coloursOf, groupColours } from "../state/colours.ts";
import { wantedFocus } from "../state/focus.ts";
import { followPointer } from "./pointer.ts";
import { colour, dark } from "./theme.ts";

interface Properties {
  graph: Graph;
  selected: string[];
  select: (uid: string | undefined, again: boolean) => void;
  expand: (uid: string) => void;
  hide?: (uid: string) => void;
  panel?: ComponentChildren; // about the selected node
}

const directions: Record<string, [number, number]> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/** GraphView draws a graph. Everything works with the pointer and with keys, and a list has the same nodes for screen readers. */
export function GraphView({ graph, selected, select, expand, hide, panel }: Properties) {
  const box = useRef<HTMLDivElement>(null);
  const worker = useRef<Worker | undefined>(undefined);
  const latest = useRef({ select });
  latest.current = { select };
  const [hidden, setHidden] = useState<ReadonlySet<string>>(new Set());
  const groups = useMemo(() => groupsOf(graph), [graph]);
  const measures = useMemo(() => measuresOf(graph), [graph]);
  const [wanted, setMeasure] = useState("");
  const measure = measures.includes(wanted) ? wanted : "";
  const numbers = useRef(new Map<string, number>());
  numbers.current = useMemo(() => {
    const types = new Set([...graph.nodes.values()].map((n) => n.type));
    return coloursOf(
      groups.map(([name]) => name),
      types,
      numbers.current,
    );
  }, [graph]);
  useLayoutEffect(() => {
    if (wantedFocus.value !== "graph") return;
    wantedFocus.value = undefined;
    box.current!.querySelector<HTMLElement>(".twin")!.focus();
  }, [wantedFocus.value]);
  const tell = (message: ToWorker, transfer: Transferable[] = []) => worker.current?.postMessage(message, transfer);

  useEffect(() => {
    const canvas = document.createElement("canvas"); // a canvas can be given to a worker only once
    canvas.setAttribute("aria-hidden", "true");
    box.current!.prepend(canvas);
    const drawing = new Worker("/ui/dist/worker.js", { type: "module" });
    worker.current = drawing;
    const offscreen = canvas.transferControlToOffscreen();
    tell({ kind: "canvas", canvas: offscreen, font: new URL("/ui/lib/inter.woff2", location.href).href }, [offscreen]);
    drawing.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      if (data.kind === "picked") latest.current.select(data.id, data.again);
      else if (data.kind === "pointing") canvas.style.cursor = data.id ? "pointer" : "";
      else box.current?.dispatchEvent(new CustomEvent("report", { detail: data }));
    };
    followPointer(canvas, tell);
    const observer = new ResizeObserver(() => {
      if (!box.current) return; // the graph was removed, and this effect is not cleaned up yet
      const { clientWidth: width, clientHeight: height } = box.current;
      if (width === 0 || height === 0) return;
      tell({ kind: "panels", ...panelsIn(box.current, width) });
      tell({ kind: "size", width, height, ratio: devicePixelRatio });
    });
    observer.observe(box.current!);
    const askForReport = () => tell({ kind: "report" });
    box.current!.addEventListener("askreport", askForReport);
    return () => {
      observer.disconnect();
      drawing.terminate();
      canvas.remove();
    };
  }, []);
  useEffect(() => {
    const groups = Array.from({ length: groupColours }, (_, i) => colour(`n${i + 1}`));
    tell({
      kind: "colours",
      colours: { panel: colour("panel"), ink: colour("ink"), dim: colour("dim"), edge: colour("edge"), go: colour("go"), groups },
    });
  }, [dark.value]);
  useEffect(() => {
    const nodes = [...graph.nodes.values()].filter((n) => !hidden.has(groupOf(n)));
    const visible = new Set(nodes.map((n) => n.uid));
    const weights = measure ? weightsOf(graph, measure) : undefined;
    tell({
      kind: "graph",
      nodes: nodes.map((n) => ({ id: n.uid, label: n.label, group: numbers.current.get(groupOf(n))!, weight: weights?.get(n.uid) })),
      edges: [...graph.edges.values()].filter((e) => visible.has(e.from) && visible.has(e.to)),
    });
  }, [graph, hidden, measure]);
  useEffect(() => {
    tell({ kind: "select", ids: selected });
    tell({ kind: "panels", ...panelsIn(box.current!, box.current!.clientWidth) });
  }, [selected.join()]);

  const last = selected.at(-1);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
    const direction = directions[event.key];
    const key = event.key.toLowerCase();
    if (direction) tell({ kind: "walk", x: direction[0], y: direction[1] });
    else if ((key === "enter" || key === "e") && last) expand(last);
    else if (key === "h" && last) hide?.(last);
    else if (key === "escape") select(undefined, false);
    else if (key === "+" || key === "-") tell({ kind: "zoom", factor: key === "+" ? 1.3 : 1 / 1.3 });
    else if (key === "f") tell({ kind: "fit" });
    else return;
    event.preventDefault();
  };
  const toggle = (group: string) => {
    const next = new Set(hidden);
    if (!next.delete(group)) next.add(group);
    setHidden(next);
  };

  return (
    <div class="graph" ref={box}>
      <div
        class="twin"
        role="listbox"
        tabIndex={0}
        aria-label={`Graph of ${graph.nodes.size} nodes and ${graph.edges.size} edges. Arrows follow edges, ${hide ? "E expands, H hides" : "E edits"}.`}
        aria-activedescendant={last && `node-${last}`}
        onKeyDown={onKeyDown}
      >
        {[...graph.nodes.values()]
          .filter((n, i) => i < 100 || n.uid === last)
          .map((n) => (
            <span role="option" id={`node-${n.uid}`} key={n.uid} aria-selected={n.uid === last}>
              {n.label}, {groupOf(n)}
            </span>
          ))}
      </div>
      <div class="legend">
        {groups.slice(0, 10).map(([name, size]) => (
          <button aria-pressed={!hidden.has(name)} onClick={() => toggle(name)}>
            <i class="dot" style={{ background: `var(--n${numbers.current.get(name)! + 1})` }} />
            {name} <span>{size.toLocaleString("en")}</span>
          </button>
        ))}
        {measures.length > 0 && (
          <label class="row">
            Size by
            <select value={measure} onChange={(e) => setMeasure(e.currentTarget.value)}>
              <option value="">edges</option>
              {measures.map((name) => (
                <option>{name}</option>
              ))}
            </select>
          </label>
        )}
      </div>
      <div class="zoom">
        <button aria-label="Zoom out" onClick={() => tell({ kind: "zoom", factor: 1 / 1.3 })}>
          −
        </button>
        <button onClick={() => tell({ kind: "fit" })}>Fit</button>
        <button aria-label="Zoom in" onClick={() => tell({ kind: "zoom", factor: 1.3 })}>
          +
        </button>
      </div>
      {panel}
    </div>
  );
}

/** panelsIn returns the parts of the drawing that panels cover, and those that they will cover when a node is selected. */
function panelsIn(box: HTMLElement, width: number): { boxes: Box[]; reserved: Box[] } {
  const { left, top } = box.getBoundingClientRect();
  const boxes = [...box.querySelectorAll(".legend, .zoom, .node")].map((element) => {
    const r = element.getBoundingClientRect();
    return { left: r.left - left - 8, right: r.right - left + 8, top: r.top - top - 8, bottom: r.bottom - top + 8 };
  });
  return { boxes, reserved: width < 600 ? boxes : [...boxes, { left: width - 286, right: width, top: 0, bottom: 290 }] };
}
