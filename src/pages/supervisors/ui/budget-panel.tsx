/**
 * One supervisor's restart intensity in detail: the period's strip, a summary, each restart, and the supervisor's exits.
 */
import { useId } from "react";
import type { SupervisionFocus, SupervisionRow } from "../../../host/assigns/views.ts";
import { counting, countsUntilUs } from "../../../web/picture/supervision/budget-window.ts";
import { budgetWords, nextRestartWords } from "../../../web/picture/supervision/row-messages.ts";
import { formatTime } from "../../../web/widgets/format.ts";
import { BudgetStrip } from "./budget-strip.tsx";

export interface BudgetPanelProps {
  readonly supervisor: SupervisionRow;
  /** The times that this supervisor gave up. */
  readonly giveUps: SupervisionFocus["giveUps"];
  readonly select: (target: string | null) => void;
  readonly drawTimeUs: () => number;
  readonly playing: boolean;
}

const WIDTH = 220;
const HEIGHT = 24;

export function BudgetPanel({ supervisor, giveUps, select, drawTimeUs, playing }: BudgetPanelProps) {
  const titleId = useId();
  const { budget, label } = supervisor;
  if (budget === null && giveUps.length === 0) return null;
  return (
    <section className="detail-part" aria-labelledby={titleId}>
      <h3 id={titleId}>Restart intensity of {label}</h3>
      {budget === null ? null : (
        <>
          <div className="budget-axis">
            <BudgetStrip
              {...{ budget, drawTimeUs, playing }}
              endsUs={giveUps.map(({ atUs }) => atUs)}
              width={WIDTH}
              height={HEIGHT}
            />
            <span className="budget-axis-ends number" aria-hidden="true">
              <span>window of {budget.periodS} s, in whole seconds</span>
              <span>now</span>
            </span>
          </div>
          <p>{budgetWords(budget)}.</p>
          <p className="detail-note">{nextRestartWords(budget, label)}</p>
          <ul className="visually-hidden">
            {counting(budget).map((atUs) => (
              <li key={atUs}>
                {formatTime(atUs)}, expires at {formatTime(countsUntilUs(atUs, budget.periodS))}
              </li>
            ))}
          </ul>
        </>
      )}
      {giveUps.length === 0 ? null : (
        <ul className="give-ups">
          {giveUps.map(({ atUs, text, event }) => (
            <li key={atUs}>
              <span className="story-time data">{formatTime(atUs)}</span>
              <button
                type="button"
                className="link-button link-quiet detail-door"
                onClick={() => select(event)}
              >
                {label} {text}
              </button>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
