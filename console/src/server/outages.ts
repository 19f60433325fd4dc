// The groups without a majority. The server finds them without the Zeros, and tells them to everybody.
import { signal } from "../../lib/preact.js";
import { connected, send } from "./http.ts";

/** Outage is a group of which no majority responds. Group 0 is the Zeros. */
export interface Outage {
  group: number;
  voters: number;
  unresponsive: number[];
}

export const outages = signal<Outage[]>([]);

/** outageOf returns the outage of a group, if it has one. */
export const outageOf = (group: number) => outages.value.find((o) => o.group === group);

/** watchOutages calls the server every three seconds while the page is visible, and every second after it stopped responding. */
export function watchOutages(): void {
  let seconds = 0;
  let isRunning = false;
  const load = async () => {
    isRunning = true;
    const found = await send<{ outages?: Outage[] }>("/outages", { signal: AbortSignal.timeout(30_000) }).catch((error: Error) => {
      if (error.name === "TimeoutError") connected.value = false; // after other failures, send has done this
    });
    isRunning = false;
    if (found?.outages && JSON.stringify(found.outages) !== JSON.stringify(outages.value)) outages.value = found.outages;
  };
  void load();
  setInterval(() => {
    seconds++;
    if (!document.hidden && !isRunning && (!connected.value || seconds % 3 === 0)) void load();
  }, 1000);
}
