// What the user did last. The tour follows it.
import { signal } from "../../lib/preact.js";

export type Activity = "selected" | "expanded" | "connected" | "previewed";

/** activity is the latest action, with its subject: the name of a node, or the text of a schema change. */
export const activity = signal<{ kind: Activity; subject: string } | undefined>(undefined);
