import { h, useEffect, useRef, useState } from "../../lib/preact.js";
import { activity } from "../state/activity.ts";
import { definitionOf, tokenizersOf, valueTypes } from "../dql/definition.ts";
import { alter, drop, type Preview, previewAlter } from "../server/alter.ts";
import { canAlter, may } from "../server/permissions.ts";
import type { Predicate } from "../server/schema.ts";
import { useFocus } from "./focus.ts";
import { formatSeconds } from "./format.ts";

/** Edited is what the editor changes: a predicate, or a text. */
export type Edited = { predicate: Predicate; isNew: boolean } | { text: string; title: string };

/** SchemaEditor changes a predicate with a form, or any text of the schema. It shows what a change costs before it is made. */
export function SchemaEditor({ edited, close }: { edited: Edited; close: (edited: Edited) => void }) {
  const [predicate, setPredicate] = useState<Predicate | undefined>("predicate" in edited ? edited.predicate : undefined);
  const initial = "text" in edited ? edited.text : definitionOf(edited.predicate);
  const [text, setText] = useState(initial);
  const [preview, setPreview] = useState<Preview>();
  const [error, setError] = useState("");
  const isNew = "predicate" in edited && edited.isNew;
  const title = "title" in edited ? edited.title : isNew ? "New predicate" : `Change ${edited.predicate.predicate}`;

  const isPermitted = "predicate" in edited && !isNew ? may(canAlter, edited.predicate.predicate) : may(canAlter);
  useEffect(() => {
    setPreview(undefined);
    setError("");
    if (!isPermitted || text === initial || predicate?.predicate === "") return;
    const abort = new AbortController();
    const timer = setTimeout(() => {
      previewAlter(text, abort.signal).then(
        (p) => {
          setPreview(p);
          activity.value = { kind: "previewed", subject: text };
        },
        (e: Error) => !abort.signal.aborted && setError(e.message),
      );
    }, 150);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [text]);

  const change = (next: Partial<Predicate>) => {
    const p = { ...predicate!, ...next };
    if (next.type)
      Object.assign(p, {
        tokenizer: [],
        lang: p.lang && p.type === "string",
        reverse: p.reverse && p.type === "uid",
        owns: p.owns && p.type === "uid",
        list: p.list && p.type !== "bool" && p.type !== "password",
      });
    setPredicate(p);
    setText(definitionOf(p));
  };
  const apply = () =>
    void alter(text).then(
      () => close(edited),
      (e: Error) => setError(e.message),
    );
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    panel.current?.scrollIntoView({ block: "nearest" }); // on a phone it is below the lists
    if (!panel.current?.contains(document.activeElement)) panel.current?.focus();
  }, []);
  const refused = preview?.predicates.find((p) => p.refusal);

  return (
    <section class="panel change" ref={panel} tabIndex={-1} aria-label={title}>
      <div class="head">
        <h2>{title}</h2>
        <span class="fill" />
        {!isNew && isPermitted && <DropButton edited={edited} close={() => close(edited)} fail={setError} />}
        <button aria-label="Close" onClick={() => close(edited)}>
          ×
        </button>
      </div>
      <div class="form">
        {predicate && <PredicateForm predicate={predicate} isNew={isNew} change={change} />}
        <textarea
          class="mono"
          aria-label="Schema text"
          rows={predicate ? 1 : 8}
          value={text}
          spellcheck={false}
          onInput={(e) => {
            setText(e.currentTarget.value);
            setPredicate(undefined); // the form does not understand every text
          }}
        />
        <div class="row wrap" role="status">
          {error && <p class="bad">{error}</p>}
          {refused && (
            <p class="bad">
              {refused.refusal} {refused.node && <a href={`#explore?node=${refused.node}`}>Show the node</a>}
            </p>
          )}
          {!isPermitted && <p class="dim">You may read this definition, but not change it.</p>}
          {preview && !refused && <p class="dim">{describe(preview)}</p>}
        </div>
        <div class="row">
          <button class="run" disabled={!preview || refused !== undefined || !isPermitted} onClick={apply}>
            Apply
          </button>
          <button onClick={() => void navigator.clipboard.writeText(text)}>Copy text</button>
        </div>
      </div>
    </section>
  );
}

/** describe returns the cost of a change as a sentence. */
function describe({ predicates, types, seconds }: Preview): string {
  const values = predicates.reduce((n, p) => n + p.values, 0);
  if (predicates.length === 0 && types.length === 0) return "This changes nothing.";
  const builds = predicates.flatMap((p) => p.builds ?? []);
  if (values === 0) return "This takes effect immediately.";
  return `Reads ${values.toLocaleString("en")} values${builds.length > 0 ? ` to build ${builds.join(", ")}` : ""}, in ${formatSeconds(seconds)}. Queries and changes continue.`;
}

interface FormProperties {
  predicate: Predicate;
  isNew: boolean;
  change: (next: Partial<Predicate>) => void;
}

function PredicateForm({ predicate: p, isNew, change }: FormProperties) {
  const first = useFocus<HTMLInputElement>();
  const tokenizers = tokenizersOf(p.type);
  const chosen = p.tokenizer ?? [];
  const others = (name: string) => (p.type === "datetime" ? [] : chosen.filter((t) => t !== name)); // a date has one index
  const toggle = (name: string) => change({ tokenizer: chosen.includes(name) ? others(name) : [...others(name), name] });
  const flag = (key: keyof Predicate, label: string) => (
    <label class="row">
      <input type="checkbox" checked={Boolean(p[key])} onChange={() => change({ [key]: !p[key] })} />
      {label}
    </label>
  );
  return (
    <div class="row wrap choices-row">
      {isNew && (
        <label class="row">
          Name <input class="mono" ref={first} value={p.predicate} onInput={(e) => change({ predicate: e.currentTarget.value })} />
        </label>
      )}
      <label class="row">
        Type{" "}
        <select value={p.type} onChange={(e) => change({ type: e.currentTarget.value })}>
          {valueTypes.map((t) => (
            <option>{t}</option>
          ))}
        </select>
      </label>
      {!["bool", "password"].includes(p.type) && flag("list", "list")}
      {p.type === "string" && !p.list && flag("lang", "languages")}
      {p.type === "uid" ? [flag("reverse", "reverse"), flag("count", "count")] : null}
      {tokenizers.length > 0 && (
        <fieldset class="row wrap">
          <legend>Index</legend>
          {tokenizers.map((name) => (
            <label class="row">
              <input type="checkbox" checked={chosen.includes(name)} onChange={() => toggle(name)} />
              {name}
            </label>
          ))}
        </fieldset>
      )}
      {chosen.length > 0 && flag("unique", "unique")}
    </div>
  );
}

/** DropButton deletes a predicate with all its data, after the user has typed its name. */
function DropButton({ edited, close, fail }: { edited: Edited; close: () => void; fail: (message: string) => void }) {
  const [typed, setTyped] = useState<string>();
  const name = "predicate" in edited ? edited.predicate.predicate : (/^type <?([^>\s{]+)/.exec(edited.text)?.[1] ?? "");
  const isType = "text" in edited;
  if (name === "" || ("title" in edited && edited.title === "New type")) return null;
  if (typed === undefined)
    return (
      <button class="danger" onClick={() => setTyped("")}>
        Drop…
      </button>
    );
  const dropNow = () => void drop(isType ? "dropType" : "dropAttr", name).then(close, (e: Error) => fail(e.message));
  return (
    <span class="row">
      <input
        aria-label={`Type ${name} to delete it${isType ? "" : " with all its data"}`}
        placeholder={`Type ${name}`}
        value={typed}
        onInput={(e) => setTyped(e.currentTarget.value)}
      />
      <button class="danger" disabled={typed !== name} onClick={dropNow}>
        Drop {isType ? "the type" : "it with all data"}
      </button>
    </span>
  );
}
