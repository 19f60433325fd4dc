// What the pages for operators share.
import { type ComponentChildren, h, useEffect, useRef, useState } from "../../lib/preact.js";
import { ServerError } from "../server/http.ts";
import { route } from "../state/route.ts";

/** sections are the titles of the pages. The name of each is its title in lower case. */
const sections = ["Cluster", "Queries", "Backups", "Feeds", "Adapters", "Users"];

/** Act runs a change, and shows why it was refused. It reports whether the change was made. */
export type Act = (change: () => Promise<unknown>) => Promise<boolean>;

export interface Live<T> {
  value?: T;
  error?: Error; // of the latest load
  refusal: string; // of the latest change
  act: Act;
}

const isDenied = (error?: Error) => error instanceof ServerError && error.class === "denied";

/** useLive loads a value repeatedly while the page is visible, and after each change. It stops if the user may not see the value. */
export function useLive<T>(fetch: () => Promise<T>, seconds = 2): Live<T> {
  const [state, setState] = useState<{ value?: T; error?: Error }>({});
  const [refusal, setRefusal] = useState("");
  const loads = useRef({ started: 0, running: 0, isDenied: false }).current;
  const load = async () => {
    const number = ++loads.started;
    loads.running++;
    const next: typeof state = await fetch().then(
      (value) => ({ value, error: undefined }),
      (error: Error) => ({ error }),
    );
    loads.running--;
    loads.isDenied = isDenied(next.error);
    if (number === loads.started) setState((old) => ({ ...old, ...next }));
  };
  useEffect(() => {
    void load();
    const timer = setInterval(() => !document.hidden && !loads.isDenied && loads.running === 0 && void load(), seconds * 1000);
    return () => clearInterval(timer);
  }, []);
  const act: Act = (change) => {
    setRefusal("");
    return change().then(
      () => (void load(), true),
      (e: Error) => (setRefusal(e.message), false),
    );
  };
  return { ...state, refusal, act };
}

/** OperationsPage has the links to the other sections, and the errors of a page. */
export function OperationsPage({ title, live, children }: { title: string; live: Live<unknown>; children: ComponentChildren }) {
  return (
    <main class="cluster">
      <h1 class="hidden">{title}</h1>
      <nav class="views wrap" aria-label="Operations">
        {sections.map((name) => (
          <a href={`#${name.toLowerCase()}`} aria-current={route.value.page === name.toLowerCase() ? "page" : undefined}>
            {name === "Cluster" ? "Overview" : name}
          </a>
        ))}
      </nav>
      {[live.refusal, !isDenied(live.error) && live.error?.message].map(
        (message) =>
          message && (
            <p class="panel notice error" role="alert">
              {message}
            </p>
          ),
      )}
      {isDenied(live.error) ? (
        <p class="panel notice">
          {title === "Users"
            ? "Only guardians see the users."
            : "Only operators see the state of the cluster. Log in as a guardian of namespace 0."}
        </p>
      ) : (
        children
      )}
    </main>
  );
}

interface ListProperties {
  title: string;
  columns: string[];
  rows?: ComponentChildren[][]; // undefined until they are loaded
  empty: string;
  tools?: ComponentChildren;
  children?: ComponentChildren;
}

/** List is a panel with a table. */
export function List({ title, columns, rows, empty, tools, children }: ListProperties) {
  return (
    <section class="panel" aria-label={title}>
      <div class="head wrap">
        <h2>{title}</h2>
        {tools}
      </div>
      {rows?.length === 0 && <p class="notice dim">{empty}</p>}
      {rows?.[0] && (
        <div class="scroll" tabIndex={0} role="group" aria-label={`List of ${title}`}>
          <table class="list">
            <thead>
              <tr>
                {columns.map((name) => (
                  <th>{name}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map((cells) => (
                <tr>
                  {cells.map((cell) => (
                    <td>{cell}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {children}
    </section>
  );
}

/** Field has a label, and an example or the choices. A label that ends with "?" is optional. */
type Field = [label: string, example: string | string[]];

/** Form passes the values of its fields to a change, in their order. It is emptied if the change was made. */
export function Form({
  action,
  fields,
  act,
  change,
}: {
  action: string;
  fields: Field[];
  act: Act;
  change: (...values: string[]) => Promise<unknown>;
}) {
  const submit = (form: HTMLFormElement) =>
    void act(() => change(...([...new FormData(form).values()] as string[]))).then((ok) => ok && form.reset());
  return (
    <form class="entry" aria-label={action} onSubmit={(e) => (e.preventDefault(), submit(e.currentTarget))}>
      {fields.map(([label, example]) => {
        const common = { name: label, required: !label.endsWith("?") };
        return (
          <label>
            {label.replace("?", " (optional)")}
            {Array.isArray(example) ? (
              <select {...common}>
                {example.map((choice) => (
                  <option value={choice}>{choice}</option>
                ))}
              </select>
            ) : label === "Password" ? (
              <input {...common} type="password" autocomplete="new-password" />
            ) : (
              <input {...common} placeholder={example} autocomplete={label === "User" ? "username" : "off"} />
            )}
          </label>
        );
      })}
      <button class="framed">{action}</button>
    </form>
  );
}

/** Remove is a button that first asks whether to remove something, and names the consequence. */
export const Remove = ({ name, effect, remove }: { name: string; effect: string; remove: () => unknown }) => (
  <button class="danger" aria-label={`Remove ${name}`} onClick={() => confirm(`Remove ${name}? ${effect}`) && remove()}>
    Remove…
  </button>
);
