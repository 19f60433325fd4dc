import { effect, h, type ReadonlySignal, useEffect, useRef } from "../../lib/preact.js";
import type { Editor, EditorOptions, Mark } from "../widgets/editor.ts";

interface Properties extends Omit<EditorOptions, "text"> {
  text: ReadonlySignal<string>; // a signal, because a later update could replace what was typed since
  marks: Mark[];
  counts: Map<number, number>;
  onReady?: (editor: Editor) => void;
}

/** EditorView loads the editor. Until it is there, a plain field takes the text. */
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
  useEffect(() => editor.current?.setMarks(marks), [marks]);
  useEffect(() => editor.current?.setCounts(counts), [counts]);

  return (
    <div class="editor" ref={host}>
      <textarea
        aria-label={properties.label}
        value={text.value}
        onInput={(e) => properties.onChange(e.currentTarget.value)}
        onKeyDown={(e) => e.key === "Enter" && (e.ctrlKey || e.metaKey) && properties.onRun()}
      />
    </div>
  );
}
