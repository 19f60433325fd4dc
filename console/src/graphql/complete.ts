// Suggests words that can follow the cursor in a GraphQL operation.
import type { Suggestion } from "../widgets/editor.ts";
import type { API, Field, Input, Type } from "../server/graphql.ts";

const token = /"""[^]*?"""|"(?:[^"\\\n]|\\.)*"?|#[^\n]*|\.\.\.|[$@]?[\p{L}_][\p{L}\p{N}_]*|[^\s,]/gu;

/** Frame is an open bracket: a selection of fields, or the arguments of a field or an input object. */
interface Frame {
  type?: Type; // of a selection
  inputs?: Input[]; // of arguments
  last?: Field | Input; // the latest field or argument
}

/** targetOf returns the type that a field contains, without lists. */
export const targetOf = (type: string): string => type.replace(/[[\]!]/g, "");

/** framesOf returns the open brackets at the end of a text, the innermost last, and the last token. */
function framesOf(text: string, { types, roots }: API): { frames: Frame[]; previous: string } {
  const frames: Frame[] = [];
  let operation: string | undefined = roots.query;
  let condition: string | undefined; // type of a fragment that begins
  let previous = "";
  for (const [word] of text.matchAll(token)) {
    const top = frames.at(-1);
    const target = top?.last && types.get(targetOf(top.last.type));
    if (word.startsWith("#")) continue;
    if (word === "{") {
      if (top?.inputs) frames.push({ inputs: target?.fields ?? [] });
      else frames.push({ type: condition ? types.get(condition) : top ? target : types.get(operation ?? "") });
      condition = undefined;
    } else if (word === "(") frames.push({ inputs: top?.last && "args" in top.last ? top.last.args : [] });
    else if (word === "}" || word === ")") frames.pop();
    else if (previous === "on") condition = word;
    else if (!top && word in roots) operation = roots[word];
    else if (top) top.last = (top.type?.fields ?? top.inputs)?.find((f) => f.name === word) ?? top.last;
    previous = word;
  }
  return { frames, previous };
}

/** suggest returns the words that can complete a text at a position. */
export function suggest(text: string, at: number, api: API): { from: number; suggestions: Suggestion[] } | undefined {
  const before = text.slice(0, at);
  const typed = /[$@]?[\p{L}\p{N}_]*$/u.exec(before)![0];
  const from = at - typed.length;
  const { frames, previous } = framesOf(before.slice(0, from), api);
  if (/#[^\n]*$/.test(before) || /^"[^"]*$/.test(previous)) return undefined;
  const wanted = typed.toLowerCase();
  const matching = wordsAt(frames.at(-1), previous, typed, text, api).filter((w) => w.label.toLowerCase().includes(wanted));
  matching.sort((a, b) => Number(b.label.toLowerCase().startsWith(wanted)) - Number(a.label.toLowerCase().startsWith(wanted)));
  return { from, suggestions: matching.slice(0, 50) };
}

function wordsAt(top: Frame | undefined, previous: string, typed: string, text: string, api: API): Suggestion[] {
  const word = (label: string): Suggestion => ({ label });
  if (typed.startsWith("$")) return [...new Set(text.match(/\$\w+/g))].filter((name) => name !== typed).map(word);
  if (typed.startsWith("@")) return ["@include", "@skip", "@cascade"].map(word);
  if (previous === "on")
    return [...api.types.values()].filter((t) => /OBJECT|INTERFACE/.test(t.kind) && !t.kind.startsWith("INPUT")).map((t) => word(t.name));
  if (!top) return [...Object.keys(api.roots).filter((name) => api.roots[name]), "fragment"].map(word);
  if (top.inputs && previous === ":") {
    const type = targetOf(top.last?.type ?? "");
    return (type === "Boolean" ? ["true", "false"] : (api.types.get(type)?.values ?? [])).map(word);
  }
  const described = (f: Input): Suggestion => ({ label: f.name, detail: f.type, info: f.description });
  if (top.inputs) return top.inputs.map((f) => ({ ...described(f), apply: `${f.name}: ` }));
  return [...(top.type?.fields ?? []).map(described), { label: "__typename", detail: "String!" }];
}

/** explain returns the type and the description of the field or argument at a position. */
export function explain(text: string, at: number, api: API): { from: number; to: number; text: string } | undefined {
  const from = at - /[\p{L}\p{N}_]*$/u.exec(text.slice(0, at))![0].length;
  const name = /^[\p{L}\p{N}_]*/u.exec(text.slice(from))![0];
  const top = framesOf(text.slice(0, from), api).frames.at(-1);
  const found = (top?.type?.fields ?? top?.inputs)?.find((f) => f.name === name);
  if (!found) return undefined;
  return { from, to: from + name.length, text: [`${found.name}: ${found.type}`, found.description].filter(Boolean).join("\n") };
}
