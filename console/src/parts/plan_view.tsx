import { h } from "../../lib/preact.js";
import { rowsOf } from "../answer/plan.ts";
import type { Step } from "../server/query.ts";

/** PlanView shows the steps of a query, and what each has cost. */
export function PlanView({ plan, goToLine }: { plan: Step[]; goToLine: (line: number) => void }) {
  const rows = rowsOf(plan);
  const slowest = Math.max(0, ...rows.map(({ step }) => step.cost?.time_ns ?? 0));
  const isRun = slowest > 0;
  const hasEstimates = rows.some(({ step }) => step.estimate !== undefined);
  return (
    <div class="plan" tabIndex={0} role="region" aria-label="Plan">
      <table>
        <thead>
          <tr>
            <th>Step</th>
            <th>Operation</th>
            {hasEstimates && <th class="number">Estimate</th>}
            {isRun && <th>Time</th>}
            {isRun && <th class="number">Rows</th>}
            {isRun && <th class="number">Lists read</th>}
            {isRun && <th class="number">Rounds</th>}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ step, depth }) => {
            const { cost } = step;
            const isSlowest = cost?.time_ns === slowest && isRun;
            return (
              <tr class={isSlowest ? "slowest" : ""}>
                <td style={{ paddingLeft: `${12 + depth * 16}px` }}>
                  {step.line ? (
                    <button class="mono" onClick={() => goToLine(step.line!)}>
                      {step.name}
                    </button>
                  ) : (
                    <code>{step.name}</code>
                  )}
                </td>
                <td>
                  {step.operation}
                  {step.filter && <span class="dim"> filter {step.filter}</span>}
                  {step.after?.length ? <span class="dim"> after {step.after.join(", ")}</span> : null}
                  {step.notes?.map((note) => (
                    <div class="dim">{note}</div>
                  ))}
                </td>
                {hasEstimates && <td class="number">{step.estimate?.toLocaleString("en")}</td>}
                {cost && (
                  <td class="time">
                    <i style={{ width: `${Math.max(2, (60 * cost.time_ns) / slowest)}px` }} />
                    {(cost.time_ns / 1e6).toFixed(2)} ms{isSlowest && <b> slowest</b>}
                  </td>
                )}
                {cost && <td class="number">{cost.rows.toLocaleString("en")}</td>}
                {cost && <td class="number">{cost.lists.toLocaleString("en")}</td>}
                {cost && <td class="number">{cost.rounds}</td>}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
