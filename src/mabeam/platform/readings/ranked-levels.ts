/** The levels of a whole run by which Measure's search ranks values. They are not among the run's results, which lack the interests. */

import { type Node, readObservations } from "#beam/kernel/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import { limitOf } from "../../tuning/interests/index.ts";
import { levelOfTallies, type Tally } from "../../tuning/measure/index.ts";
import { goalText, type LoopView, NO_TUNING, TUNING } from "../../tuning/model/index.ts";
import { RANKED_TOTALS, rankedGoals } from "../../tuning/processes/goal-log.ts";
import { loopOn } from "./proposals.ts";
import { quantityOf } from "./quantity.ts";
import { readTeam } from "./team.ts";

/** Reads each tuned metric, and then the metric of each interest that has a limit. */
export function readRankedLevels(nodes: readonly Node[]): readonly RunResult[] {
  const loop = loopOn(nodes);
  if (loop === undefined) return [];
  const totals = readObservations<readonly Tally[]>(nodes, RANKED_TOTALS, 0);
  const tuning = (readTeam(nodes) as Partial<LoopView>)[TUNING] ?? NO_TUNING;
  return rankedGoals(loop).flatMap((goal, at): RunResult | [] => {
    const { scale } = goalText(goal);
    const level = levelOfTallies(
      goal,
      totals.flatMap((tallies) => tallies[at] ?? []),
    );
    const { name, unit } = quantityOf(nodes, goal, loop.studies[at]?.variables[0]?.spec.metric?.name);
    const better = goal.isMaximized ? "higher" : "lower";
    const shared = { unit, kind: "mean", better, value: level && level * scale } as const;
    const interest = loop.interests[at - loop.studies.length];
    if (interest === undefined) {
      const title = name.replace(/^[a-z]+ /, (word) => word.charAt(0).toUpperCase() + word.slice(1));
      return { ...shared, id: `tuned/${goal.metric.id}`, title, isTuned: true };
    }
    const bound = limitOf(tuning, interest);
    if (bound === null) return [];
    const limit = goal.isMaximized ? { atLeast: bound * scale } : { atMost: bound * scale };
    return { ...shared, id: `interest/${interest.id}`, title: interest.title, limit };
  });
}
