/** The accuracy chart of the overview, from the run's samples. */

import type { Run } from "#analysis/run/run.ts";
import { readMetric, taskOf } from "#mabeam/platform/index.ts";
import type { History } from "../../shared/view/assigns.ts";
import { METRICS } from "../../shared/view/messages.ts";
import { type Point, scorePointsOf } from "../../shared/view/score-points.ts";
import { referenceScores } from "./reference-learner.ts";

/** An agent that is down has still seen its examples. */
function examplesSeen(points: readonly Point[]): readonly number[] {
  let most = 0;
  return points.map(({ examples }) => {
    most = Math.max(most, examples);
    return most;
  });
}

export function readHistory(run: Run): History {
  const samples = scorePointsOf(run);
  const reference = referenceScores(taskOf(run.world.nodes[0]), examplesSeen(samples), run.world.parameters);
  const metric = readMetric(run.world.nodes);
  const score = (share: number | undefined): number | null =>
    share === undefined ? null : Math.round(share * 1_000) / (1_000 / METRICS[metric].scale);
  return {
    metric,
    timeS: samples.map(({ atS }) => atS),
    lines: {
      Agents: samples.map(({ accuracy }) => score(accuracy?.mean)),
      "One well-tuned learner": reference.map((share) => score(share ?? undefined)),
    },
    baselines: { Control: samples.map(({ baseline }) => score(baseline?.mean)) },
  };
}
