import { h, signal, useEffect, useMemo, useState } from "../../lib/preact.js";
import { explain, suggest, targetOf } from "../graphql/complete.ts";
import type { Mark } from "../widgets/editor.ts";
import { EditorView } from "../parts/editor_view.tsx";
import { JSONView } from "../parts/json_view.tsx";
import { ServerError } from "../server/http.ts";
import { type API, type Answer, api, loadAPI, proposeSchema, readSchema, runGraphQL, writeSchema } from "../server/graphql.ts";

const key = "dragg.graphql";
const stored = JSON.parse(localStorage.getItem(key) ?? "{}") as { text?: string; variables?: string };
const text = signal(stored.text ?? "");
const variables = signal(stored.variables ?? "");

const views = ["Result", "Types", "Schema"] as const;
const view = signal<(typeof views)[number]>("Result");
const shownType = signal("Query");

const result = signal<{ answer?: Answer; error?: Error; text?: string }>({});

const save = () => localStorage.setItem(key, JSON.stringify({ text: text.value, variables: variables.value }));

async function run(): Promise<void> {
  view.value = "Result";
  try {
    result.value = { answer: await runGraphQL(text.value, JSON.parse(variables.value.trim() || "{}")) };
  } catch (error) {
    result.value = { error: error as Error, text: text.value };
  }
}

/** marksOf returns the word at the place that the error of the latest run names. */
function marksOf(): Mark[] {
  const { error, text: ran = "" } = result.value;
  if (!(error instanceof ServerError) || error.line === 0 || ran !== text.value) return [];
  const from =
    ran
      .split("\n")
      .slice(0, error.line - 1)
      .join("\n").length +
    Math.min(error.line - 1, 1) +
    error.column -
    1;
  const word = /^[\p{L}\p{N}_]+/u.exec(ran.slice(from))?.[0] ?? " ";
  return [{ from, to: from + word.length, severity: "error", message: error.message }];
}

/** GraphQLPage runs GraphQL operations, shows the types of the API, and changes its schema. */
export function GraphQLPage() {
  const [failure, setFailure] = useState("");
  useEffect(() => void loadAPI().catch((e: Error) => setFailure(e.message)), []);
  const shown = api.value === null ? "Schema" : view.value;
  const none = useMemo(() => new Map<number, number>(), []);
  const marks = useMemo(marksOf, [result.value, text.value]);
  const withAPI =
    <T,>(f: (text: string, at: number, api: API) => T) =>
    (t: string, at: number) =>
      api.value ? f(t, at, api.value) : undefined;
  return (
    <main class="query">
      <h1 class="hidden">GraphQL</h1>
      <section class="panel" aria-label="Operation">
        <EditorView
          text={text}
          label="GraphQL"
          isGraphQL
          marks={marks}
          counts={none}
          onChange={(t) => ((text.value = t), save())}
          onRun={() => void run()}
          suggest={withAPI(suggest)}
          explain={withAPI(explain)}
        />
        <div class="parameters">
          <textarea
            class="mono"
            aria-label="Variables"
            placeholder='Variables, such as {"name": "Aurora"}'
            rows={3}
            value={variables.value}
            spellcheck={false}
            onInput={(e) => ((variables.value = e.currentTarget.value), save())}
          />
        </div>
        <div class="bar">
          <button class="run" disabled={!api.value} onClick={() => void run()}>
            Run <kbd>Ctrl ↵</kbd>
          </button>
        </div>
      </section>
      <section class="panel" aria-label="Result">
        <div class="head wrap">
          <div class="views" role="tablist" aria-label="View">
            {views.map((name) => (
              <button
                role="tab"
                aria-selected={shown === name}
                disabled={!api.value && name !== "Schema"}
                onClick={() => (view.value = name)}
              >
                {name}
              </button>
            ))}
          </div>
          <span class="fill" />
          {shown === "Result" && result.value.answer && (
            <p class="summary" role="status">
              in <b>{result.value.answer.milliseconds.toFixed(1)} ms</b>
            </p>
          )}
        </div>
        {failure && (
          <p class="notice error" role="alert">
            {failure}
          </p>
        )}
        <div class="result">
          {shown === "Result" && <ResultView />}
          {shown === "Types" && api.value && <TypeView api={api.value} />}
          {shown === "Schema" && <SchemaView />}
        </div>
      </section>
    </main>
  );
}

function ResultView() {
  const { answer, error } = result.value;
  const messages = error ? [error.message] : (answer?.errors ?? []).map((e) => e.message);
  if (!answer && !error)
    return (
      <div class="empty">
        <h2>Ask the GraphQL API</h2>
        <p class="dim">Write an operation. Ctrl Space suggests what can follow, and Types describes everything.</p>
      </div>
    );
  return (
    <div class="view">
      {messages.map((message) => (
        <p class="notice error" role="alert">
          {message}
        </p>
      ))}
      {answer && <JSONView data={answer.data} withUids />}
    </div>
  );
}

/** TypeView describes a type. The types of its fields are links. */
function TypeView({ api }: { api: API }) {
  const type = api.types.get(shownType.value) ?? api.types.get(api.roots.query!)!;
  const names = [...api.types.keys()].filter((name) => !name.startsWith("__")).sort();
  const link = (name: string) => (
    <button class="mono" onClick={() => (shownType.value = targetOf(name))}>
      {name}
    </button>
  );
  return (
    <div class="view">
      <div class="tools">
        <label class="row">
          Type
          <select value={type.name} onChange={(e) => (shownType.value = e.currentTarget.value)}>
            {names.map((name) => (
              <option>{name}</option>
            ))}
          </select>
        </label>
        <span class="dim">{type.description}</span>
      </div>
      <div class="scroll" tabIndex={0} role="group" aria-label={`Type ${type.name}`}>
        <table class="list">
          <tbody>
            {type.fields.map((f) => (
              <tr>
                <td>
                  <code>{f.name}</code>
                  {f.args.map((a) => (
                    <div class="small">
                      {a.name}: {link(a.type)}
                    </div>
                  ))}
                </td>
                <td>{link(f.type)}</td>
                <td class="dim">{f.description}</td>
              </tr>
            ))}
            {[...type.values, ...(type.fields.length === 0 ? type.possible : [])].map((value) => (
              <tr>
                <td>{api.types.has(value) ? link(value) : <code>{value}</code>}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}

/** SchemaView changes the schema from which the API is generated. */
function SchemaView() {
  const schema = useMemo(() => signal(""), []);
  const nothing = useMemo(() => ({ marks: [], counts: new Map<number, number>(), suggest: () => undefined, explain: () => undefined }), []);
  const isEmpty = schema.value.trim() === "";
  const [state, setState] = useState<{ message: string; failed?: boolean }>({ message: "" });
  useEffect(
    () =>
      void readSchema().then(
        (t) => (schema.value ||= t),
        (e: Error) => setState({ message: e.message, failed: true }),
      ),
    [],
  );
  const propose = () =>
    void proposeSchema().then(
      (text) => ((schema.value = text), setState({ message: "This is a proposal. Nothing changes until you apply it." })),
      (e: Error) => setState({ message: e.message, failed: true }),
    );
  const apply = () => {
    view.value = "Schema"; // also after the first schema
    void writeSchema(schema.value).then(
      () => setState({ message: "The API has this schema now." }),
      (e: Error) => setState({ message: e.message, failed: true }),
    );
  };
  return (
    <div class="view form">
      <p class="dim">
        {api.value === null && "The database has no GraphQL schema yet. "}The API is generated from the types that you write here.
        Existing data stays as it is.
      </p>
      <EditorView {...nothing} text={schema} label="GraphQL schema" isGraphQL onChange={(t) => (schema.value = t)} onRun={() => {}} />
      <div class="row">
        <button class="run" disabled={isEmpty} onClick={apply}>
          Apply
        </button>
        {isEmpty && (
          <button class="framed" onClick={propose}>
            Propose from the data
          </button>
        )}
        <p class={state.failed ? "bad" : "dim"} role="status">
          {state.message}
        </p>
      </div>
    </div>
  );
}
