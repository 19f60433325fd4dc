import { h, useMemo, useState } from "../../lib/preact.js";
import { type ClusterState, isDown, joinParts, moveTablet, pinTablet, type Tablet, type Group } from "../server/cluster.ts";
import { operatorRefusal } from "../server/permissions.ts";
import { isReserved } from "../server/schema.ts";
import { formatBytes } from "./format.ts";
import { Rows } from "./rows.tsx";

interface Properties {
  state: ClusterState;
  act: (change: () => Promise<object>) => void;
}

type Column = "predicate" | "group" | "bytes" | "load";
const columns: [Column, string][] = [
  ["predicate", "Tablet"],
  ["group", "Group"],
  ["bytes", "Size"],
  ["load", "Requests a second"],
];

/** TabletList shows all tablets, and moves, pins and joins them. */
export function TabletList({ state, act }: Properties) {
  const [wanted, setWanted] = useState("");
  const [order, setOrder] = useState<Column>("bytes");
  const groups = state.groups.filter((g) => g.id > 0);
  const shown = useMemo(() => {
    const matching = state.tablets.filter((t) => t.predicate.toLowerCase().includes(wanted.toLowerCase()) && !isReserved(t.predicate));
    return matching.sort((a, b) =>
      order === "predicate" ? a.predicate.localeCompare(b.predicate) : Number(b[order] ?? 0) - Number(a[order] ?? 0),
    );
  }, [state.tablets, wanted, order]);
  const header = (
    <div role="row" class="header tablet">
      {columns.map(([name, title]) => (
        <div
          role="columnheader"
          class={name === "bytes" || name === "load" ? "number" : ""}
          aria-sort={order === name ? (name === "predicate" ? "ascending" : "descending") : undefined}
        >
          <button onClick={() => setOrder(name)}>
            {title}
            {order === name && " ↓"}
          </button>
        </div>
      ))}
    </div>
  );
  return (
    <section class="panel tablets" aria-label="Tablets">
      <div class="head wrap">
        <h2>Tablets</h2>
        <input
          type="search"
          aria-label="Find a tablet"
          placeholder="Find a tablet"
          value={wanted}
          onInput={(e) => setWanted(e.currentTarget.value)}
        />
        <span class="dim">
          {shown.length}, without {state.tablets.filter((t) => isReserved(t.predicate)).length} of the system
        </span>
      </div>
      <Rows
        label="Tablets"
        count={shown.length}
        height={33}
        header={header}
        render={(i) => <Row key={shown[i]!.predicate} tablet={shown[i]!} groups={groups} act={act} />}
      />
    </section>
  );
}

function Row({ tablet: t, groups, act }: { tablet: Tablet; groups: Group[]; act: Properties["act"] }) {
  const isStuck = groups.some((g) => g.id === t.group && isDown(g)); // nothing can be copied from its group
  return (
    <div role="row" class="tablet">
      <div role="cell">
        <code>{t.predicate}</code>
        {t.predicate.includes("@") && (
          <button
            aria-label={`Join ${t.predicate} and the other parts`}
            disabled={operatorRefusal.value !== "" || isStuck}
            onClick={() => act(() => joinParts(t))}
          >
            Join parts
          </button>
        )}
      </div>
      <div role="cell">
        {groups.length > 1 && !t.moving_to ? (
          <select
            aria-label={`Group of ${t.predicate}`}
            disabled={operatorRefusal.value !== "" || t.pinned_to === t.group || isStuck}
            value={t.group}
            onChange={(e) => act(() => moveTablet(t, Number(e.currentTarget.value)))}
          >
            {groups.map((g) => (
              <option disabled={isDown(g)}>{g.id}</option>
            ))}
          </select>
        ) : t.moving_to && t.moving_to !== t.group ? (
          `${t.group} → ${t.moving_to}`
        ) : (
          t.group
        )}
        {(groups.length > 1 || t.pinned_to > 0) && (
          <button
            aria-label={`${t.pinned_to ? "Unpin" : "Pin"} ${t.predicate}`}
            title={t.pinned_to ? `Pinned to group ${t.pinned_to}` : "Keep it in this group"}
            disabled={operatorRefusal.value !== ""}
            onClick={() => act(() => pinTablet(t, !t.pinned_to))}
          >
            {t.pinned_to ? "Unpin" : "Pin"}
          </button>
        )}
      </div>
      <div role="cell" class="number">
        {t.bytes === null ? "unknown" : formatBytes(t.bytes)}
      </div>
      <div role="cell" class="number">
        {t.load?.toFixed(1)}
      </div>
    </div>
  );
}
