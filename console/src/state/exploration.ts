// A graph that grows while the user clicks.
import { signal } from "../../lib/preact.js";
import { activity } from "./activity.ts";
import { emptyGraph, type Graph, type GraphNode, groupOf, merge, without } from "../answer/graph.ts";
import { type Details, fetchConnection, fetchDetails, fetchNeighbours, fetchTypes, pageSize } from "./explore.ts";
import { nameFields } from "../server/find.ts";
import { quoteName } from "../server/schema.ts";

/** Walk is an edge that was followed from a node. */
interface Walk {
  uid: string;
  edge: string;
}

export class Exploration {
  readonly graph = signal<Graph>(emptyGraph);
  /** selected contains the selected node, after another one that the user has marked before. */
  readonly selected = signal<string[]>([]);
  readonly details = signal<Details | undefined>(undefined);
  readonly crumbs = signal<GraphNode[]>([]);
  readonly notice = signal("");
  private connection = ""; // the query that found the latest connection; "" after the user has followed another edge
  private walks: Walk[] = [];
  private roots: string[] = [];
  private offsets = new Map<string, number>();

  constructor(graph: Graph = emptyGraph) {
    this.graph.value = graph;
  }

  /** complete reads the types and names that the graph lacks. */
  async complete(): Promise<void> {
    const unknown = [...this.graph.value.nodes.values()].filter((n) => !n.type || n.label === n.uid).map((n) => n.uid);
    if (unknown.length > 0 && unknown.length <= 5000) this.add(await fetchTypes(unknown), []);
  }

  private add(nodes: GraphNode[], edges: Parameters<typeof merge>[2]): void {
    this.graph.value = merge(this.graph.value, nodes, edges);
  }

  /** show adds a node and selects it. */
  async show(uid: string): Promise<void> {
    if (!this.graph.value.nodes.has(uid)) {
      this.roots.push(uid);
      this.add(await fetchTypes([uid]), []);
    }
    await this.select(uid);
  }

  /** select selects a node. The one before it remains marked, so that the user can ask how they are connected. */
  async select(uid?: string): Promise<void> {
    this.notice.value = "";
    const other = this.selected.value.filter((s) => s !== uid && this.graph.value.nodes.has(s)).slice(-1);
    this.selected.value = uid ? [...other, uid] : [];
    const node = uid && this.graph.value.nodes.get(uid);
    if (!node) {
      this.details.value = undefined;
      return;
    }
    this.crumbs.value = [...this.crumbs.value.filter((c) => c.uid !== uid), node].slice(-8);
    const details = await fetchDetails(uid);
    if (this.selected.value.at(-1) === uid) this.details.value = details;
    activity.value = { kind: "selected", subject: node.label };
  }

  /** expand adds neighbours of a node: the next ones over the given edge or, without an edge, the first ones over every edge. */
  async expand(uid: string, edge?: string): Promise<void> {
    const details = this.details.value?.node.uid === uid ? this.details.value : await fetchDetails(uid);
    const edges = edge ? [edge] : details.edges.map(([name]) => name);
    const offset = edge ? (this.offsets.get(`${uid} ${edge}`) ?? 0) : 0;
    const { nodes, edges: found } = await fetchNeighbours(uid, edges, offset);
    for (const name of edges) {
      if (!this.walks.some((w) => w.uid === uid && w.edge === name)) this.walks.push({ uid, edge: name });
      this.offsets.set(`${uid} ${name}`, offset + pageSize);
    }
    this.add(nodes, found);
    this.connection = "";
    activity.value = { kind: "expanded", subject: this.graph.value.nodes.get(uid)?.label ?? uid };
  }

  /** shown returns the number of neighbours over an edge that were added. */
  shown = (uid: string, edge: string) => this.offsets.get(`${uid} ${edge}`) ?? 0;

  hide(uid: string): void {
    this.graph.value = without(this.graph.value, uid);
    void this.select();
  }

  /** connect adds the shortest paths between the two selected nodes. */
  async connect(): Promise<void> {
    const [from, to] = this.selected.value as [string, string];
    const { nodes, edges, text } = await fetchConnection(from, to);
    this.add(nodes, edges);
    const label = (uid: string) => this.graph.value.nodes.get(uid)?.label ?? uid;
    this.selected.value = [from, to];
    activity.value = { kind: "connected", subject: `${label(from)}, ${label(to)}` };
    const between = nodes.filter((n) => n.uid !== from && n.uid !== to);
    this.connection = `# How are ${label(from)} and ${label(to)} connected?\n${text}\n`;
    const pair = `${label(from)} and ${label(to)}`;
    this.notice.value =
      edges.length === 0
        ? `No path connects ${pair}.`
        : between.length === 0
          ? `${pair} are neighbours: ${edges.map((e) => e.name).join(", ")}.`
          : `${pair} are connected through ${listByGroup(between)}.`;
  }

  clear(): void {
    [this.walks, this.roots] = [[], []];
    this.offsets.clear();
    this.connection = "";
    [this.graph.value, this.crumbs.value] = [emptyGraph, []];
    void this.select();
  }

  /** queryText returns the followed edges as a query. */
  queryText(): string {
    if (this.connection) return this.connection;
    const write = (uid: string, depth: number, above: string[]): string => {
      const indent = "  ".repeat(depth);
      const fields = [`${indent}${nameFields()}`];
      for (const { edge } of this.walks.filter((w) => w.uid === uid)) {
        const next = this.neighbours(uid, edge).find((n) => !above.includes(n) && this.walks.some((w) => w.uid === n));
        fields.push(`${indent}${quoteName(edge)} {\n${write(next ?? "", depth + 1, [...above, uid])}\n${indent}}`);
      }
      return fields.join("\n");
    };
    const roots = this.roots.length > 0 ? this.roots : this.selected.value;
    return `# Explored from ${roots.map((r) => this.graph.value.nodes.get(r)?.label ?? r).join(", ")}
{\n${roots.map((uid, i) => `  node${i || ""}(func: uid(${uid})) {\n${write(uid, 2, [])}\n  }`).join("\n")}\n}\n`;
  }

  private neighbours(uid: string, edge: string): string[] {
    const isBackward = edge.startsWith("~");
    const name = edge.replace(/^~/, "");
    return [...this.graph.value.edges.values()].flatMap((e) => {
      const [from, to] = isBackward ? [e.to, e.from] : [e.from, e.to];
      return e.name === name && from === uid ? [to] : [];
    });
  }
}

/** listByGroup names nodes, the smallest group first, because its nodes are the most specific. */
function listByGroup(nodes: GraphNode[]): string {
  const groups = new Map<string, string[]>();
  for (const n of nodes) groups.set(groupOf(n), [...(groups.get(groupOf(n)) ?? []), n.label]);
  return [...groups]
    .sort((a, b) => a[1].length - b[1].length)
    .map(
      ([group, labels]) => `${group}: ${labels.sort().slice(0, 5).join(", ")}${labels.length > 5 ? ` and ${labels.length - 5} more` : ""}`,
    )
    .join("; ");
}
