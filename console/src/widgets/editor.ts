// The editor of queries. It is a file of its own, which the page loads after its first picture.
import {
  Compartment,
  EditorState,
  EditorView,
  GutterMarker,
  HighlightStyle,
  Prec,
  StateEffect,
  StateField,
  StreamLanguage,
  acceptCompletion,
  autocompletion,
  bracketMatching,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
  defaultKeymap,
  drawSelection,
  gutter,
  highlightActiveLine,
  highlightActiveLineGutter,
  history,
  historyKeymap,
  hoverTooltip,
  indentUnit,
  keymap,
  lineNumbers,
  setDiagnostics,
  startCompletion,
  syntaxHighlighting,
  tags,
  toggleComment,
} from "../../lib/codemirror.js";

/** Suggestion is a word that can complete the text. */
export interface Suggestion {
  label: string;
  apply?: string; // the text to insert, if it is not the label
  detail?: string; // at the right of the label
  info?: string; // next to the selected suggestion
  kind?: string;
}

/** Mark underlines a part of the text. */
export interface Mark {
  from: number;
  to: number;
  severity: "error" | "warning";
  message: string;
}

export interface EditorOptions {
  text: string;
  label: string; // for screen readers
  /** cypher lets the editor change to this language for the texts that are written in it. */
  cypher?: { isCypher: (text: string) => boolean; keywords: ReadonlySet<string> };
  isGraphQL?: boolean;
  onChange: (text: string) => void;
  onRun: () => void;
  suggest: (text: string, at: number) => { from: number; suggestions: Suggestion[] } | undefined;
  explain: (text: string, at: number) => { from: number; to: number; text: string } | undefined;
}

export interface Editor {
  setText: (text: string) => void;
  setMarks: (marks: Mark[]) => void;
  /** setCounts shows a number at the end of lines, which are counted from 1. */
  setCounts: (counts: Map<number, number>) => void;
  select: (from: number, to: number) => void;
  focus: () => void;
}

const dql = StreamLanguage.define<{ afterColon: boolean }>({
  name: "dql",
  startState: () => ({ afterColon: false }),
  token(stream) {
    if (stream.eatSpace()) return null;
    if (stream.match(/#.*/)) return "comment";
    if (stream.match(/"(?:[^"\\]|\\.)*"?/)) return "string";
    if (stream.match(/\$\w*/)) return "variableName";
    if (stream.match(/\.\.\.\s*\w*/)) return "labelName";
    if (stream.match(/@(?:filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if)\b/)) return "keyword";
    if (stream.match(/(?:query|fragment|schema|upsert|mutation|var|as|and|or|not|set|delete|string|int|float|bool)\b(?!\s*:|[.@])/i))
      return "keyword";
    if (stream.match(/(?:func|first|offset|after|orderasc|orderdesc|depth|from|to|numpaths)(?=\s*:)/)) return "typeName";
    if (stream.match(/[a-z_]+(?=\()/i)) return "typeName";
    if (stream.match(/<[^>]*>|[~\p{L}_][\p{L}\p{N}_.~@:-]*(?<!:)/u)) return "propertyName";
    if (stream.match(/-?\d+(?:\.\d+)?/)) return "number";
    stream.next();
    return null;
  },
  languageData: { commentTokens: { line: "#" }, closeBrackets: { brackets: ["(", "{", "[", '"', "<"] } },
});

/** graphql highlights operations and schemas. */
const graphql = StreamLanguage.define<{ inText: boolean }>({
  name: "graphql",
  startState: () => ({ inText: false }),
  token(stream, state) {
    if (state.inText || stream.match('"""')) {
      state.inText = !stream.match(/.*?"""/);
      if (state.inText) stream.skipToEnd();
      return "string";
    }
    if (stream.eatSpace()) return null;
    if (stream.match(/#.*/)) return "comment";
    if (stream.match(/"(?:[^"\\]|\\.)*"?/)) return "string";
    if (stream.match(/[$@]\w*/)) return "variableName";
    if (stream.match(/(?:type|interface|union|enum|input|scalar|extend|implements|query|mutation|subscription|fragment|on)\b(?!\s*:)/))
      return "keyword";
    if (stream.match(/[A-Z]\w*/)) return "typeName";
    if (stream.match(/-?\d+(?:\.\d+)?/)) return "number";
    if (!stream.match(/\w+/)) stream.next();
    return null;
  },
  languageData: { commentTokens: { line: "#" }, closeBrackets: { brackets: ["(", "{", "["] } },
});

/** cypherLanguage returns the highlighting of Cypher. Its state has the end of an open string or comment, and the open brackets. */
const cypherLanguage = (keywords: ReadonlySet<string>) =>
  StreamLanguage.define<{ end: string; brackets: string; previous: string }>({
    name: "cypher",
    startState: () => ({ end: "", brackets: "", previous: "" }),
    token(stream, state) {
      if (!state.end) {
        if (stream.eatSpace()) return null;
        if (stream.match(/\/\/.*/)) return "comment";
        if (stream.match(/["']|\/\*/)) state.end = stream.current().replace("/*", "*/");
      }
      if (state.end) {
        const style = state.end === "*/" ? "comment" : "string";
        while (state.end && !stream.eol()) {
          if (stream.match(state.end)) state.end = "";
          else if (stream.next() === "\\" && style === "string") stream.next();
        }
        state.previous = "";
        return style;
      }
      const { previous } = state;
      state.previous = "";
      if (stream.match(/\$(?:`[^`]*`?|[\p{L}\p{N}_]*)/u)) return "variableName";
      if (stream.match(/\d\w*(?:\.\d\w*)?/)) return "number";
      if (stream.match(/[a-z][\w.]*(?=\()/i)) return keywords.has(stream.current()) ? "keyword" : "typeName";
      if (stream.match(/`[^`]*`?|[\p{L}_][\p{L}\p{N}_]*/u)) {
        const isKeyword = previous !== "." && keywords.has(stream.current().toUpperCase());
        if (isKeyword && /^(?:MATCH|WITH|RETURN)$/i.test(stream.current())) state.brackets = state.brackets.replace(/\{$/, "("); // no map
        if (previous === ":" && !state.brackets.endsWith("{")) return "labelName";
        return isKeyword ? "keyword" : null;
      }
      state.previous = stream.next()!;
      if ("([{".includes(state.previous)) state.brackets += state.previous;
      if (")]}".includes(state.previous)) state.brackets = state.brackets.slice(0, -1);
      return null;
    },
    languageData: { commentTokens: { line: "//" }, closeBrackets: { brackets: ["(", "{", "[", '"', "'", "`"] } },
  });

const colours = HighlightStyle.define([
  { tag: tags.comment, color: "var(--dim)", fontStyle: "italic" },
  { tag: [tags.string, tags.number], color: "var(--t2)" },
  { tag: [tags.variableName, tags.labelName], color: "var(--t1)" },
  { tag: tags.keyword, color: "var(--go)", fontWeight: "600" },
  { tag: tags.typeName, color: "var(--go)" },
]);

const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", fontSize: "12.5px" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "20px", fontFeatureSettings: '"calt" 0' },
  ".cm-content": { padding: "10px 0", caretColor: "var(--ink)" },
  ".cm-line": { padding: "0 8px 0 0" },
  ".cm-cursor": { borderLeftColor: "var(--ink)", borderLeftWidth: "1.5px" },
  ".cm-gutters": { background: "var(--panel)", color: "var(--dim)", border: "none" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "38px", padding: "0 12px 0 8px" },
  ".cm-activeLine, .cm-activeLineGutter": { background: "color-mix(in srgb, var(--sunk) 60%, transparent)" },
  ".cm-activeLineGutter": { color: "var(--ink)" },
  ".cm-counts .cm-gutterElement": { padding: "0 12px 0 8px", font: "11px/20px var(--sans)", textAlign: "right" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": { background: "var(--select)" },
  "&.cm-focused .cm-matchingBracket": { background: "var(--go-soft)", outline: "1px solid var(--go)" },
  ".cm-tooltip": {
    background: "var(--panel)",
    color: "var(--ink)",
    border: "1px solid var(--line)",
    borderRadius: "8px",
    boxShadow: "var(--shadow)",
    overflow: "hidden",
    font: "13px/20px var(--sans)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--sans)", maxHeight: "248px", padding: "4px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": {
    padding: "2px 8px",
    borderRadius: "6px",
    display: "flex",
    gap: "16px",
    lineHeight: "20px",
  },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { background: "var(--go-soft)", color: "var(--ink)" },
  ".cm-completionLabel": { font: "12.5px/20px var(--mono)", flex: "1" },
  ".cm-completionDetail": { color: "var(--dim)", fontStyle: "normal", fontSize: "11px", margin: "0" },
  ".cm-completionMatchedText": { textDecoration: "none", fontWeight: "600", color: "var(--go)" },
  ".cm-completionIcon": { display: "none" },
  ".cm-completionInfo, .cm-help": { padding: "8px 12px", maxWidth: "320px", whiteSpace: "pre-line" },
  ".cm-diagnostic": { padding: "6px 12px", borderLeft: "none" },
  ".cm-lintRange-error": { backgroundImage: "none", textDecoration: "underline wavy var(--bad) 1px", textUnderlineOffset: "4px" },
  ".cm-lintRange-warning": { backgroundImage: "none", textDecoration: "underline wavy var(--warn) 1px", textUnderlineOffset: "4px" },
});

const setCounts = StateEffect.define<Map<number, number>>();
const counts = StateField.define<Map<number, number>>({
  create: () => new Map(),
  update(value, transaction) {
    for (const effect of transaction.effects) if (effect.is(setCounts)) return effect.value;
    return transaction.docChanged && transaction.newDoc.lines !== transaction.startState.doc.lines ? new Map() : value;
  },
});

class Count extends GutterMarker {
  constructor(readonly count: number) {
    super();
  }
  override eq(other: Count) {
    return other.count === this.count;
  }
  override toDOM() {
    return document.createTextNode(this.count.toLocaleString("en"));
  }
}

const countGutter = gutter({
  class: "cm-counts",
  side: "after",
  lineMarker(view, block) {
    const count = view.state.field(counts).get(view.state.doc.lineAt(block.from).number);
    return count === undefined ? null : new Count(count);
  },
  lineMarkerChange: (update) => update.startState.field(counts) !== update.state.field(counts),
});

/** createEditor adds an editor to an element. It uses a shadow root, because the page's security policy forbids styles elsewhere. */
export function createEditor(host: HTMLElement, options: EditorOptions): Editor {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  root.replaceChildren();
  const parent = root.appendChild(document.createElement("div"));
  parent.style.height = "100%";
  const label = new Compartment();
  const language = new Compartment();
  const cypher = options.cypher && cypherLanguage(options.cypher.keywords);
  const languageOf = (text: string) => (cypher && options.cypher?.isCypher(text) ? cypher : options.isGraphQL ? graphql : dql);
  const view = new EditorView({
    parent,
    root,
    state: EditorState.create({
      doc: options.text,
      extensions: [
        Prec.highest(
          keymap.of([
            { key: "Mod-Enter", run: () => (options.onRun(), true) },
            { key: "Mod-/", run: toggleComment },
          ]),
        ),
        lineNumbers(),
        counts,
        countGutter,
        history(),
        drawSelection(),
        bracketMatching(),
        closeBrackets(),
        highlightActiveLine(),
        highlightActiveLineGutter(),
        EditorView.lineWrapping,
        indentUnit.of("  "),
        language.of(languageOf(options.text)),
        EditorState.transactionExtender.of(({ docChanged, newDoc, startState }) => {
          const next = docChanged && cypher && languageOf(newDoc.toString());
          return next && next !== language.get(startState) ? { effects: language.reconfigure(next) } : null;
        }),
        syntaxHighlighting(colours),
        theme,
        label.of(
          EditorView.contentAttributes.of({ "aria-label": options.label, tabindex: "0", spellcheck: "false", autocapitalize: "off" }),
        ),
        autocompletion({
          override: [(context) => completions(context.state.doc.toString(), context.pos, context.explicit)],
          maxRenderedOptions: 50,
          icons: false,
        }),
        hoverTooltip((view, at) => {
          const help = options.explain(view.state.doc.toString(), at);
          return help ? { pos: help.from, end: help.to, above: true, create: () => ({ dom: helpElement(help.text) }) } : null;
        }),
        keymap.of([{ key: "Tab", run: acceptCompletion }, ...closeBracketsKeymap, ...completionKeymap, ...historyKeymap, ...defaultKeymap]),
        EditorView.domEventHandlers({ beforeinput: replaceSelection }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged) options.onChange(update.state.doc.toString());
        }),
      ],
    }),
  });

  function completions(text: string, at: number, explicit: boolean) {
    const found = options.suggest(text, at);
    const inCypher = languageOf(text) === cypher;
    const trigger = inCypher ? /[:.]$/ : /[@$(~:]\s?$/;
    if (!found || (!explicit && found.from === at && !trigger.test(text.slice(0, at)))) return null;
    return {
      from: found.from,
      to: inCypher && text[found.from] === "`" && text[at] === "`" ? at + 1 : at, // the editor has closed the name
      filter: !inCypher,
      options: found.suggestions.map((s, i) => ({
        label: s.label,
        detail: s.detail,
        info: s.info,
        boost: -i / 100,
        apply: (view: EditorView, _: unknown, from: number, to: number) => insert(view, s.apply ?? s.label, from, to),
      })),
      validFor: inCypher || (cypher && found.from === 0) ? undefined : /^[\w.~$@:-]*$/, // the first word can change the language
    };
  }

  return {
    setText(text) {
      if (text !== view.state.doc.toString()) view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
    },
    setMarks(marks) {
      const end = view.state.doc.length;
      view.dispatch(
        setDiagnostics(
          view.state,
          marks.filter((m) => m.from < end || end === 0).map((m) => ({ ...m, to: Math.min(m.to, end) })),
        ),
      );
    },
    setCounts: (value) => view.dispatch({ effects: setCounts.of(value) }),
    select(from, to) {
      view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
      view.focus();
    },
    focus: () => view.focus(),
  };
}

/**
 * replaceSelection replaces selected text itself. The browser would give the new text the style of the old one, which the page's
 * security policy forbids.
 */
function replaceSelection(event: InputEvent, view: EditorView): boolean {
  const { main } = view.state.selection;
  const text = event.data;
  if (event.inputType !== "insertText" || !text || event.isComposing || main.empty) return false;
  const change = () => view.state.update(view.state.replaceSelection(text), { userEvent: "input.type" });
  const isHandled = view.state.facet(EditorView.inputHandler).some((handle) => handle(view, main.from, main.to, text, change));
  if (!isHandled) view.dispatch(change());
  return true;
}

/** insert replaces a part of the text by a suggestion. After an opening parenthesis, it adds the closing one and suggests what follows. */
function insert(view: EditorView, text: string, from: number, to: number): void {
  const head = from + text.length;
  view.dispatch({
    changes: { from, to, insert: text.endsWith("(") ? `${text})` : text },
    selection: { anchor: head },
    userEvent: "input.complete",
  });
  if (/[(:] ?$/.test(text)) startCompletion(view);
}

function helpElement(text: string): HTMLElement {
  const element = document.createElement("div");
  element.className = "cm-help";
  element.textContent = text;
  return element;
}
