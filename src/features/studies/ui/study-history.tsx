/** Each trial as a dot, in the order in which they were begun, and the best result so far as a line. */
import { useMemo } from "react";
import { type StudyPartProps, StudyPlot } from "./study-plot.tsx";
import { errorPlace, type Told } from "./study-words.ts";

export function StudyHistory({ study, ranked, ...picking }: StudyPartProps) {
  const trials = Object.values(study.trials);
  const first = trials[0]?.number ?? 1;
  const last = Math.max(trials.at(-1)?.number ?? 1, Math.min(study.trialsMax, first + 99));
  const begun = trials.length;
  const path = useMemo(() => bestPath(ranked, first, begun), [ranked, first, begun]);
  return (
    <StudyPlot
      title="Every trial, and the best so far"
      hint="How it ended, in the order in which trials were begun."
      width={last - first + 1}
      xOf={({ number }) => number - first + 0.5}
      ends={[`trial ${first}`, String(last)]}
      ranked={ranked}
      {...picking}
    >
      <path className="study-best" d={path} />
    </StudyPlot>
  );
}

/** The least error of complete trials up to each one of those that were begun. */
function bestPath(ranked: readonly Told[], first: number, begun: number): string {
  const complete = ranked.filter(({ state }) => state === "complete").toSorted((a, b) => a.number - b.number);
  let best = Number.POSITIVE_INFINITY;
  let path = "";
  for (const { number, error } of complete) {
    if (error >= best) continue;
    const [x, y] = [number - first + 0.5, (1 - errorPlace(error)).toFixed(4)];
    path += path === "" ? `M${x} ${y}` : `H${x}V${y}`;
    best = error;
  }
  return path === "" ? path : `${path}H${begun}`;
}
