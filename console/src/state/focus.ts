import { signal } from "../../lib/preact.js";

/** wantedFocus names the part of the page that takes the focus as soon as it exists. That part resets the signal. */
export const wantedFocus = signal<"editor" | "graph" | undefined>(undefined);
