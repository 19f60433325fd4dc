// The permissions of the user. The server checks them; the page only hides actions that the server would refuse.
import { computed, signal } from "../../lib/preact.js";
import { send } from "./http.ts";
import { outageOf } from "./outages.ts";
import { operatorToken, session } from "./session.ts";

// Permissions, as the server numbers them.
export const canWrite = 2;
export const canAlter = 1;

/** rules contains the permissions of the user by predicate. It is undefined if everything is permitted. */
const rules = signal<ReadonlyMap<string, number> | undefined>(undefined);

/** isGuardian reports whether the user may change users and groups. */
export const isGuardian = signal(false);

interface Groups {
  data?: { getCurrentUser?: { groups?: { name: string; rules?: { predicate: string; permission: number }[] }[] } };
}

export async function loadPermissions(): Promise<void> {
  isGuardian.value = false;
  if (!session.value) {
    rules.value = undefined;
    return;
  }
  const query = "{ getCurrentUser { groups { name rules { predicate permission } } } }";
  const { data } = await send<Groups>("/admin", { type: "application/json", body: JSON.stringify({ query }) });
  const groups = data?.getCurrentUser?.groups ?? [];
  const sums = new Map<string, number>();
  for (const rule of groups.flatMap((g) => g.rules ?? [])) sums.set(rule.predicate, (sums.get(rule.predicate) ?? 0) | rule.permission);
  isGuardian.value = groups.some((g) => g.name === "guardians");
  rules.value = isGuardian.peek() ? undefined : sums;
}

/** may reports whether the user has a permission for a predicate, or for at least one if there is no name. */
export function may(permission: number, predicate?: string): boolean {
  if (!rules.value) return true;
  const own = predicate === undefined ? [...rules.value.values()] : [rules.value.get(predicate) ?? 0, rules.value.get("dgraph.all") ?? 0];
  return own.some((p) => (p & permission) !== 0);
}

const isLocal = /^(localhost|.*\.localhost|127\..*|\[::1\])$/.test(location.hostname);

/** operatorRefusal is the reason why the user cannot change the cluster, or "". */
export const operatorRefusal = computed(() => {
  if (outageOf(0)) return "The cluster cannot be changed until the Zeros have a majority.";
  if (session.value) return operatorToken.value === "" ? "Only guardians of namespace 0 can change the cluster." : "";
  return isLocal || location.protocol === "https:"
    ? ""
    : "Without access control, the cluster can only be changed from the machine of a node.";
});
