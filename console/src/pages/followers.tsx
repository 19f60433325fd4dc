// The pages for backups and feeds, which both follow the changes of the database.
import { h } from "../../lib/preact.js";
import { formatTime } from "../parts/format.ts";
import { Form, List, OperationsPage, Remove, useLive } from "../parts/operations.tsx";
import { change } from "../server/cluster.ts";
import { send } from "../server/http.ts";
import { operatorRefusal } from "../server/permissions.ts";

interface Follower {
  name: string;
  to: string;
  time?: string; // up to which it has all changes
  error?: string;
}

interface Schedule extends Follower {
  every: string;
  keep?: string;
  encryption_key?: string;
}

interface Feed extends Follower {
  namespace: number;
  format?: string;
  predicates?: string[];
  types?: string[];
}

const stateOf = (f: Follower) => (f.error ? <span class="bad">{f.error}</span> : "no error");

/** add adds a follower. The server would replace one with the same name, so the user must agree to that. */
async function add(path: string, old: Follower[] | undefined, body: Follower & Record<string, unknown>): Promise<void> {
  if (old?.some((f) => f.name === body.name) && !confirm(`Replace ${body.name}?`)) throw new Error("Nothing was changed.");
  await change("PUT", path, body);
}

/** BackupsPage lists, adds and removes the schedules of backups. */
export function BackupsPage() {
  const live = useLive(async () => (await send<{ backups: Schedule[] }>("/v1/backups")).backups);
  const rows = live.value?.map((b) => [
    b.name,
    <code>{b.to}</code>,
    b.every,
    b.keep ?? "forever",
    b.encryption_key ?? "none",
    b.error === "the first backup is not complete" ? "" : formatTime(b.time),
    stateOf(b),
    operatorRefusal.value ? (
      ""
    ) : (
      <Remove
        name={b.name}
        effect="Its backups are not deleted."
        remove={() => live.act(() => change("DELETE", `backups/${encodeURIComponent(b.name)}`))}
      />
    ),
  ]);
  return (
    <OperationsPage title="Backups" live={live}>
      <List
        title="Backup schedules"
        columns={["Name", "Destination", "Every", "Kept", "Key", "Backed up until", "State", "Action"]}
        rows={rows}
        empty="The cluster makes no scheduled backups."
      >
        {operatorRefusal.value ? (
          <p class="notice dim">{operatorRefusal.value}</p>
        ) : (
          <Form
            action="Add schedule"
            act={live.act}
            fields={[
              ["Name", "hourly"],
              ["Destination", "/backups or s3://…"],
              ["Every", "1h"],
              ["Keep?", "720h"],
              ["Key file?", ""],
            ]}
            change={(name, to, every, keep, encryption_key) => add("backups", live.value, { name, to, every, keep, encryption_key })}
          />
        )}
      </List>
    </OperationsPage>
  );
}

/** FeedsPage lists, adds and removes the feeds that send changes to other systems. */
export function FeedsPage() {
  const live = useLive(async () => (await send<{ feeds: Feed[] }>("/v1/feeds")).feeds);
  const words = (text: string) => text.match(/[^\s,]+/g) ?? [];
  const rows = live.value?.map((f) => [
    f.name + (f.namespace ? ` (namespace ${f.namespace})` : ""),
    <code>{f.to}</code>,
    f.format ?? "transactions",
    [...(f.predicates ?? []), ...(f.types ?? [])].join(", ") || "everything",
    formatTime(f.time),
    stateOf(f),
    operatorRefusal.value ? (
      ""
    ) : (
      <Remove
        name={f.name}
        effect="Its position is lost."
        remove={() => live.act(() => change("DELETE", `feeds/${encodeURIComponent(f.name)}?namespace=${f.namespace}`))}
      />
    ),
  ]);
  return (
    <OperationsPage title="Feeds" live={live}>
      <List
        title="Feeds"
        columns={["Name", "Destination", "Format", "Content", "Sent until", "State", "Action"]}
        rows={rows}
        empty="No feed sends the changes to another system."
      >
        {operatorRefusal.value ? (
          <p class="notice dim">{operatorRefusal.value}</p>
        ) : (
          <Form
            action="Add feed"
            act={live.act}
            fields={[
              ["Name", "search"],
              ["Destination", "kafka://broker:9092/topic"],
              ["Format", ["transactions", "debezium", "dgraph"]],
              ["Predicates?", "name, age"],
              ["Types?", "Film"],
            ]}
            change={(name, to, format, predicates, types) =>
              add("feeds", live.value, { name, to, format, predicates: words(predicates), types: words(types) })
            }
          />
        )}
      </List>
    </OperationsPage>
  );
}
