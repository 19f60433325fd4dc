import { computed, h, signal, useMemo } from "../../lib/preact.js";
import { graphOfResult } from "../answer/graph.ts";
import { tableOfRows } from "../answer/rows.ts";
import { isCypher } from "../cypher/read.ts";
import type { Rows } from "../server/cypher.ts";
import { firstEmpty } from "../answer/plan.ts";
import { untaggedSearches } from "../dql/check.ts";
import { read } from "../dql/read.ts";
import { examplesOf } from "../state/examples.ts";
import { JSONView } from "../parts/json_view.tsx";
import { PlanView } from "../parts/plan_view.tsx";
import { ResultGraph } from "../parts/result_graph.tsx";
import { SortedTable, TableView } from "../parts/table_view.tsx";
import { Waiting } from "../parts/waiting.tsx";
import { ServerError } from "../server/http.ts";
import type { PendingChange, Result } from "../server/query.ts";
import { labelOf, predicates, schema, schemaLoaded } from "../server/schema.ts";
import { cancel, currentRun, decide, openText, run, type Run } from "../state/workspace.ts";
import { goToLine } from "./query_panel.tsx";

const views = ["Graph", "Table", "JSON", "Plan"] as const;
type View = (typeof views)[number];

/** chosenView is the view that the user has chosen. Without a choice, a result with edges or Cypher's nodes is a graph, others a table. */
export const chosenView = signal<View | undefined>(undefined);
const currentGraph = computed(() => graphOfResult(currentRun.value.result, labelOf));
const view = computed<View>(() => {
  const { result, plan } = currentRun.value;
  if (!result) return plan ? "Plan" : (chosenView.value ?? "Graph");
  return chosenView.value ?? (currentGraph.value[result.rows ? "nodes" : "edges"].size > 0 ? "Graph" : "Table");
});

/** ResultPanel shows the latest result of the current query. */
export function ResultPanel() {
  const latest = currentRun.value;
  const { result, error, started, pending, message, plan } = latest;
  const hasContent = view.value === "Plan" ? plan !== undefined : result !== undefined;
  return (
    <section class="panel" aria-label="Result">
      <div class="head wrap">
        <div class="views" role="tablist" aria-label="View">
          {views.map((name) => (
            <button role="tab" aria-selected={view.value === name} onClick={() => (chosenView.value = name)}>
              {name}
            </button>
          ))}
        </div>
        <span class="fill" />
        {result && <Summary result={result} />}
      </div>
      {started && <Waiting started={started} cancel={cancel} />}
      {error && <ErrorNotice error={error} text={latest.text} />}
      {!error &&
        (pending ?? result)?.warnings.map((warning) => (
          <p class="notice" role="status" key={warning}>
            Warning: {warning}.
          </p>
        ))}
      {pending && <PendingNotice change={pending} />}
      {message && (
        <p class="notice" role="status">
          {message}
        </p>
      )}
      <div class={`result ${error ? "stale" : ""}`}>
        {hasContent ? <ResultView run={latest} /> : !started && !error && !pending && !message && <Start />}
      </div>
    </section>
  );
}

function Summary({ result }: { result: Result }) {
  const graph = currentGraph.value;
  return (
    <p class="summary" role="status">
      {graph.nodes.size > 0 && (
        <span>
          <b>{graph.nodes.size.toLocaleString("en")}</b> nodes, <b>{graph.edges.size.toLocaleString("en")}</b> edges{" "}
        </span>
      )}
      in <b>{result.milliseconds.toFixed(1)} ms</b>
    </p>
  );
}

/** ErrorNotice shows what failed, where, and what to do. */
function ErrorNotice({ error, text }: { error: Error; text: string }) {
  const line = error instanceof ServerError ? error.line : 0;
  const isTooLarge = error instanceof ServerError && error.class === "exhausted";
  const report = () => void navigator.clipboard.writeText(`${error.message}\n\n${text}\n\n${navigator.userAgent}`);
  return (
    <div class="notice error" role="alert">
      <p>
        {error.message}
        {isTooLarge && !isCypher(text) && "\nRequest less: add (first: 100) to the edge with the most results."}
      </p>
      {line > 0 && <button onClick={() => goToLine(line)}>Go to line {line}</button>}
      <button onClick={report}>Copy report</button>
    </div>
  );
}

/** PendingNotice shows what a mutation changes, before it is committed. */
function PendingNotice({ change }: { change: PendingChange }) {
  const created = Object.keys(change.uids).length;
  return (
    <div class="notice" role="status">
      {change.changes ? (
        <p>Nothing is saved yet ({change.changes}).</p>
      ) : (
        <p>
          This changes <b>{change.edges.toLocaleString("en")}</b> {change.edges === 1 ? "value or edge" : "values and edges"}
          {change.predicates.length > 0 && ` of ${change.predicates.join(", ")}`}
          {created > 0 && `, and adds ${created} ${created === 1 ? "node" : "nodes"}`}. Nothing is saved yet.
        </p>
      )}
      <button class="run" onClick={() => void decide(true)}>
        Change data
      </button>
      <button onClick={() => void decide(false)}>Discard</button>
    </div>
  );
}

function ResultView({ run }: { run: Run }) {
  const withUids = useMemo(
    () => read(run.text).tokens.some((t) => t.text === "uid" && t.place === "body" && t.role === "keyword"),
    [run.text],
  );
  if (view.value === "Plan") return <PlanView plan={run.plan!} goToLine={goToLine} />;
  const { data, plan, rows } = run.result!;
  if (rows?.columns.length === 0) return null;
  if (rows) return <RowsView result={run.result!} rows={rows} />;
  if (view.value === "JSON") return <JSONView data={data} withUids={withUids} />;
  if (Object.values(data).every((list) => list.length === 0)) return <NothingFound result={run.result!} text={run.text} />;
  return view.value === "Graph" ? <ResultGraph result={run.result!} key={plan} /> : <TableView data={data} withUids={withUids} />;
}

/** RowsView shows the result of a Cypher statement. */
function RowsView({ result, rows }: { result: Result; rows: Rows }) {
  const table = useMemo(() => tableOfRows(rows), [rows]);
  if (view.value === "JSON") return <JSONView data={rows} withUids />;
  if (rows.rows.length === 0) return <NothingFound result={result} text="" />;
  if (view.value === "Graph") return <ResultGraph result={result} key={result.plan} />;
  return <SortedTable whole={table} path={["rows"]} key={rows.columns.join()} />;
}

/** NothingFound names the first step without a result. */
function NothingFound({ result, text }: { result: Result; text: string }) {
  const step = firstEmpty(result.plan);
  const { unknownPredicates } = result;
  return (
    <div class="empty">
      <h2>Nothing found</h2>
      {unknownPredicates.length > 0 && <p>No predicate has the name {unknownPredicates.join(", ")}.</p>}
      {untaggedSearches(text, schema.value).map((name) => (
        <p>
          <code>{name}</code> searches only values without a language. Write <code>{name}@en</code> for English, or <code>{name}@.</code>{" "}
          for any language.
        </p>
      ))}
      {step && (
        <p class="dim">
          <code>{step.name}</code> is the first step without a result: {step.operation}
          {step.filter && `, filter ${step.filter}`}.
        </p>
      )}
      {step?.line && (
        <button class="framed" onClick={() => goToLine(step.line!)}>
          Go to line {step.line}
        </button>
      )}
    </div>
  );
}

/** Start offers queries that fit the database. */
function Start() {
  const examples = examplesOf(schema.value);
  if (!schemaLoaded.value) return null;
  const open = (text: string) => {
    openText(text);
    void run();
  };
  return (
    <div class="empty">
      <h2>{examples.length > 0 ? "Ask the database" : "The database is empty"}</h2>
      <p class="dim">
        {examples.length > 0
          ? "Write a query in DQL or Cypher, or begin with one of these."
          : "Import a file in Data, write a mutation, or take the tour with an example."}
      </p>
      {examples.map(({ title, text }) => (
        <button class="framed" onClick={() => open(text)}>
          {title}
        </button>
      ))}
      {(examples.length === 0 || predicates.value.has("director.film")) && (
        <a class="button" href="#tour">
          Take the tour, five minutes
        </a>
      )}
    </div>
  );
}
