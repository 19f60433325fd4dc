import { h, useEffect, useRef, useState } from "../../lib/preact.js";
import { ChartView } from "../parts/chart_view.tsx";
import { formatBytes } from "../parts/format.ts";
import { TabletList } from "../parts/tablet_list.tsx";
import {
  type ClusterNode,
  type ClusterState,
  type Group,
  type RunningQuery,
  type Sites,
  cancelMove,
  cancelQuery,
  commandToAdd,
  drain,
  fetchCluster,
  makeLeader,
  rebalance,
} from "../server/cluster.ts";
import { ServerError } from "../server/http.ts";
import { operatorRefusal } from "../server/permissions.ts";
import { samples, watchMetrics } from "../server/metrics.ts";

/** Act runs a change of the cluster, and shows why it was refused. */
export type Act = (change: () => Promise<object>) => void;

/** ClusterPage shows the nodes, groups, tablets and sites, and changes them. */
export function ClusterPage() {
  const [state, setState] = useState<ClusterState>();
  const [message, setMessage] = useState("");
  const [refusal, setRefusal] = useState("");
  const refused = useRef("");
  refused.current = refusal;
  const load = () =>
    fetchCluster().then(
      (s) => (setState(s), setRefusal("")),
      (e: Error) => setRefusal(e instanceof ServerError && e.class === "denied" ? "denied" : e.message),
    );
  useEffect(() => {
    void load();
    const timer = setInterval(() => !document.hidden && refused.current !== "denied" && void load(), 2000);
    const stop = watchMetrics();
    return () => {
      clearInterval(timer);
      stop();
    };
  }, []);
  const act: Act = (change) => {
    setMessage("");
    void change().then(load, (e: Error) => setMessage(e.message));
  };
  if (refusal === "denied") {
    return (
      <main>
        <section class="panel">
          <div class="empty">
            <h1>Cluster</h1>
            <p>Only operators see the state of the cluster. Log in as a guardian of namespace 0.</p>
          </div>
        </section>
      </main>
    );
  }
  const times = samples.value.map((s) => s.at);
  return (
    <main class="cluster">
      <section class="panel charts" aria-label="Charts">
        <h1 class="hidden">Cluster</h1>
        <ChartView title="Queries" unit="a second" colourName="n1" times={times} values={samples.value.map((s) => s.queries)} />
        <ChartView title="99 % of queries take at most" unit="ms" colourName="n2" times={times} values={samples.value.map((s) => s.p99)} />
        <ChartView title="Changes" unit="a second" colourName="n3" times={times} values={samples.value.map((s) => s.changes)} />
        <p class="small dim">of the node that serves this page, {location.host}</p>
      </section>
      {operatorRefusal.value && <p class="panel notice dim">{operatorRefusal.value}</p>}
      {message && (
        <p class="panel notice error" role="alert">
          {message}
        </p>
      )}
      {refusal && (
        <p class="panel notice error" role="alert">
          {refusal}
        </p>
      )}
      {state && <GroupPanel state={state} act={act} />}
      {state && state.queries.length > 0 && <RunningQueries queries={state.queries} act={act} />}
      {state && state.sites.topology.sites?.length ? <SitePanel sites={state.sites} /> : null}
      {state && <TabletList state={state} act={act} />}
    </main>
  );
}

function GroupPanel({ state, act }: { state: ClusterState; act: Act }) {
  const { nodes, groups, moves, operations, plan } = state;
  const silent = nodes.filter((n) => n.unresponsive).length;
  const drains = operations.filter((o) => o.kind === "drain" && o.state === "running");
  const joins = operations.filter((o) => o.kind === "join");
  const notes = groups.length > 2 ? [...plan.notes, ...plan.waiting] : [];
  return (
    <section class="panel" aria-label="Groups">
      <div class="head">
        <h2>
          {silent === 0 ? (
            "All nodes respond"
          ) : (
            <span class="bad">
              {silent} of {nodes.length} nodes do not respond
            </span>
          )}
        </h2>
        <span class="fill" />
        {nodes.length <= 2 ? (
          <AddNode />
        ) : (
          plan.moves.length > 0 && (
            <span class="row">
              <span class="dim" title={plan.moves.map((m) => `${m.predicate}: ${m.reason}`).join("\n")}>
                Planned moves:{" "}
                {plan.moves
                  .map((m) => `${m.predicate} → group ${m.to}`)
                  .slice(0, 2)
                  .join(", ")}
                {plan.moves.length > 2 && " …"}
              </span>
              <button
                class="framed"
                disabled={plan.blocked.length > 0 || operatorRefusal.value !== ""}
                title={plan.blocked.join("\n")}
                onClick={() => act(() => rebalance())}
              >
                Rebalance
              </button>
            </span>
          )
        )}
      </div>
      <ul class="groups">
        {groups.map((group) => (
          <GroupRow key={group.id} group={group} nodes={nodes.filter((n) => n.group === group.id)} isOnly={groups.length <= 2} act={act} />
        ))}
        {moves.map((m) => (
          <li class="row" key={m.id}>
            <code>{m.predicate}</code>{" "}
            {m.from === m.to ? `is joined with its next part in group ${m.to}` : `moves from group ${m.from} to ${m.to}`}
            {m.step && `: ${m.step}, ${formatBytes(m.bytes)}`}
            <button disabled={operatorRefusal.value !== ""} onClick={() => act(() => cancelMove(m.id))}>
              Cancel
            </button>
          </li>
        ))}
        {drains.map((o) => (
          <li class="row" key={o.id}>
            Node {o.node} is being drained. {o.reason}
          </li>
        ))}
        {joins.map((o) => (
          <li class="row" key={o.id}>
            <code>{o.predicate}</code> is being joined: {o.reason}
          </li>
        ))}
        {notes.map((note) => (
          <li class="row small dim" key={note}>
            Rebalancing: {note}
          </li>
        ))}
      </ul>
    </section>
  );
}

function GroupRow({ group, nodes, isOnly, act }: { group: Group; nodes: ClusterNode[]; isOnly: boolean; act: Act }) {
  return (
    <li class="group">
      <b>{group.id === 0 ? "Zeros" : `Group ${group.id}`}</b>
      <ul>
        {nodes.map((node) => (
          <NodeRow
            key={node.address}
            node={node}
            canDrain={node.kind === "alpha" && !(isOnly && nodes.length === 1)}
            canLead={nodes.length > 1 && node.kind === "alpha"}
            act={act}
          />
        ))}
      </ul>
      {group.id > 0 && (
        <span class="dim">
          {group.tablets} tablets, {formatBytes(group.bytes)}
        </span>
      )}
    </li>
  );
}

function NodeRow({ node, canDrain, canLead, act }: { node: ClusterNode; canDrain: boolean; canLead: boolean; act: Act }) {
  const state = [node.leader && "leads", node.learner && "learner", node.draining && "draining", node.unresponsive && "does not respond"]
    .filter(Boolean)
    .join(", ");
  return (
    <li class="row">
      <i class={`dot ${node.unresponsive ? "off" : ""}`} />
      <span>
        {node.kind} {node.id}
      </span>{" "}
      <span class={node.unresponsive ? "bad" : "dim"}>{state}</span> <span class="small dim">{node.address}</span>
      {canLead && !node.leader && !node.learner && !node.unresponsive && (
        <button disabled={operatorRefusal.value !== ""} onClick={() => act(() => makeLeader(node.group, node.id))}>
          Let lead
        </button>
      )}
      {canDrain && (
        <button disabled={operatorRefusal.value !== ""} onClick={() => act(() => drain(node.id, !node.draining))}>
          {node.draining ? "End draining" : "Drain"}
        </button>
      )}
    </li>
  );
}

/** AddNode shows the command that makes a single node a cluster. */
function AddNode() {
  const [text, setText] = useState("");
  if (text === "")
    return (
      <button
        class="framed"
        onClick={() =>
          void commandToAdd().then(
            (c) => setText(c.command),
            (e: Error) => setText(e.message),
          )
        }
      >
        Add a node…
      </button>
    );
  return <code class="command">{text}</code>;
}

function RunningQueries({ queries, act }: { queries: RunningQuery[]; act: Act }) {
  return (
    <section class="panel" aria-label="Running queries">
      <div class="head">
        <h2>Running queries</h2>
      </div>
      <ul class="groups">
        {queries.map((q) => (
          <li class="row" key={q.id}>
            <code class="cut" title={q.text}>
              {q.text.replace(/\s+/g, " ")}
            </code>
            <span class="fill" />
            <span class="dim">
              {q.user} {(q.age_ms / 1000).toFixed(1)} s, {formatBytes(q.memory_bytes)}
            </span>
            <button class="danger" onClick={() => act(() => cancelQuery(q.id))}>
              Cancel
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function SitePanel({ sites }: { sites: Sites }) {
  return (
    <section class="panel" aria-label="Sites">
      <div class="head">
        <h2>Sites</h2>
      </div>
      <ul class="groups">
        {sites.topology
          .sites!.filter((s) => !s.removed)
          .map((site) => {
            const progress = sites.progress?.find((p) => p.site === site.name);
            const lag = progress?.received ? Math.max(0, Math.round((Date.now() - Date.parse(progress.received)) / 1000)) : undefined;
            return (
              <li class="row" key={site.id}>
                <i class={`dot ${progress?.error ? "off" : ""}`} />
                <b>{site.name}</b>
                <span class="dim">
                  {site.name === sites.site ? "this cluster" : `${progress?.merged.toLocaleString("en") ?? 0} values and edges merged`}
                  {lag !== undefined && `, ${lag} s behind`}
                  {site.leaving && ", leaving"}
                </span>
                {progress?.error && <span class="bad">{progress.error}</span>}
              </li>
            );
          })}
      </ul>
    </section>
  );
}
