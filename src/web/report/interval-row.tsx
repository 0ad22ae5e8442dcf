/** One row of a forest plot: estimates with their intervals on one scale. Each model has its own shape. */
import type { ReactNode } from "react";
import type { Compared, MetricName } from "../../platform/mabeam/scoring/index.ts";
import { clampShare } from "../picture/geometry.ts";

const MODELS = ["model", "linear", "dummy"] as const;

type Range = readonly [from: number, to: number];

/** An R² far below 0 would squeeze the others together, so it is drawn at the edge. */
export function rangeOf(name: MetricName, compared: Compared): Range {
  const estimates = MODELS.map((who) => compared[who]);
  if (name === "r2") return [Math.max(-1, Math.min(0, ...estimates.map(({ low }) => low))), 1];
  const isShare = name !== "logLoss" && name !== "rmse" && name !== "mae";
  return [0, isShare ? 1 : Math.max(...estimates.map(({ high }) => high))];
}

interface IntervalRowProps {
  readonly label: string;
  readonly value: string;
  readonly interval: string;
  readonly range: Range;
  readonly marks: Partial<Compared>;
  readonly detail?: string;
  readonly isTrouble?: boolean;
}

export function IntervalRow(props: IntervalRowProps): ReactNode {
  const { label, value, interval, range, marks, detail, isTrouble } = props;
  const percentOf = (at: number): number => 100 * clampShare((at - range[0]) / (range[1] - range[0]));
  return (
    <li data-trouble={isTrouble}>
      <div className="report-figures">
        <span>
          {label}
          {isTrouble ? <em> mostly missed</em> : null}
        </span>
        <b>{value}</b>
        <small>{interval}</small>
      </div>
      <div className="report-track" aria-hidden="true">
        {MODELS.toReversed().map((who) => {
          const mark = marks[who];
          if (mark === undefined) return null;
          const [left, right] = [percentOf(mark.low), percentOf(mark.high)];
          return (
            <span key={who} data-model={who}>
              <span className="report-interval" style={{ left: `${left}%`, width: `${right - left}%` }} />
              <span className="report-mark" style={{ left: `${percentOf(mark.value)}%` }} />
            </span>
          );
        })}
      </div>
      {detail === undefined ? null : <p className="report-detail">{detail}</p>}
    </li>
  );
}

export function IntervalLegend({ shown }: { readonly shown: readonly (keyof Compared)[] }): ReactNode {
  return (
    <ul className="legend report-legend" aria-label="Legend">
      {shown.map((who) => (
        <li key={who} data-model={who}>
          <span className="report-mark" />
          {who}
        </li>
      ))}
    </ul>
  );
}
