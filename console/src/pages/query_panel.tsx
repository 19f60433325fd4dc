import { computed, h, useEffect, useMemo, useState } from "../../lib/preact.js";
import { countsByLine } from "../answer/plan.ts";
import * as cypherWords from "../cypher/complete.ts";
import { isCypher, keywords, tokenAt } from "../cypher/read.ts";
import { check } from "../dql/check.ts";
import { explain, suggest } from "../dql/complete.ts";
import { read } from "../dql/read.ts";
import { callables, loadCallables } from "../server/cypher.ts";
import { isMutation, parametersOf } from "../state/language.ts";
import type { Editor, Mark } from "../widgets/editor.ts";
import { entries, setSaved } from "../state/history.ts";
import { EditorView } from "../parts/editor_view.tsx";
import { HistoryList } from "../parts/history_list.tsx";
import { ServerError } from "../server/http.ts";
import { schema, schemaLoaded } from "../server/schema.ts";
import { current, currentRun, edit, linkTo, openText, run } from "../state/workspace.ts";
import { chosenView } from "./result_panel.tsx";

const currentText = computed(() => current.value.text);
let editor: Editor | undefined;

/** goToLine selects a line of the query. */
export function goToLine(line: number): void {
  const lines = current.value.text.split("\n");
  const from = lines.slice(0, line - 1).reduce((n, l) => n + l.length + 1, 0);
  const indent = /^\s*/.exec(lines[line - 1] ?? "")![0].length;
  editor?.select(from + indent, from + (lines[line - 1]?.length ?? 0));
}

/** QueryPanel has the editor, the parameters of the query and the history. */
export function QueryPanel() {
  const query = current.value;
  const { error, text, result } = currentRun.value;
  const isChange = isMutation(query.text);
  const inCypher = isCypher(query.text);
  useEffect(() => void (inCypher && loadCallables().catch(() => {})), [inCypher]); // the other words are suggested without them
  const isSame = text === query.text; // the run belongs to this text
  const marks = useMemo(() => {
    const own = schemaLoaded.value && !isChange && !inCypher ? check(query.text, schema.value) : [];
    return error instanceof ServerError && isSame ? [...own, ...markOf(error, text)] : own;
  }, [error, query.text, schema.value]);
  const counts = useMemo(
    () => (isSame && result && !error ? countsByLine(result.plan, result.data) : new Map<number, number>()),
    [result, isSame, error],
  );
  const explainPlan = () => {
    chosenView.value = "Plan";
    void run(true);
  };
  return (
    <section class="panel" aria-label="Query">
      <EditorView
        text={currentText}
        label="DQL or Cypher"
        cypher={{ isCypher, keywords }}
        marks={marks}
        counts={counts}
        onChange={(text) => edit({ text })}
        onRun={() => void run()}
        suggest={(text, at) =>
          isCypher(text) ? cypherWords.suggest(text, at, schema.value, callables.value) : suggest(text, at, schema.value)
        }
        explain={(text, at) => (isCypher(text) ? cypherWords.explain(text, at, callables.value) : explain(text, at, schema.value))}
        onReady={(e) => (editor = e)}
      />
      <Parameters />
      <div class="bar">
        <button class="run" onClick={() => void run()}>
          {isChange ? "Preview" : "Run"} <kbd>Ctrl ↵</kbd>
        </button>
        {!isChange && <button onClick={explainPlan}>Explain</button>}
        <span class="fill" />
        <SaveButton />
        <CopyButton />
      </div>
      <HistoryList current={query.text} open={(entry) => openText(entry.text, entry.values)} />
    </section>
  );
}

/** Parameters has a field for each variable that the query declares. */
function Parameters() {
  const { text, values } = current.value;
  const parameters = useMemo(() => parametersOf(text), [text]);
  return (
    <div class="parameters">
      {parameters.map(({ name, type, initial, required }) => (
        <label key={name}>
          <code>{name}</code>
          <input
            value={values[name] ?? ""}
            placeholder={initial}
            required={required}
            spellcheck={false}
            inputMode={type === "int" || type === "float" ? "decimal" : undefined}
            onInput={(e) => edit({ values: { ...current.value.values, [name]: e.currentTarget.value } })}
            onKeyDown={(e) => e.key === "Enter" && !e.ctrlKey && !e.metaKey && void run()}
          />
          <span class="small dim">{type}</span>
        </label>
      ))}
    </div>
  );
}

function SaveButton() {
  const { text, values } = current.value;
  const isSaved = entries.value.some((e) => e.text === text && e.saved);
  return (
    <button disabled={text.trim() === ""} aria-pressed={isSaved} onClick={() => void setSaved(text, values, !isSaved)}>
      {isSaved ? "Saved ★" : "Save"}
    </button>
  );
}

function CopyButton() {
  const [copied, setCopied] = useState("");
  const link = linkTo(current.value);
  return (
    <button onClick={() => void navigator.clipboard.writeText(link).then(() => setCopied(link))}>
      {copied === link ? "Copied" : "Copy link"}
    </button>
  );
}

/** markOf returns the word at the place that an error names. */
function markOf(error: ServerError, text: string): Mark[] {
  if (error.line === 0) return [];
  if (isCypher(text)) return [{ ...tokenAt(text, error.line, error.column), severity: "error", message: error.message }];
  const lines = text.split("\n");
  const start = lines.slice(0, error.line - 1).reduce((n, l) => n + l.length + 1, 0);
  const from = Math.max(0, Math.min(start + Math.max(0, error.column - 1), text.length - 1));
  const token = read(text).tokens.find((t) => t.from <= from && from < t.to);
  return [{ from: token?.from ?? from, to: token?.to ?? from + 1, severity: "error", message: error.message }];
}
