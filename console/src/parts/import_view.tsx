import { h, useEffect, useRef, useState } from "../../lib/preact.js";
import type { Progress, ToImporter } from "../widgets/importer.ts";
import { canWrite, may } from "../server/permissions.ts";
import { headersOfSession } from "../server/session.ts";
import { loadSchema } from "../server/schema.ts";
import { download } from "./files.ts";
import { formatBytes, formatSeconds } from "./format.ts";

const maxBytes = 200e6; // larger files are faster with the command

/** Choices are the settings of an import that the user can change. */
type Choices = Pick<ToImporter, "type" | "edgeColumn">;

/** send sends a file to the server. It returns a function that stops the request. */
function send(file: File, choices: Choices, isDryRun: boolean, report: (progress: Progress) => void): () => void {
  const worker = new Worker("/ui/dist/importer.js", { type: "module" });
  const message: ToImporter = { kind: "start", file, ...choices, isDryRun, headers: headersOfSession() };
  worker.onmessage = ({ data }: MessageEvent<Progress>) => report(data);
  worker.postMessage(message);
  return () => worker.terminate();
}

/** ImportView shows how the server reads a file, and then loads it. */
export function ImportView() {
  const [file, choose] = useState<File>();
  const [isOver, setOver] = useState(false);
  const [choices, setChoices] = useState<Choices>(); // set when the import starts
  const input = useRef<HTMLInputElement>(null);

  if (!may(canWrite)) return <p class="import dim">You may read data, but not change it.</p>;
  if (file && choices) return <ProgressView file={file} choices={choices} again={() => (setChoices(undefined), choose(undefined))} />;
  return (
    <div
      class={`import ${isOver ? "over" : ""}`}
      onDragOver={(e) => (e.preventDefault(), setOver(true))}
      onDragLeave={() => setOver(false)}
      onDrop={(e) => (e.preventDefault(), setOver(false), choose(e.dataTransfer?.files[0]))}
    >
      <p>Drop a file here: CSV, Excel, Parquet, JSON, RDF or GraphML, also compressed or in a ZIP archive.</p>
      <button class="framed" onClick={() => input.current?.click()}>
        Choose a file
      </button>
      <input ref={input} type="file" hidden aria-label="File" onChange={(e) => choose(e.currentTarget.files?.[0])} />
      {file && file.size > maxBytes && (
        <p>
          This file has {formatBytes(file.size)}. Load it with the command, which is faster: <code>dragg live -f {file.name}</code>
        </p>
      )}
      {file && file.size <= maxBytes && <PlanView file={file} start={setChoices} />}
    </div>
  );
}

function PlanView({ file, start }: { file: File; start: (choices: Choices) => void }) {
  const [checked, setChecked] = useState<Progress>();
  const [type, setType] = useState("");
  const [named, setNamed] = useState<{ file: File; column: string }>();
  const edgeColumn = named?.file === file ? named.column : "";
  useEffect(() => {
    setChecked(undefined);
    return send(file, { type: "", edgeColumn }, true, setChecked);
  }, [file, edgeColumn]);
  const plan = checked?.plan;
  const [first = "", ...more] = plan?.file.split("\n") ?? [];
  const isOneFile = more.length === 0 && first.startsWith(`${file.name}: `);
  const column = edgeColumn || /--edge-column (.+?) names each edge/.exec(plan?.notes?.join("\n") ?? "")?.[1];
  return (
    <div class="chosen">
      <h2>
        {file.name}, {formatBytes(file.size)}
      </h2>
      {checked?.error && <p class="bad">{checked.error}</p>}
      {!plan && !checked?.error && <p role="status">Checking the file…</p>}
      {plan && (
        <p>
          {plan.records.toLocaleString("en")} records{isOneFile && `, ${first.slice(file.name.length + 2)}`}.
        </p>
      )}
      {plan && !isOneFile && [first, ...more].map((line) => <p>{line}</p>)}
      {plan?.predicates && <p class="dim">New predicates. Their types follow from all values; define them in Schema to choose others.</p>}
      {plan?.predicates && (
        <pre class="mono" tabIndex={0} aria-label="New predicates">
          {plan.predicates.join("\n")}
        </pre>
      )}
      {plan?.notes?.map((note) => (
        <p class="warn">{note}</p>
      ))}
      {plan?.notes?.some((note) => note.includes(" --")) && (
        <p class="dim">
          The flags are those of <code>dragg live -f {file.name}</code>.
        </p>
      )}
      {column && (
        <label class="row">
          <input type="checkbox" checked={edgeColumn !== ""} onChange={() => setNamed({ file, column: edgeColumn ? "" : column })} />
          Name each edge by its {column}
        </label>
      )}
      {more.length === 0 && plan?.file.includes(": table ") && (
        <label class="row">
          Type of the new nodes <input value={type} onInput={(e) => setType(e.currentTarget.value)} />
        </label>
      )}
      {plan && (
        <button class="run" onClick={() => start({ type: more.length === 0 ? type : "", edgeColumn })}>
          Import
        </button>
      )}
    </div>
  );
}

function ProgressView({ file, choices, again }: { file: File; choices: Choices; again: () => void }) {
  const [progress, setProgress] = useState<Progress>();
  const [isStopped, setStopped] = useState(false);
  const started = useRef(Date.now()).current;
  const isOver = isStopped || progress?.isDone === true; // each change runs the effect, so it is never undefined
  useEffect(() => (isOver ? void loadSchema() : send(file, choices, false, setProgress)), [isOver]);
  const { facts = 0, skipped = [], notes = [], error = "", counts, plan } = progress ?? {};
  const seconds = (Date.now() - started) / 1000;
  const part = counts && plan?.records ? (counts.loaded + counts.skipped) / plan.records : 0;
  const count = (n: number) => n.toLocaleString("en");
  return (
    <div class="import">
      <h2>{file.name}</h2>
      <progress aria-label={`Import of ${file.name}`} value={part} />
      <p role="status">
        {count(facts)} {isOver ? `facts imported in ${seconds.toFixed(1)} s` : `facts, ${count(Math.round(facts / seconds))} a second`}
        {!isOver && part > 0.05 && `, ${formatSeconds((seconds * (1 - part)) / part)} left`}.
        {isStopped && " Stopped; the server may have stored some more."}
        {progress?.isDone &&
          !error &&
          counts &&
          ` ${count(counts.records)} records read = ${count(counts.loaded)} loaded + ${count(counts.skipped)} skipped.`}
      </p>
      {error && <p class="bad">{error}</p>}
      {notes.map((note) => (
        <p class="warn">{note}</p>
      ))}
      {skipped.length > 0 && (
        <p class="warn">
          {skipped.length} skipped. The first: {skipped[0]!.reason}{" "}
          <button onClick={() => download("skipped.txt", skipped.map((s) => `# ${s.reason}\n${s.text}\n`).join(""))}>Save them</button>
        </p>
      )}
      <div class="row">
        {!isOver && <button onClick={() => setStopped(true)}>Stop</button>}
        {isOver && (
          <button class="framed" onClick={again}>
            Import another file
          </button>
        )}
      </div>
    </div>
  );
}
