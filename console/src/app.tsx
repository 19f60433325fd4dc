import { effect, h, render, useEffect } from "../lib/preact.js";
import { describe } from "./dql/complete.ts";
import { titleOf } from "./state/language.ts";
import { sampleOf } from "./state/examples.ts";
import { entries as history, loadHistory } from "./state/history.ts";
import { AdaptersPage } from "./pages/adapters.tsx";
import { ClusterPage } from "./pages/cluster.tsx";
import { DataPage } from "./pages/data.tsx";
import { ExplorePage } from "./pages/explore.tsx";
import { BackupsPage, FeedsPage } from "./pages/followers.tsx";
import { GraphQLPage } from "./pages/graphql.tsx";
import { LoginPage } from "./pages/login.tsx";
import { NodePage } from "./pages/node.tsx";
import { QueriesPage } from "./pages/queries.tsx";
import { QueryPage } from "./pages/query.tsx";
import { SchemaPage } from "./pages/schema.tsx";
import { TourPage } from "./pages/tour.tsx";
import { UsersPage } from "./pages/users.tsx";
import { wantedFocus } from "./state/focus.ts";
import { Frame } from "./parts/frame.tsx";
import { Keys, keysOpen } from "./parts/keys.tsx";
import { type Entry, Palette, paletteOpen } from "./parts/palette.tsx";
import { TourStrip } from "./parts/tour_strip.tsx";
import { theme } from "./parts/theme.ts";
import { goTo, route, setAddress } from "./state/route.ts";
import { findNodes } from "./server/find.ts";
import { connected } from "./server/http.ts";
import { watchOutages } from "./server/outages.ts";
import { loadPermissions } from "./server/permissions.ts";
import { mustLogIn, session } from "./server/session.ts";
import { loadSchema, schema } from "./server/schema.ts";
import { closeQuery, current, currentID, nameOf, openQueries, openText, run } from "./state/workspace.ts";

const pages = [
  { name: "query", title: "Query", page: QueryPage },
  { name: "graphql", title: "GraphQL", page: GraphQLPage },
  { name: "explore", title: "Explore", page: ExplorePage },
  { name: "schema", title: "Schema", page: SchemaPage },
  { name: "data", title: "Data", page: DataPage },
  { name: "cluster", title: "Cluster", page: ClusterPage },
  { name: "tour", title: "Tour", page: TourPage },
];

/** sections are the pages below Cluster. */
const sections = [
  { name: "queries", title: "Queries", page: QueriesPage },
  { name: "backups", title: "Backups", page: BackupsPage },
  { name: "feeds", title: "Feeds", page: FeedsPage },
  { name: "adapters", title: "Adapters", page: AdaptersPage },
  { name: "users", title: "Users", page: UsersPage },
];

function App() {
  const found =
    [...pages, ...sections, { name: "node", title: "Node", page: NodePage }].find((p) => p.name === route.value.page) ?? pages[0]!;
  useEffect(() => {
    document.title = `${found.name === "query" ? nameOf(current.value) : found.title} · Dragg`;
  });
  const tabs = openQueries.value.map((query) => ({
    name: nameOf(query),
    isCurrent: found.name === "query" && query.id === current.value.id,
    open: () => {
      currentID.value = query.id;
      goTo("query");
    },
    close: () => closeQuery(query.id),
  }));
  return (
    <Frame pages={pages} current={pages.includes(found) ? found.name : "cluster"} tabs={tabs} addTab={newQuery}>
      {mustLogIn.value ? <LoginPage /> : <found.page />}
      <TourStrip />
      {keysOpen.value && <Keys />}
      {paletteOpen.value && <Palette entries={entries} find={findEntries} />}
    </Frame>
  );
}

function newQuery(): void {
  openText("");
  goTo("query");
}

/** entries returns what the palette finds without the server. */
function entries(): Entry[] {
  const commands: [string, string, () => void][] = [
    ["Run the query", "Ctrl ↵", () => void run()],
    ["New query", "", newQuery],
    ["Show all keys", "?", () => (keysOpen.value = true)],
    ["Light theme", "", () => (theme.value = "light")],
    ["Dark theme", "", () => (theme.value = "dark")],
    ["Theme of the system", "", () => (theme.value = "system")],
  ];
  const saved = history.value
    .filter((e) => e.saved)
    .map((e) => ({ label: titleOf(e.text), detail: "saved query", open: () => (openText(e.text, e.values), goTo("query")) }));
  const found = schema.value.predicates.map((p) => ({
    label: p.predicate,
    detail: describe(p),
    open: () => (openText(sampleOf(p.predicate)), goTo("query")),
  }));
  return [
    ...[...pages, ...sections].map(({ name, title }) => ({ label: title, detail: "page", open: () => goTo(name) })),
    ...commands.map(([label, detail, open]) => ({ label, detail: detail || "command", open })),
    ...saved,
    ...found,
  ];
}

async function findEntries(text: string): Promise<Entry[]> {
  const nodes = await findNodes(text);
  return nodes.map(({ uid, label, type }) => ({
    label,
    detail: type || uid,
    open: () => ((wantedFocus.value = "graph"), goTo("explore", { node: uid })),
  }));
}

addEventListener("keydown", (event) => {
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k") {
    event.preventDefault();
    paletteOpen.value = true;
  }
  const target = event.composedPath()[0] as HTMLElement;
  if (event.key === "?" && !target.isContentEditable && !/^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName)) keysOpen.value = true;
});

/** openLink opens the query that the address contains. */
function openLink(): void {
  const { page, parameters } = route.value;
  const text = parameters.get("text");
  if (page !== "query" || text === null) return;
  openText(text, JSON.parse(parameters.get("values") ?? "{}"));
  setAddress("query");
}
openLink();
addEventListener("hashchange", openLink);

render(<App />, document.body);
void loadHistory();
effect(() => {
  if (!connected.value || (mustLogIn.value && !session.value)) return;
  void loadSchema().catch(() => {}); // the page shows a lost connection, or the login
  void loadPermissions().catch(() => {});
});
watchOutages();
