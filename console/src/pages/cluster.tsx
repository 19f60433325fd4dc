import { h, useState } from "../../lib/preact.js";
import { EventList } from "../parts/event_list.tsx";
import { formatBytes, formatTime } from "../parts/format.ts";
import { HistoryCharts } from "../parts/history_charts.tsx";
import { type Act, List, OperationsPage, useLive } from "../parts/operations.tsx";
import { capitalize, headlineOf } from "../parts/outage_strip.tsx";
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
  isDown,
  makeLeader,
  rebalance,
  rolesOf,
  withOutages,
} from "../server/cluster.ts";
import { fetchMeasurements, type Measurements, reportOf } from "../server/measurements.ts";
import { outageOf, outages } from "../server/outages.ts";
import { operatorRefusal } from "../server/permissions.ts";

/** ClusterPage shows the nodes, groups, tablets and sites, and changes them. */
export function ClusterPage() {
  const live = useLive(fetchCluster);
  const measured = useLive(fetchMeasurements, 5);
  const { act } = live;
  const state = live.error || outageOf(0) ? undefined : live.value; // an earlier state would say that all nodes respond
  return (
    <OperationsPage title="Cluster" live={live}>
      {operatorRefusal.value && <p class="panel notice dim">{operatorRefusal.value}</p>}
      {state && <GroupPanel state={state} measured={measured.value} act={act} />}
      {!state && (live.error || outageOf(0)) && measured.value && <LastReports measured={measured.value} />}
      <EventList now={measured.value?.time} />
      <HistoryCharts
        live={measured}
        note="Up to the last hour of the whole cluster. Lag, processor and memory are those of the node with the highest value."
      />
      {state && state.queries.length > 0 && <RunningQueries queries={state.queries} act={act} />}
      {state && state.sites.topology.sites?.length ? <SitePanel sites={state.sites} /> : null}
      {state && <TabletList state={state} act={act} />}
    </OperationsPage>
  );
}

interface Shared {
  measured?: Measurements;
  act: Act;
}

function GroupPanel({ state, measured, act }: { state: ClusterState } & Shared) {
  const { groups, moves, operations, plan } = state;
  const nodes = withOutages(state.nodes);
  const hasOutage = outages.value.length > 0;
  const silent = nodes.filter((n) => n.unresponsive).length;
  const drains = operations.filter((o) => o.kind === "drain" && o.state === "running");
  const joins = operations.filter((o) => o.kind === "join");
  const notes = groups.length > 2 ? [...plan.notes, ...plan.waiting] : [];
  return (
    <section class="panel" aria-label="Groups">
      <div class="head wrap">
        <h2>
          {silent === 0 ? (
            "All nodes respond"
          ) : (
            <span class="bad">
              {hasOutage && `${capitalize(headlineOf(outages.value))}: `}
              {silent} of {nodes.length} nodes {silent === 1 ? "does" : "do"} not respond
            </span>
          )}
        </h2>
        <span class="fill" />
        {!hasOutage && <AddNode />}
        {!hasOutage && nodes.length > 2 && plan.moves.length > 0 && (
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
        )}
      </div>
      <ul class="groups">
        {groups.map((group) => (
          <GroupRow
            key={group.id}
            group={group}
            nodes={nodes.filter((n) => n.group === group.id)}
            isOnly={groups.length <= 2}
            measured={measured}
            act={act}
          />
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

/** LastReports lists the nodes while no Zero knows the state of the cluster. */
function LastReports({ measured }: { measured: Measurements }) {
  const rows = measured.nodes.map((r) => [
    <a class="button" href={`#node?kind=${r.kind}&id=${r.id}`}>
      {r.kind} {r.id}
    </a>,
    r.version,
    <span class={Date.parse(measured.time) - Date.parse(r.reported_at) > 15_000 ? "bad" : ""}>
      {formatTime(r.reported_at, measured.time)}
    </span>,
  ]);
  return <List title="Nodes" columns={["Node", "Version", "Last report"]} rows={rows} empty="No node has reported." />;
}

function sizeOf({ tablets, bytes, unknown_sizes: unknown = 0 }: Group): string {
  if (unknown === 0) return formatBytes(bytes);
  return unknown === tablets || bytes === 0 ? "size unknown" : `at least ${formatBytes(bytes)}`;
}

function GroupRow({ group, nodes, isOnly, measured, act }: { group: Group; nodes: ClusterNode[]; isOnly: boolean } & Shared) {
  return (
    <li class="group">
      <b>
        {group.id === 0 ? "Zeros" : `Group ${group.id}`}
        {isDown(group) && <span class="bad"> has no {outageOf(group.id) ? "majority" : "leader"}</span>}
      </b>
      <ul>
        {nodes.map((node) => (
          <NodeRow
            key={node.address}
            node={node}
            measured={measured}
            canDrain={node.kind === "alpha" && (node.draining || !isDown(group)) && !(isOnly && nodes.length === 1)}
            canLead={nodes.length > 1 && node.kind === "alpha" && !isDown(group)}
            canReplace={!isDown(group)}
            act={act}
          />
        ))}
      </ul>
      {group.id > 0 && (
        <span class="dim">
          {group.tablets} {group.tablets === 1 ? "tablet" : "tablets"}, {sizeOf(group)}
        </span>
      )}
    </li>
  );
}

interface NodeProperties extends Shared {
  node: ClusterNode;
  canDrain: boolean;
  canLead: boolean;
  canReplace: boolean;
}

function NodeRow({ node, canDrain, canLead, canReplace, measured, act }: NodeProperties) {
  const page = `#node?kind=${node.kind}&id=${node.id}`;
  const report = reportOf(measured, node);
  return (
    <li class="row wrap">
      <i class={`dot ${node.unresponsive ? "off" : ""}`} />
      <a class="button" href={page}>
        {node.kind} {node.id}
      </a>
      <span class="dim">{rolesOf(node)}</span>
      {node.unresponsive && (
        <span class="bad">does not respond{report && `; last report ${formatTime(report.reported_at, measured!.time)}`}</span>
      )}
      <span class="small dim">
        {node.address}, {node.version ?? "version unknown"}
      </span>
      {canLead && !node.leader && !node.learner && !node.unresponsive && (
        <button disabled={operatorRefusal.value !== ""} onClick={() => act(() => makeLeader(node.group, node.id))}>
          Let lead
        </button>
      )}
      {canReplace && node.unresponsive && (
        <a class="button" href={page}>
          Replace…
        </a>
      )}
      {canDrain && (!node.unresponsive || node.draining) && (
        <button disabled={operatorRefusal.value !== ""} onClick={() => act(() => drain(node.id, !node.draining))}>
          {node.draining ? "End draining" : "Drain"}
        </button>
      )}
    </li>
  );
}

/** AddNode shows the command that starts another Alpha. */
function AddNode() {
  const [text, setText] = useState("");
  if (text === "")
    return (
      <button
        class="framed"
        onClick={() =>
          void commandToAdd().then(
            (c) => setText(`${c.command}\n# ${c.note}`),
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
