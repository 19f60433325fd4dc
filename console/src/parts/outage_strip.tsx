import { h } from "../../lib/preact.js";
import type { Outage } from "../server/outages.ts";

const listOf = (ids: number[]) => new Intl.ListFormat("en-GB").format(ids.map(String));

/** headlineOf names the groups without a majority. */
export function headlineOf(all: Outage[]): string {
  const groups = all.map((o) => o.group).filter((id) => id > 0);
  const names = [groups.length < all.length && "the Zeros", groups.length > 0 && `group${groups.length > 1 ? "s" : ""} ${listOf(groups)}`];
  return `${names.filter(Boolean).join(" and ")} ${all.length === 1 && groups.length === 1 ? "has" : "have"} no majority`;
}

export const capitalize = (text: string) => text.replace(/^./, (first) => first.toUpperCase());

/** adviceOn returns the nodes to start so that a group has a majority again. */
function adviceOn({ group, voters, unresponsive }: Outage): string {
  const kind = group === 0 ? "Zero" : "Alpha";
  if (unresponsive.length === 1) return `${kind} ${unresponsive[0]} does not respond: start it again with its directory.`;
  const needed = Math.floor(voters / 2) + 1 - (voters - unresponsive.length);
  const which = needed === unresponsive.length ? "them" : `at least ${needed === 1 ? "one" : needed} of them`;
  return `${kind}s ${listOf(unresponsive)} do not respond: start ${which} again with ${needed === 1 ? "its directory" : "their directories"}.`;
}

/** OutageStrip says which groups have no majority, what fails, and what to do. */
export function OutageStrip({ all }: { all: Outage[] }) {
  return (
    <div class="strip outage" role="alert">
      <p>
        <b>{capitalize(headlineOf(all))}.</b>{" "}
        {all[0]!.group === 0
          ? "No transaction can begin or commit; only best-effort reads may work."
          : `Writes and strong reads of ${all.length === 1 ? "its" : "their"} predicates fail.`}
      </p>
      <p>
        {all.slice(0, 3).map(adviceOn).join(" ")} If the nodes run, check the network between them and {location.hostname}. Do not remove
        them or delete their directories. If the directories are lost, use <code>dragg recover</code> or restore a backup.
      </p>
    </div>
  );
}
