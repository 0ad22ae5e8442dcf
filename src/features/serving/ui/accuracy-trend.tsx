/** The agents' validation accuracy over the whole run, small enough for the digit card. */
import type { ReactNode } from "react";

interface AccuracyTrendProps {
  readonly timeS: readonly number[];
  /** In per cent; null while no agent runs. */
  readonly accuracy: readonly (number | null)[];
  /** The user's newest action. */
  readonly markS: number | undefined;
}

export function AccuracyTrend({ timeS, accuracy, markS }: AccuracyTrendProps): ReactNode {
  const endS = Math.max(1, timeS.at(-1) ?? 0, markS ?? 0);
  const x = (atS = 0): string => ((100 * atS) / endS).toFixed(1);
  const line = accuracy.map((value, i) =>
    value === null ? "" : `${accuracy[i - 1] == null ? "M" : "L"}${x(timeS[i])} ${Math.round(100 - value)}`,
  );
  const now = accuracy.at(-1);
  return (
    <p
      className="predict-trend"
      title="The agents' mean accuracy on digits that they do not train on, from 0 to 100%"
    >
      Accuracy <b>{now == null ? "–" : `${Math.round(now)}%`}</b>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {markS === undefined ? null : <line x1={x(markS)} x2={x(markS)} y1="0" y2="100" />}
        <path d={line.join("")} />
      </svg>
    </p>
  );
}
