// Executes statements in an embedded Ladybug database. The arguments are the module, the database file and the bytes of the buffer pool.
// Each line of the input is a request, and each line of the output a response. Only the call of the library is measured.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const [modulePath, file, bytes] = process.argv.slice(2);
const { Database, Connection } = createRequire(import.meta.url)(modulePath);

const database = new Database(file, Number(bytes));
const connection = new Connection(database);
const prepared = new Map();

function execute({ text, parameters }) {
  if (parameters && !prepared.has(text)) prepared.set(text, connection.prepareSync(text));
  const usage = process.cpuUsage();
  const began = process.hrtime.bigint();
  const result = parameters ? connection.executeSync(prepared.get(text), parameters) : connection.querySync(text);
  const rows = result.getAllSync();
  result.close();
  const elapsed = Number(process.hrtime.bigint() - began);
  const { user, system } = process.cpuUsage(usage);
  return { rows: rows.map(Object.values), elapsed, used: 1000 * (user + system) };
}

createInterface({ input: process.stdin })
  .on("line", (line) => {
    let response;
    try {
      response = execute(JSON.parse(line));
    } catch (e) {
      response = { error: e.message };
    }
    console.log(JSON.stringify(response, (_, v) => (typeof v === "bigint" ? Number(v) : v)));
  })
  .on("close", () => {
    connection.closeSync();
    database.closeSync();
  });
