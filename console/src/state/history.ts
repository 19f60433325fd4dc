// The queries that were run, and those that the user has saved. They stay in the browser.
import { signal } from "../../lib/preact.js";

export interface Entry {
  text: string;
  values: Record<string, string>;
  at: number; // the time, in milliseconds
  milliseconds?: number;
  error?: string;
  saved?: boolean;
}

const maxEntries = 500;

/** entries contains the history, the latest first. A text occurs once. */
export const entries = signal<Entry[]>([]);

const database = new Promise<IDBDatabase | undefined>((resolve) => {
  const request = indexedDB.open("dragg", 1);
  request.onupgradeneeded = () => request.result.createObjectStore("queries", { keyPath: "text" });
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => resolve(undefined); // private windows may have no database; the history then ends with the page
});

async function store(): Promise<IDBObjectStore | undefined> {
  return (await database)?.transaction("queries", "readwrite").objectStore("queries");
}

export async function loadHistory(): Promise<void> {
  const all = (await store())?.getAll();
  if (all) all.onsuccess = () => (entries.value = [...entries.value, ...(all.result as Entry[])].sort((a, b) => b.at - a.at));
}

/** remember puts a query at the top of the history. */
export async function remember(entry: Omit<Entry, "at">): Promise<void> {
  const old = entries.value.find((e) => e.text === entry.text);
  await put({ ...entry, at: Date.now(), saved: old?.saved });
}

export async function setSaved(text: string, values: Record<string, string>, saved: boolean): Promise<void> {
  const old = entries.value.find((e) => e.text === text);
  await put({ ...(old ?? { text, values, at: Date.now() }), saved });
}

async function put(entry: Entry): Promise<void> {
  const all = [entry, ...entries.value.filter((e) => e.text !== entry.text)].sort((a, b) => b.at - a.at);
  const old = all.filter((e) => !e.saved).slice(maxEntries);
  entries.value = all.filter((e) => !old.includes(e));
  const target = await store();
  target?.put(entry);
  for (const e of old) target?.delete(e.text);
}
