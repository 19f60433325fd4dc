import { h, useState } from "../../lib/preact.js";
import { formatBytes, formatTime } from "../parts/format.ts";
import { HistoryCharts } from "../parts/history_charts.tsx";
import { type Act, OperationsPage, Remove, useLive } from "../parts/operations.tsx";
import { type ClusterNode, commandToAdd, fetchNodeList, type NodeList, removeNode, rolesOf, withOutages } from "../server/cluster.ts";
import { fetchMeasurements, type Report, reportOf } from "../server/measurements.ts";
import { outageOf } from "../server/outages.ts";
import { operatorRefusal } from "../server/permissions.ts";
import { route } from "../state/route.ts";

/** NodePage shows the Zero or Alpha that the address names, and replaces it. */
export function NodePage() {
  const [kind, id] = [route.value.parameters.get("kind") ?? "alpha", route.value.parameters.get("id") ?? ""];
  return <NodeView key={kind + id} kind={kind} id={id} />;
}

function NodeView({ kind, id }: { kind: string; id: string }) {
  const live = useLive(fetchNodeList);
  const measured = useLive(() => fetchMeasurements(kind, id), 5);
  const find = (nodes?: ClusterNode[]) => nodes?.find((n) => n.kind === kind && n.id === Number(id));
  const removed = find(live.value?.removed);
  const node = find(live.value && withOutages(live.value.nodes)) ?? removed;
  const report = reportOf(measured.value, { kind, id: Number(id) });
  const title = `${kind === "zero" ? "Zero" : "Alpha"} ${id}`;
  return (
    <OperationsPage title={title} live={live}>
      <section class="panel" aria-label="Node">
        <div class="head wrap">
          <h2>{title}</h2>
          <span class="dim">
            {node
              ? [node.address, node.group > 0 && `group ${node.group}`, rolesOf(node), removed && "removed"].filter(Boolean).join(", ")
              : live.value && "is no node of this cluster"}
          </span>
          {node?.unresponsive && <b class="bad">does not respond</b>}
        </div>
        {report ? (
          <dl class="facts">
            {factsOf(report, measured.value!.time).map(([name, value]) => (
              <div>
                <dt class="dim">{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        ) : (
          measured.value && <p class="notice dim">No report since the Zeros were started. Older versions send none.</p>
        )}
      </section>
      {node &&
        !outageOf(node.group) &&
        !outageOf(0) &&
        (node.unresponsive || removed || live.value!.nodes.some((n) => n.group === node.group && n !== node)) && (
          <Replacement node={node} all={live.value!} isRemoved={node === removed} act={live.act} />
        )}
      <HistoryCharts live={measured} isZero={kind === "zero"} note="Up to the last hour of this node." />
    </OperationsPage>
  );
}

const factsOf = (r: Report, now: string) => [
  ["Last report", formatTime(r.reported_at, now)],
  ["Started", formatTime(r.started_at, now)],
  ["Version", r.version],
  ["Memory", formatBytes(r.memory_bytes) + (r.memory_limit_bytes ? ` of ${formatBytes(r.memory_limit_bytes)}` : "")],
  ["Processors", `${r.processors_used.toFixed(2)} of ${r.processors} in use`],
  ["Disk", r.disk_bytes ? `${formatBytes(r.disk_free_bytes)} free of ${formatBytes(r.disk_bytes)}` : "unknown"],
  ["Lag", `${r.kind === "alpha" ? `${(r.lag_ms / 1000).toFixed(1)} s, ` : ""}${r.unapplied_entries} log entries to apply`],
];

/** Replacement removes a node, and then shows the command that starts its successor. */
function Replacement({ node, all, isRemoved, act }: { node: ClusterNode; all: NodeList; isRemoved: boolean; act: Act }) {
  const [start, setStart] = useState<{ command: string; note: string }>();
  const zeros = (nodes: ClusterNode[]) => nodes.filter((n) => n.kind === "zero");
  const id = 1 + Math.max(...zeros([...all.nodes, ...all.removed]).map((n) => n.id));
  const peers = zeros(all.nodes)
    .filter((n) => n.id !== node.id)
    .map((n) => n.address);
  const ofZero = {
    command: `dragg zero --idx ${id} --peer ${peers.join()} --my HOST:5080 --data DIR`,
    note: "Replace HOST with the name of the new machine, and DIR with an empty directory. Add the other flags of your Zeros, such as --bind and --certs.",
  };
  const showCommand = async () =>
    setStart(node.kind === "zero" ? ofZero : await commandToAdd({ group: node.group, learner: node.learner && !node.joining }));
  return (
    <section class="panel" aria-label="Replacement">
      <div class="head">
        <h2>Replace this node</h2>
      </div>
      <div class="notice">
        {start ? (
          <p role="status">
            The node is removed. Start its successor:{"\n"}
            <code class="command">{start.command}</code>
            {"\n"}
            {start.note}
          </p>
        ) : isRemoved ? (
          <button class="framed" onClick={() => act(showCommand)}>
            Show the command for its successor
          </button>
        ) : (
          <p>
            If its directory is intact, just start it again, also on another machine. Otherwise remove it, and you get the command for a new
            node. {operatorRefusal.value}
          </p>
        )}
        {!start && !isRemoved && !operatorRefusal.value && (
          <Remove
            name={`${node.kind} ${node.id}`}
            effect="It can never join again with its directory."
            remove={() => act(() => removeNode(node).then(showCommand))}
          />
        )}
      </div>
    </section>
  );
}
