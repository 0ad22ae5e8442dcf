/** AutoML as a feature of the platform: the agents search for a pipeline, and a test split that none of them has seen judges it. */

import { pluralize } from "#beam/base/index.ts";
import type { ParameterSpec, ParametersOf, Resources } from "#beam/world/scenario.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import { createDatasetModule } from "#mabeam/agents/core/index.ts";
import {
  type ClusterExtension,
  learningTaskOf,
  MODEL_SOURCES,
  type PlatformFeature,
  type PlatformParameters,
  type PlatformSetup,
} from "#mabeam/platform/index.ts";
import { coordinatorChild, coordinatorModule, roundMachine } from "#mabeam/rounds/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { searchProtocol } from "./model/coordinator.ts";
import { AUTOML, ROUNDS_MAX, SELECTIONS, type Selection, STRATEGIES, type Strategy } from "./model/names.ts";
import { searchRole } from "./model/role.ts";
import {
  BOOSTING_ROWS,
  boostingRowsOf,
  HELD_OUT_ROWS_MIN,
  reserveTestRows,
  splitName,
  splitsIn,
} from "./model/splits.ts";
import { readBestScore, summarizeSearch } from "./readings.ts";
import { readPipelineReport, readReportedPipeline, withReportedScore } from "./report.ts";
import { en } from "./text/en.ts";
import { bestPipelineSource } from "./trained-model.ts";

function cluster({ parameters, task }: PlatformSetup<AutomlParameters>): ClusterExtension {
  const { selection, rounds, phaseMs, searchStrategy, randomBaseline, holdTest } = parameters;
  const splits = { ...splitsIn(task), [BOOSTING_ROWS]: boostingRowsOf(task.train) };
  const protocol = searchProtocol(
    { selection: selection as Selection, rounds: Number(rounds), ...(holdTest === true && { test: "held" }) },
    Number(phaseMs),
  );
  return {
    modules: [
      coordinatorModule(protocol),
      ...Object.entries(splits).map(([split, rows]) => createDatasetModule(splitName(split), rows)),
    ],
    children: () => [coordinatorChild(AUTOML)],
    services: [{ name: AUTOML, dependsOn: [CONSENSUS] }],
    machines: [roundMachine(protocol)],
    role: searchRole({
      strategy: searchStrategy as Strategy,
      hasBaseline: randomBaseline === true,
    }),
  };
}

function whyTooSmall(parameters: AutomlParameters, resources: Resources): string | undefined {
  if (!parameters.data) return undefined;
  const { rows } = learningTaskOf(parameters, resources).heldOut;
  if (rows >= HELD_OUT_ROWS_MIN) return undefined;
  return `the table is too small for a test split: it leaves ${pluralize(rows, "validation row")}, and AutoML needs ${HELD_OUT_ROWS_MIN} (about 20 rows in all)`;
}

const PARAMETERS = [
  { name: "selection", title: "Selection", initial: "vote", choices: SELECTIONS },
  { name: "rounds", title: "Rounds", initial: 6, min: 1, max: ROUNDS_MAX, isWhole: true },
  { name: "phaseMs", title: "Shortest phase (ms)", initial: 1_500, min: 100, max: 60_000 },
  { name: "searchStrategy", title: "Search strategy", initial: "mixed", choices: STRATEGIES },
  { name: "randomBaseline", title: "Also run random search, for comparison", initial: false },
  { name: "holdTest", title: "Use the test rows only on request", initial: false },
] as const satisfies readonly ParameterSpec[];

export type AutomlParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

export const FEATURE: PlatformFeature<AutomlParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  campaignParameters: { rounds: 3, phaseMs: 700 },
  check: whyTooSmall,
  reserveRows: reserveTestRows,
  hooks: ({ task }) => [MODEL_SOURCES.add(bestPipelineSource(task))],
  cluster,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  trainedModel: readReportedPipeline,
  sample: readBestScore,
  keyResults: ["phase", "metric", "testScore", "exported", "randomSearch"],
  summarize(nodes, given) {
    const search = summarizeSearch(nodes);
    return { automl: search && withReportedScore(search, readPipelineReport(nodes, given)) };
  },
};
