/** The headline criteria before and after, each on its own scale. A row fills when its experiments have finished. */
import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import { formatNumber } from "../../../web/widgets/format.ts";
import { Icon } from "../../../web/widgets/icon.tsx";
import { STAGE_TITLES } from "../phases.ts";
import type { Cell, CriterionRow, Measurement } from "../view/assigns.ts";
import { scaleOf } from "./criterion-scale.ts";
import "./criteria-chart.css";

interface ChartProps {
  readonly rows: readonly CriterionRow[];
  readonly measurement: Omit<Measurement, "results">;
}

export function CriteriaChart({ rows, measurement }: ChartProps): ReactNode {
  const { before, after, seeds } = measurement;
  const shown = rows.filter(({ headline }) => headline !== null);
  const sample = seeds === 1 ? "on one seed" : `on ${seeds} seeds`;
  const hint = shown.some((row) => row.after === null)
    ? "those with a clock are still being measured"
    : "each has its own scale, and right is better";
  return (
    <section className="part-card criteria-chart" aria-label="What each phase fixed">
      <header>
        <h3>What each phase fixed</h3>
        <span className="part-hint">{`${shown.length} of ${rows.length} criteria, ${sample}; ${hint}`}</span>
        <ul className="legend" aria-label="Legend">
          <li>
            <i className="criteria-dot" data-side="before" />
            {`stage ${before}`}
          </li>
          <li>
            <i className="criteria-dot" data-side="after" />
            {`stage ${after}`}
          </li>
          <li>
            <i className="criteria-goal" />
            target
          </li>
        </ul>
      </header>
      {[1, 2, 3, 4].map((phase) => (
        <div key={phase} className="criteria-phase">
          <h4>
            {`Phase ${phase}`} <span>{STAGE_TITLES[phase]}</span>
          </h4>
          <ul>
            {shown
              .filter((row) => row.phase === phase)
              .map((row) => (
                <Row key={row.id} row={row} measurement={measurement} />
              ))}
          </ul>
        </div>
      ))}
    </section>
  );
}

/** The row's title says what is counted, so only percent and time keep their unit. */
function shortValue(value: number | null, unit: string): string {
  if (value === null) return "not observed";
  if (unit.startsWith("%")) return formatNumber(value, "%");
  if (!unit.startsWith("ms")) return formatNumber(value);
  return value >= 1_000 ? formatNumber(value / 1_000, "s") : formatNumber(value, "ms");
}

const percent = (share: number): string => percentText(share, 1);

function Row({
  row,
  measurement,
}: { readonly row: CriterionRow } & Pick<ChartProps, "measurement">): ReactNode {
  const { headline, method, before, after, limit, unit } = row;
  const place = scaleOf(row);
  const [from, to] = [place(before?.number ?? null), place(after?.number ?? null)];
  const comparison = limit.comparison.replace(">=", "≥").replace("<=", "≤");
  const spoken = (stage: number, cell: Cell | null): string =>
    `Stage ${stage}: ${cell === null ? "not measured yet" : `${cell.value}, ${cell.met ? "met" : "not met"}`}.`;
  const mark = (side: "before" | "after", cell: Cell, isLeft: boolean): ReactNode => (
    <i
      className="criteria-dot"
      data-side={side}
      data-met={cell.met}
      style={{ left: percent(place(cell.number)) }}
    >
      <b data-left={isLeft}>{shortValue(cell.number, unit)}</b>
    </i>
  );
  return (
    <li className="criteria-row" data-met={after?.met} title={method}>
      <span>{headline}</span>
      <span className="criteria-track" aria-hidden="true">
        <i className="criteria-goal" style={{ left: percent(place(limit.value)) }} />
        {before === null || after === null ? null : (
          <>
            {Math.abs(to - from) < 0.08 ? null : (
              <i
                className="criteria-arrow"
                data-worse={to < from}
                style={{ left: percent(Math.min(from, to)), width: percent(Math.abs(to - from)) }}
              />
            )}
            {mark("before", before, from <= to)}
            {mark("after", after, from > to)}
          </>
        )}
      </span>
      <span className="visually-hidden">
        {`${spoken(measurement.before, before)} ${spoken(measurement.after, after)} Target`}
      </span>
      <span className="criteria-target number">{`${comparison} ${shortValue(limit.value, unit)}`}</span>
      <span className="criteria-verdict" aria-hidden="true">
        <Icon name={after === null ? "clock" : after.met ? "check" : "close"} size={16} />
        {after === null ? "" : after.met ? "met" : "not met"}
      </span>
    </li>
  );
}
