import { h } from "../../lib/preact.js";
import { groupOf } from "../answer/graph.ts";
import { textOf } from "../answer/table.ts";
import type { Exploration } from "../state/exploration.ts";
import { goTo } from "../state/route.ts";

/** NodePanel shows everything about the selected node. A click on an edge adds the neighbours. */
export function NodePanel({ exploration }: { exploration: Exploration }) {
  const uid = exploration.selected.value.at(-1);
  const node = uid ? exploration.graph.value.nodes.get(uid) : undefined;
  if (!node) return null;
  const details = exploration.details.value?.node.uid === uid ? exploration.details.value : undefined;
  const other = exploration.selected.value.length > 1 ? exploration.graph.value.nodes.get(exploration.selected.value[0]!) : undefined;
  const run = (action: Promise<void>) => void action.catch((error: Error) => (exploration.notice.value = error.message));
  return (
    <aside class="node" aria-label="Selected node">
      <header>
        <h2 class="cut" title={node.label}>
          {node.label}
        </h2>
        <button aria-label="Close" onClick={() => run(exploration.select())}>
          ×
        </button>
      </header>
      <p class="dim">
        {details?.types.join(", ") || groupOf(node)} <code>{node.uid}</code>
      </p>
      <dl>
        {details?.values
          .filter(([, value]) => textOf(value) !== node.label)
          .map(([name, value]) => (
            <div>
              <dt>{name}</dt>
              <dd title={textOf(value)}>{Array.isArray(value) ? value.map(textOf).join(", ") : textOf(value)}</dd>
            </div>
          ))}
      </dl>
      <ul>
        {details?.edges.map(([name, count]) => {
          const shown = exploration.shown(node.uid, name);
          return (
            <li>
              <button class="mono" disabled={shown >= count} onClick={() => run(exploration.expand(node.uid, name))}>
                {name}
              </button>
              <span>{shown > 0 && shown < count ? `${shown} of ${count}` : count.toLocaleString("en")}</span>
            </li>
          );
        })}
      </ul>
      {other && (
        <button class="framed" onClick={() => run(exploration.connect())}>
          How is it connected to {other.label}?
        </button>
      )}
      <footer>
        <button onClick={() => run(exploration.expand(node.uid))}>
          Expand <kbd>E</kbd>
        </button>
        <button onClick={() => exploration.hide(node.uid)}>
          Hide <kbd>H</kbd>
        </button>
        <button onClick={() => goTo("data", { node: node.uid })}>Edit</button>
      </footer>
    </aside>
  );
}
