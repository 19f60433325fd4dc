// The address of the page. "#explore?node=0x1" is the page Explore with a parameter.
import { signal } from "../../lib/preact.js";

export interface Route {
  page: string;
  parameters: URLSearchParams;
}

function readAddress(): Route {
  const [page, query] = location.hash.slice(1).split("?", 2);
  return { page: page || "query", parameters: new URLSearchParams(query) };
}

export const route = signal<Route>(readAddress());
addEventListener("hashchange", () => (route.value = readAddress()));

/** goTo opens a page. */
export function goTo(page: string, parameters: Record<string, string> = {}): void {
  location.hash = addressOf(page, parameters);
}

/** setAddress changes the address of the page without a new entry in the browser's history. */
export function setAddress(page: string, parameters: Record<string, string> = {}): void {
  history.replaceState(null, "", `#${addressOf(page, parameters)}`);
}

function addressOf(page: string, parameters: Record<string, string>): string {
  const query = new URLSearchParams(parameters).toString();
  return query ? `${page}?${query}` : page;
}
