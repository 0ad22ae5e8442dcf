/** Runs side by side, with the same figures and the same chart for each. The lowest figure of each row is marked. */

import type { ReactNode } from "react";
import type { TrafficSecond } from "../../../../analysis/cluster/traffic.ts";
import { isAsLow } from "../../../../analysis/tuning/team-verdict.ts";
import type { SpanS } from "../../../shared/ui/line-plot.tsx";
import { TrafficChart } from "./traffic-chart.tsx";
import "./baseline-cards.css";

export interface RunColumn {
  readonly title: string;
  readonly hint: string;
  readonly seconds: readonly TrafficSecond[];
  /** In the order of the rows. They are undefined while the run is being computed. */
  readonly costs: readonly (number | null)[] | undefined;
}

interface RunColumnsProps {
  readonly rows: readonly (readonly [name: string, format: (cost: number | null) => string])[];
  readonly columns: readonly RunColumn[];
  readonly spanS: SpanS;
  readonly showsLate?: boolean;
}

export function RunColumns({ rows, columns, spanS, showsLate = false }: RunColumnsProps): ReactNode {
  const heights = columns.flatMap(({ seconds }) =>
    seconds.flatMap((one) => [one.sent, one.agreedCapacity ?? 0]),
  );
  const isBest = (cost: number | null, row: number): boolean =>
    cost !== null && columns.every(({ costs }) => costs && isAsLow(cost, costs[row] ?? Infinity));
  return columns.map(({ title, hint, seconds, costs }) => (
    <div key={title} className="part-card">
      <h3>
        {title} <small>{hint}</small>
      </h3>
      <dl>
        {rows.map(([name, format], row) => (
          <div key={name} data-best={isBest(costs?.[row] ?? null, row)}>
            <dt>{name}</dt>
            <dd>{costs ? format(costs[row] ?? null) : "…"}</dd>
          </div>
        ))}
      </dl>
      <TrafficChart {...{ seconds, spanS, showsLate }} label={title} topMin={Math.max(1, ...heights)} />
    </div>
  ));
}
