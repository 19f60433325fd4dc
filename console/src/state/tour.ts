// The steps of the tour, on the film example.
import { computed, effect, signal } from "../../lib/preact.js";
import { activity } from "./activity.ts";
import { wantedFocus } from "./focus.ts";
import { goTo } from "./route.ts";
import type { Node } from "../server/query.ts";
import { currentRun, openText } from "./workspace.ts";

export interface Task {
  text: string;
  isDone: () => boolean; // reads signals
}

export interface Chapter {
  title: string;
  text: string;
  action?: { label: string; run: () => void }; // takes the user to the start
  tasks: Task[];
}

const write = (text: string) => () => {
  openText(text);
  wantedFocus.value = "editor";
  goTo("query");
};
const found = (name: string): Node[] => currentRun.value.result?.data[name] ?? [];
const did = (kind: string, subject: string) => activity.value?.kind === kind && activity.value.subject.includes(subject);

export const chapters: Chapter[] = [
  {
    title: "Ask",
    text: "A query names the fields that you want. The result has the same shape.",
    action: {
      label: "Write a query",
      run: write(`# Who directed the most films?
{
  var(func: has(director.film)) { n as count(director.film) }
  prolific(func: uid(n), orderdesc: val(n), first: 3) {
    name@en
    films: val(n)
  }
}
`),
    },
    tasks: [
      { text: "Run it with Ctrl Enter, and open Table.", isDone: () => found("prolific").length > 0 },
      { text: "Change first: 3 to 5, and run it again.", isDone: () => found("prolific").length >= 5 },
    ],
  },
  {
    title: "See",
    text: "Edges lead from node to node. Nested braces follow them, and a tilde follows an edge backwards.",
    action: {
      label: "Write the next query",
      run: write(`# What became of Kurosawa's films?
{
  kurosawa(func: eq(name@en, "Akira Kurosawa")) {
    name@en
    director.film @filter(has(~remake_of)) {
      name@en
      ~remake_of {
        name@en
        directed_by { name@en }
      }
    }
  }
}
`),
    },
    tasks: [
      { text: "Run it, and open Graph.", isDone: () => found("kurosawa").length > 0 },
      {
        text: "Click on a node, or go to the graph with Tab and press an arrow key. The panel shows everything about the node.",
        isDone: () => activity.value?.kind === "selected",
      },
    ],
  },
  {
    title: "Walk",
    text: "You need no query to look around. Explore begins with one node, and each click adds neighbours.",
    action: { label: "Open Explore", run: () => goTo("explore") },
    tasks: [
      {
        text: "Find “John Sturges”, and show his films: press E, or click on director.film.",
        isDone: () => did("expanded", "John Sturges"),
      },
      {
        text: "Which actors played for him and for Sergio Leone? Find “Sergio Leone”, and ask how he is connected to John Sturges.",
        isDone: () => did("connected", "Sergio Leone") && did("connected", "John Sturges"),
      },
    ],
  },
  {
    title: "Change",
    text: "A change is written as facts: subject, predicate, object. This one adds you as a critic with a rating for a film.",
    action: {
      label: "Write the change",
      run: write(`# Rate a film
upsert {
  query { film as var(func: eq(name@en, "Yojimbo")) }
  mutation {
    set {
      _:you <name> "You"@en .
      _:you <dgraph.type> "Critic" .
      _:you <reviewed> uid(film) (stars=5) .
    }
  }
}
`),
    },
    tasks: [
      {
        text: "Preview it with Ctrl Enter. Nothing is saved until you press Change data.",
        isDone: () => /^Saved/.test(currentRun.value.message ?? ""),
      },
      { text: "Press Ctrl K, and find “You” in the graph.", isDone: () => did("selected", "You") },
    ],
  },
  {
    title: "Look inside",
    text: "The plan shows what a query costs, and which index it uses.",
    action: {
      label: "Write a search",
      run: write(`# Films with both words
{
  q(func: allofterms(name@en, "apollo men")) {
    name@en
    directed_by { name@en }
  }
}
`),
    },
    tasks: [
      {
        text: "Run it, and open Plan. The first step searches “by index”.",
        isDone: () => currentRun.value.text.includes("allofterms") && currentRun.value.result !== undefined,
      },
      {
        text: "In Schema, choose name, and remove the index term. Do not apply it: without this index, the server would refuse the query.",
        isDone: () =>
          activity.value?.kind === "previewed" && activity.value.subject.startsWith("name:") && !activity.value.subject.includes("term"),
      },
    ],
  },
];

const key = "dragg.tour";

interface Progress {
  chapter: number; // -1 while the tour is closed
  done: boolean[]; // tasks of the chapter
}

/** progress is where the user is. It survives a reload of the page. */
export const progress = signal<Progress>(JSON.parse(localStorage.getItem(key) ?? "null") ?? { chapter: -1, done: [] });
progress.subscribe((value) => localStorage.setItem(key, JSON.stringify(value)));

export const chapter = computed(() => chapters[progress.value.chapter]);

export function openChapter(index: number): void {
  activity.value = undefined; // what the user did before is not part of it
  progress.value = { chapter: index < chapters.length ? index : -1, done: [] };
}

effect(() => {
  const current = chapter.value;
  const { chapter: index, done } = progress.value;
  const next = current?.tasks.map((task, i) => done[i] === true || ((i === 0 || done[i - 1] === true) && task.isDone())) ?? [];
  if (next.some((isDone, i) => isDone !== (done[i] ?? false))) progress.value = { chapter: index, done: next };
});
