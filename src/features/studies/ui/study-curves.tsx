/** The learning curve of each trial, so that one sees who could have been stopped when; the best one lies on top. */
import type { TrialRow } from "../view/study-assigns.ts";
import { type StudyPartProps, StudyPlot } from "./study-plot.tsx";
import { errorPlace } from "./study-words.ts";

/** Before the first measurement and behind the last is as much room as half of that between two. */
const xAt = (measurement: number): number => measurement - 0.5;

export function StudyCurves({ study, ranked, ...picking }: StudyPartProps) {
  const best = ranked[0];
  const picked = picking.picked === null ? undefined : study.trials[picking.picked];
  return (
    <StudyPlot
      title="How each trial learns"
      hint="Share of new digits read wrongly. Hollow: stopped early."
      width={study.measurementsMax}
      xOf={({ curve }) => xAt(curve.length)}
      ends={["measurement 1", String(study.measurementsMax)]}
      ranked={ranked}
      {...picking}
    >
      <path className="study-curves" d={Object.values(study.trials).map(pathOf).join("")} />
      {best?.state === "complete" ? <path className="study-best" d={pathOf(best)} /> : null}
      {picked === undefined ? null : <path className="study-line-picked" d={pathOf(picked)} />}
    </StudyPlot>
  );
}

function pathOf({ curve }: TrialRow): string {
  return curve
    .map((error, i) => `${i === 0 ? "M" : "L"}${xAt(i + 1)} ${(1 - errorPlace(error)).toFixed(4)}`)
    .join("");
}
