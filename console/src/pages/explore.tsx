import { h, useEffect, useState } from "../../lib/preact.js";
import { Exploration } from "../state/exploration.ts";
import { wantedFocus } from "../state/focus.ts";
import { GraphView } from "../parts/graph_view.tsx";
import { NodePanel } from "../parts/node_panel.tsx";
import { NodeSearch } from "../parts/node_search.tsx";
import { goTo, route, setAddress } from "../state/route.ts";
import { countNodes, fetchSome } from "../state/explore.ts";
import type { Found } from "../server/find.ts";
import { schema } from "../server/schema.ts";
import { openText } from "../state/workspace.ts";

/** exploration keeps its graph while other pages are open. */
export const exploration = new Exploration();

const report = (error: Error) => void (exploration.notice.value = error.message);

/** show adds a node. The graph gets the focus, so that its keys apply to this node. */
function show(uid: string): void {
  wantedFocus.value = "graph";
  exploration.show(uid).catch(report);
}

/** ExplorePage shows nodes and their neighbours. It needs no query. */
export function ExplorePage() {
  const graph = exploration.graph.value;
  const wanted = route.value.parameters.get("node") ?? "";
  useEffect(() => {
    const missing = wanted.split(",").filter((uid) => /^0x[0-9a-f]+$/.test(uid) && !exploration.graph.value.nodes.has(uid));
    void missing.reduce((before, uid) => before.then(() => exploration.show(uid)), Promise.resolve()).catch(report);
  }, [wanted]);
  const crumbs = exploration.crumbs.value;
  useEffect(() => setAddress("explore", crumbs.length > 0 ? { node: crumbs.map((c) => c.uid).join(",") } : {}), [crumbs]);

  const showAsQuery = () => {
    openText(exploration.queryText());
    goTo("query");
  };
  return (
    <main class="explore">
      <section class="panel" aria-label="Explore">
        <div class="head">
          <h1 class="hidden">Explore</h1>
          <NodeSearch label="Find a node" choose={(node) => show(node.uid)} />
          <ol class="crumbs" aria-label="Path">
            {crumbs.map((node) => (
              <li>
                <button class="cut" onClick={() => void exploration.select(node.uid).catch(report)}>
                  {node.label}
                </button>
              </li>
            ))}
          </ol>
          <span class="fill" />
          {graph.nodes.size > 0 && <button onClick={() => exploration.clear()}>Clear</button>}
          {graph.nodes.size > 0 && (
            <button class="framed" onClick={showAsQuery}>
              Show as query
            </button>
          )}
        </div>
        {exploration.notice.value && (
          <p class="notice" role="status">
            {exploration.notice.value}
          </p>
        )}
        {graph.nodes.size === 0 ? (
          <Start />
        ) : (
          <GraphView
            graph={graph}
            selected={exploration.selected.value}
            expand={(uid) => void exploration.expand(uid).catch(report)}
            select={(uid, again) => void (again ? exploration.expand(uid!) : exploration.select(uid)).catch(report)}
            hide={(uid) => exploration.hide(uid)}
            panel={<NodePanel exploration={exploration} />}
          />
        )}
      </section>
    </main>
  );
}

/** Start offers nodes of each type. */
function Start() {
  const [counts, setCounts] = useState<[string, number][]>([]);
  const [some, setSome] = useState<{ type: string; nodes: Found[] }>();
  const open = (type: string) => void fetchSome(type).then((nodes) => setSome({ type, nodes }), report);
  useEffect(() => {
    void countNodes().then(
      (found) => {
        setCounts(found);
        if (found[0]) open(found[0][0]);
      },
      () => {},
    ); // the page shows a lost connection
  }, [schema.value]);
  const total = counts.reduce((n, [, count]) => n + count, 0);
  return (
    <div class="empty">
      <h2>Begin with a node</h2>
      <p class="dim">
        {total > 0
          ? "Search for a name, or choose one of these. A click on a node shows its neighbours."
          : "The database has no nodes with a type. Search for a name or a uid."}
      </p>
      {schema.value.predicates.length === 0 && (
        <a class="button" href="#tour">
          Take the tour, with an example
        </a>
      )}
      <div class="row wrap">
        {counts.map(([type, count]) => (
          <button class="framed" aria-pressed={some?.type === type} onClick={() => open(type)}>
            {type} <span class="dim">{count.toLocaleString("en")}</span>
          </button>
        ))}
      </div>
      {some && (
        <ul class="choices" aria-label={some.type}>
          {some.nodes.map((node) => (
            <li>
              <button onClick={() => show(node.uid)}>{node.label}</button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
