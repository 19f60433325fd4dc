// The colours of types. A type keeps its colour in all graphs, also after a reload of the page.

/** groupColours is the number of colours in tokens.css. */
export const groupColours = 8;

const key = "dragg.colours";
const maxTypes = 1000;
const ofTypes = new Map(JSON.parse(localStorage.getItem(key) ?? "[]") as [string, number][]);

/** rarest returns the colour that occurs least often in a list. */
function rarest(used: number[]): number {
  const counts = Array.from({ length: groupColours }, (_, i) => used.filter((c) => c === i).length);
  return counts.indexOf(Math.min(...counts));
}

/** coloursOf returns the colour of each group of a graph. Groups that are no types keep their old colour, unless a type has it. */
export function coloursOf(groups: string[], types: ReadonlySet<string>, old: ReadonlyMap<string, number>): Map<string, number> {
  const known = ofTypes.size;
  for (const type of groups) if (types.has(type) && !ofTypes.has(type)) ofTypes.set(type, rarest([...ofTypes.values()]));
  if (ofTypes.size > known) localStorage.setItem(key, JSON.stringify([...ofTypes].slice(-maxTypes)));
  const colours = new Map(groups.filter((g) => types.has(g)).map((g) => [g, ofTypes.get(g)!]));
  for (const group of groups.filter((g) => !types.has(g))) {
    const [used, before] = [[...colours.values()], old.get(group)];
    colours.set(group, before !== undefined && !used.includes(before) ? before : rarest([...used, ...old.values()]));
  }
  return colours;
}
