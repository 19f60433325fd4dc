import { h, useState } from "../../lib/preact.js";
import { isCypher } from "../cypher/read.ts";
import { titleOf } from "../state/language.ts";
import { entries, type Entry, setSaved } from "../state/history.ts";
import { download } from "./files.ts";

/** HistoryList shows the queries that were run, and those that are saved. */
export function HistoryList({ current, open }: { current: string; open: (entry: Entry) => void }) {
  const [onlySaved, setOnlySaved] = useState(false);
  const [wanted, setWanted] = useState("");
  const all = entries.value;
  const shown = all.filter((e) => (!onlySaved || e.saved) && e.text.toLowerCase().includes(wanted.toLowerCase()));
  if (all.length === 0) return null;
  return (
    <section class="history" aria-label="History">
      <div class="row">
        <button aria-pressed={!onlySaved} onClick={() => setOnlySaved(false)}>
          History
        </button>
        <button aria-pressed={onlySaved} onClick={() => setOnlySaved(true)}>
          Saved
        </button>
        <span class="fill" />
        {onlySaved && shown.length > 0 && <button onClick={() => exportAll(shown)}>Export</button>}
        <input
          type="search"
          aria-label="Search the history"
          placeholder="Search"
          value={wanted}
          onInput={(e) => setWanted(e.currentTarget.value)}
        />
      </div>
      <ol>
        {shown.slice(0, 100).map((entry) => (
          <li class={entry.text === current ? "on" : ""}>
            <button class="cut" title={entry.text} onClick={() => open(entry)}>
              {titleOf(entry.text)}
            </button>
            <span class={entry.error ? "bad" : "dim"}>
              {entry.error
                ? (/line \d+/.exec(entry.error)?.[0] ?? "failed")
                : entry.milliseconds !== undefined && `${entry.milliseconds.toFixed(1)} ms`}
            </span>
            {entry.saved && (
              <button
                aria-label={`Remove ${titleOf(entry.text)} from the saved queries`}
                onClick={() => void setSaved(entry.text, entry.values, false)}
              >
                ★
              </button>
            )}
          </li>
        ))}
        {shown.length === 0 && <li class="dim">{onlySaved ? "Save keeps the query of the current tab here." : "Nothing found"}</li>}
      </ol>
    </section>
  );
}

/** exportAll saves queries as a text file. */
function exportAll(saved: Entry[]): void {
  const text = saved
    .map((e) => (isCypher(e.text) || e.text.trimStart().startsWith("#") ? e.text : `# ${titleOf(e.text)}\n${e.text}`))
    .join("\n\n");
  const name = saved.length === 1 ? titleOf(saved[0]!.text).replace(/\W+/g, "-") : "queries";
  if (saved.every((e) => isCypher(e.text))) download(`${name}.cypher`, saved.map((e) => `${e.text}\n;\n`).join("\n"));
  else download(`${name}.dql`, text);
}
