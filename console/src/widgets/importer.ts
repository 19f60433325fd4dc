// Sends a file to the server, which reads and loads it. This runs in a worker, so that the page stays responsive while a file is compressed.

export interface ToImporter {
  kind: "start";
  file: File;
  type: string; // of the rows of a table; "" for the name of the file
  edgeColumn: string; // that names each edge; "" if there is none
  headers: Record<string, string>;
  isDryRun?: boolean; // only requests the plan
}

/** Plan contains the choices of the server, after it has read the whole file. */
export interface Plan {
  file: string; // a line for each file or sheet: its name, its format, and for a table its key
  predicates: string[] | null; // definitions of the new ones
  notes: string[] | null;
  records: number;
}

interface Counts {
  quads: number;
  records: number;
  loaded: number;
  skipped: number;
}

export interface Progress {
  plan?: Plan;
  counts?: Counts;
  facts: number;
  notes: string[]; // after the plan
  skipped: { text: string; reason: string }[];
  isDone: boolean;
  error: string;
}

/** Line is a line of the response. */
interface Line {
  plan?: Plan;
  progress?: Counts;
  summary?: Counts;
  note?: string;
  skipped?: Progress["skipped"][number];
  errors?: { message: string }[];
}

/** plainBytes is the size above which a file is compressed, because the size of a request is limited. */
const plainBytes = 1 << 20;

onmessage = ({ data }: MessageEvent<ToImporter>) => {
  const progress: Progress = { facts: 0, notes: [], skipped: [], isDone: false, error: "" };
  load(data, progress)
    .catch(() => {
      progress.error = "The connection to the server was lost.";
      if (!data.isDryRun) progress.error += " A part of the file may be loaded: check the data before you import it again.";
    })
    .finally(() => postMessage({ ...progress, isDone: true }));
};

async function load({ file, type, edgeColumn, headers, isDryRun = false }: ToImporter, progress: Progress): Promise<void> {
  const isPlain = file.size > plainBytes && !/\.(gz|bz2|zst|zip|xlsx|xlsm|parquet)$/i.test(file.name);
  const body = isPlain ? await new Response(file.stream().pipeThrough(new CompressionStream("gzip"))).blob() : file;
  const parameters = new URLSearchParams({ name: file.name, type, edgeColumn, dryRun: String(isDryRun) });
  const response = await fetch(`/import?${parameters}`, { method: "POST", headers, body });
  const parts = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ;) {
    const { value = "\n", done } = await parts.read();
    const lines = (rest + value).split("\n");
    rest = lines.pop()!;
    for (const line of lines) if (line && apply(JSON.parse(line) as Line, progress)) return;
    if (done) throw new Error("the response is incomplete");
    postMessage(progress);
  }
}

/** apply adds a line to the progress, and reports whether it is the last one. */
function apply(line: Line, progress: Progress): boolean {
  progress.plan ??= line.plan;
  progress.counts = line.summary ?? line.progress ?? progress.counts;
  progress.facts = progress.counts?.quads ?? 0;
  if (line.note) progress.notes.push(line.note);
  if (line.skipped) progress.skipped.push(line.skipped);
  if (line.errors) progress.error = line.errors[0]!.message;
  return Boolean(line.summary ?? line.errors);
}
