import { h, useState } from "../../lib/preact.js";
import { send } from "../server/http.ts";
import { formatTime } from "./format.ts";
import { useLive } from "./operations.tsx";

interface ClusterEvent {
  time: string;
  kind: string;
  text: string;
}

const badKinds = ["silent", "no_leader", "move_failed"];
const firstEvents = 5;

/** EventList shows what happened recently, the newest first. It also works while the Zeros have no majority. */
export function EventList({ now }: { now?: string }) {
  const live = useLive(async () => (await send<{ events: ClusterEvent[] }>("/v1/events")).events, 5);
  const [showsAll, setShowsAll] = useState(false);
  const events = live.value ?? [];
  return (
    <section class="panel" aria-label="Events">
      <div class="head">
        <h2>Recent events</h2>
        <span class="fill" />
        {events.length > firstEvents && (
          <button onClick={() => setShowsAll(!showsAll)}>{showsAll ? "Show fewer" : `Show all ${events.length}`}</button>
        )}
      </div>
      {live.error && <p class="notice bad">{live.error.message}</p>}
      <ul class="groups events">
        {events.slice(0, showsAll ? undefined : firstEvents).map((e) => (
          <li>
            <span class="dim">{formatTime(e.time, now)}</span>
            <span class={badKinds.includes(e.kind) ? "bad" : ""}>{e.text}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
