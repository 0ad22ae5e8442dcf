/** The accuracy chart of the overview, from the run's samples. */

import type { Run } from "../../../analysis/run/run.ts";
import { readMetric, readTeam, taskOf } from "../../../platform/cluster/index.ts";
import type { History } from "../../shared/view/assigns.ts";
import { METRICS } from "../../shared/view/messages.ts";
import { type Point, scorePointsOf } from "../../shared/view/score-points.ts";
import { referenceScores } from "./reference-learner.ts";

const SHORT_NAMES: Readonly<Record<string, string>> = {
  learning_rate: "lr",
  batch_size: "training batch",
  hidden_units: "width",
};

/** An agent that is down has still seen its examples. */
function examplesSeen(points: readonly Point[]): readonly number[] {
  let most = 0;
  return points.map(({ examples }) => {
    most = Math.max(most, examples);
    return most;
  });
}

export function readHistory(run: Run, variables: readonly string[]): History {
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
    band: {
      label: "Range",
      low: samples.map(({ accuracy }) => score(accuracy?.low)),
      high: samples.map(({ accuracy }) => score(accuracy?.high)),
    },
    markers: changeMarkers(run, variables),
  };
}

function changeMarkers(run: Run, shown: readonly string[]): History["markers"] {
  const { variables } = readTeam(run.world.nodes);
  const changes = run.scoreboard.activations.flatMap(({ variable, version, atUs }) => {
    const value = variables[variable]?.history.find((one) => one.version === version)?.value;
    if (version === 1 || value === undefined || !shown.includes(variable)) return [];
    const label = variable === "optimiser" ? String(value) : `${SHORT_NAMES[variable] ?? variable} ${value}`;
    return { atS: atUs / 1_000_000, label };
  });
  // Variables that changed together share one marker, since the chart has room for one label at a time.
  const labels = new Map<number, string>();
  for (const { atS, label } of changes)
    labels.set(atS, labels.has(atS) ? `${labels.get(atS)}, ${label}` : label);
  return Array.from(labels, ([atS, label]) => ({ atS, label }));
}
