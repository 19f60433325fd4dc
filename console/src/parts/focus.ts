import { type RefObject, signal, useEffect, useRef } from "../../lib/preact.js";

/** useFocus returns a reference to the element that gets the focus when it appears. */
export function useFocus<T extends HTMLElement>(): RefObject<T | null> {
  const element = useRef<T>(null);
  useEffect(() => element.current?.focus(), []);
  return element;
}

/** wantedFocus names the part of the page that takes the focus as soon as it exists. That part resets the signal. */
export const wantedFocus = signal<"editor" | "graph" | undefined>(undefined);
