import { h } from "../../lib/preact.js";
import { formatTime } from "../parts/format.ts";
import { List, OperationsPage, useLive } from "../parts/operations.tsx";
import { runOwnQuery } from "../server/query.ts";

/** Adapter is the state that an adapter stores in the graph; see adapter/state.go. */
type Adapter = { name: string; position?: string; error?: string; time?: string; written?: string; stopped?: string };

/** Refusal is a row that one side has refused. */
type Refusal = { table: string; key: string; by: string; reason: string; since: string };

const stoppedAfter = 60_000; // milliseconds without a write

async function fetchAdapters(): Promise<{ adapters: Adapter[]; refusals: string[][] }> {
  const fields = ["name", "position", "error", "time", "written", "stopped"].map((name) => `${name}: adapter.${name}`).join(" ");
  const { data } = await runOwnQuery(`{ adapters(func: has(adapter.name)) { ${fields} }
    refusals(func: has(adapter.refusal), first: 100) { of: adapter.refusal_of text: adapter.refusal } }`);
  const refusals = (data.refusals ?? []).map(({ of, text }) => {
    const r = JSON.parse(String(text)) as Refusal;
    return [String(of), r.table, r.key, `${r.by}: ${r.reason}`, formatTime(r.since)];
  });
  return { adapters: (data.adapters ?? []) as Adapter[], refusals };
}

function stateOf({ error, position, written = "", stopped }: Adapter) {
  const problem = error || ((stopped === written || (position && !(Date.now() - Date.parse(written) < stoppedAfter))) && "stopped");
  return problem ? <span class="bad">{problem}</span> : position ? "running" : "copying";
}

/** AdaptersPage shows the adapters to other databases, as far as the user may read their predicates. */
export function AdaptersPage() {
  const live = useLive(fetchAdapters, 5);
  const rows = live.value?.adapters.map((a) => [a.name, stateOf(a), formatTime(a.time), formatTime(a.written), <code>{a.position}</code>]);
  return (
    <OperationsPage title="Adapters" live={live}>
      <List
        title="Adapters"
        columns={["Name", "State", "Last change received", "Last write", "Position"]}
        rows={rows}
        empty="No adapter that you may see connects another database. Start one with dragg adapter run."
      />
      {rows?.[0] && (
        <List
          title="Rows that are set aside"
          columns={["Adapter", "Table", "Key", "Refused by", "Since"]}
          rows={live.value!.refusals}
          empty="None."
        >
          <p class="notice small dim">Up to 100 rows. dragg adapter status --json lists all.</p>
        </List>
      )}
    </OperationsPage>
  );
}
