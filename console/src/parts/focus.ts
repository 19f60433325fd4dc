import { type RefObject, useEffect, useRef } from "../../lib/preact.js";

/** useFocus returns a reference to the element that gets the focus when it appears. */
export function useFocus<T extends HTMLElement>(): RefObject<T | null> {
  const element = useRef<T>(null);
  useEffect(() => element.current?.focus(), []);
  return element;
}
