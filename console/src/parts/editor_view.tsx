import { effect, h, type ReadonlySignal, useEffect, useLayoutEffect, useRef } from "../../lib/preact.js";
import type { Editor, EditorOptions, Mark } from "../widgets/editor.ts";
import { wantedFocus } from "../state/focus.ts";

interface Properties extends Omit<EditorOptions, "text"> {
  text: ReadonlySignal<string>; // a signal, because a later update could replace what was typed since
  marks: Mark[];
  counts: Map<number, number>;
  onReady?: (editor: Editor) => void;
}

/** EditorView loads the editor. Until it is there, a plain field takes the text. Ctrl Enter runs it from anywhere on the page. */
export function EditorView(properties: Properties) {
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | undefined>(undefined);
  const latest = useRef(properties);
  latest.current = properties;
  const { text, marks, counts } = properties;

  useEffect(() => {
    let isCurrent = true;
    let stop = () => {};
    void import("../widgets/editor.ts").then(({ createEditor }) => {
      if (!isCurrent || !host.current) return;
      const field = host.current.querySelector("textarea")!;
      const wasFocused = document.activeElement === field;
      editor.current = createEditor(host.current, {
        ...latest.current,
        text: text.value,
        onChange: (t) => latest.current.onChange(t),
        onRun: () => latest.current.onRun(),
        suggest: (t, at) => latest.current.suggest(t, at),
        explain: (t, at) => latest.current.explain(t, at),
      });
      editor.current.setMarks(latest.current.marks);
      if (wasFocused) editor.current.select(field.selectionStart, field.selectionEnd);
      stop = effect(() => editor.current!.setText(text.value));
      latest.current.onReady?.(editor.current);
    });
    return () => {
      isCurrent = false;
      stop();
    };
  }, []);
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
      if (document.querySelector("dialog[open]")) return;
      event.preventDefault();
      latest.current.onRun();
    };
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  }, []);
  useLayoutEffect(() => {
    if (wantedFocus.value !== "editor") return;
    wantedFocus.value = undefined;
    (editor.current ?? host.current!.querySelector("textarea")!).focus();
  }, [wantedFocus.value]);
  useEffect(() => editor.current?.setMarks(marks), [marks]);
  useEffect(() => editor.current?.setCounts(counts), [counts]);

  return (
    <div class="editor" ref={host}>
      <textarea aria-label={properties.label} value={text.value} onInput={(e) => properties.onChange(e.currentTarget.value)} />
    </div>
  );
}
