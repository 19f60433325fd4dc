import { h, useEffect, useMemo, useState } from "../../lib/preact.js";
import { type Graph, graphOfResult, groupsOf, sample } from "../answer/graph.ts";
import { Exploration } from "../state/exploration.ts";
import type { Result } from "../server/query.ts";
import { labelOf } from "../server/schema.ts";
import { GraphView } from "./graph_view.tsx";
import { NodePanel } from "./node_panel.tsx";

const usualNodes = 1000; // that are drawn without a question
const maxNodes = 5000;
const maxEdges = 20_000;

/** ResultGraph draws the nodes and edges of a result. */
export function ResultGraph({ result }: { result: Result }) {
  const whole = useMemo(() => graphOfResult(result, labelOf), [result]);
  const [limit, setLimit] = useState(usualNodes);
  useEffect(() => setLimit(usualNodes), [result]);
  if (whole.nodes.size === 0) {
    return (
      <div class="empty">
        <h2>No graph</h2>
        <p class="dim">The result contains no nodes. The table and JSON show its values.</p>
      </div>
    );
  }
  if (whole.nodes.size > usualNodes && limit === usualNodes) return <TooMany graph={whole} draw={setLimit} />;
  return <Drawing graph={whole} limit={Math.min(limit, maxNodes)} />;
}

function TooMany({ graph, draw }: { graph: Graph; draw: (limit: number) => void }) {
  const isAll = graph.nodes.size <= maxNodes && graph.edges.size <= maxEdges;
  return (
    <div class="empty">
      <h2>
        {graph.nodes.size.toLocaleString("en")} nodes and {graph.edges.size.toLocaleString("en")} edges
      </h2>
      <p class="dim">
        {groupsOf(graph)
          .slice(0, 8)
          .map(([name, size]) => `${size.toLocaleString("en")} ${name}`)
          .join(", ")}
      </p>
      <div class="row">
        <button class="framed" onClick={() => draw(usualNodes + 1)}>
          Draw the {usualNodes.toLocaleString("en")} with the most edges
        </button>
        <button class="framed" onClick={() => draw(maxNodes)}>
          {isAll ? "Draw all" : `Draw ${maxNodes.toLocaleString("en")}`}
        </button>
      </div>
    </div>
  );
}

function Drawing({ graph, limit }: { graph: Graph; limit: number }) {
  const exploration = useMemo(() => {
    const isWhole = graph.nodes.size <= limit && graph.edges.size <= maxEdges;
    return new Exploration(isWhole ? graph : sample(graph, limit === usualNodes + 1 ? usualNodes : limit, maxEdges));
  }, [graph, limit]);
  useEffect(() => void exploration.complete().catch(() => {}), [exploration]); // without types, the colours show the edges
  const shown = exploration.graph.value;
  const omitted = graph.nodes.size - shown.nodes.size;
  return (
    <div class="view">
      {omitted > 0 && <p class="notice dim">A sample: {omitted.toLocaleString("en")} nodes with fewer edges are not drawn.</p>}
      {exploration.notice.value && (
        <p class="notice" role="status">
          {exploration.notice.value}
        </p>
      )}
      <GraphView
        graph={shown}
        selected={exploration.selected.value}
        select={(uid, again) => void (again ? exploration.expand(uid!) : exploration.select(uid))}
        expand={(uid) => void exploration.expand(uid)}
        hide={(uid) => exploration.hide(uid)}
        panel={<NodePanel exploration={exploration} />}
      />
    </div>
  );
}
