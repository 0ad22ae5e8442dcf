/** automl: the platform's agents search for a pipeline, and a test split that none of them has seen judges it. */

import { summaryIn } from "../../../analysis/catalog.ts";
import type { Parameters, Resources, Scenario } from "../../../engine/world/scenario.ts";
import {
  type ClusterExtension,
  learningTaskOf,
  type PlatformSetup,
  VALIDATION_SET,
} from "../../../platform/cluster/index.ts";
import { CONSENSUS } from "../../../platform/foundation/consensus/index.ts";
import { createDatasetModule } from "../../../platform/mabeam/agents/index.ts";
import { coordinatorChild, coordinatorModule, roundMachine } from "../../../platform/mabeam/rounds/index.ts";
import { extendPlatform } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { CHECKERS } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { searchProtocol } from "../model/coordinator.ts";
import { AUTOML, ROUNDS_MAX, SELECTIONS, type Selection } from "../model/names.ts";
import { searchRole } from "../model/role.ts";
import { HELD_OUT_ROWS_MIN, splitName, splitsOf } from "../model/splits.ts";
import { readBestScore, summarizeSearch } from "../readings.ts";
import { en } from "../text/en.ts";
import { readBestPipeline } from "../trained-model.ts";

function cluster({ parameters: { selection, rounds, phaseMs }, task }: PlatformSetup): ClusterExtension {
  const splits = splitsOf(task.train, task.heldOut);
  const protocol = searchProtocol(
    { selection: selection as Selection, rounds: Number(rounds) },
    Number(phaseMs),
  );
  return {
    modules: [
      coordinatorModule(protocol),
      ...Object.entries(splits).map(([split, rows]) => createDatasetModule(splitName(split), rows)),
      // These replace the platform's held-out rows, half of which are now the test rows.
      ...[`${task.name}_held_out`, VALIDATION_SET].map((name) =>
        createDatasetModule(name, splits.validation),
      ),
    ],
    children: () => [coordinatorChild(AUTOML)],
    services: [{ name: AUTOML, dependsOn: [CONSENSUS] }],
    machines: [roundMachine(protocol)],
    role: searchRole,
  };
}

function whyTooSmall(parameters: Parameters, resources: Resources): string | undefined {
  if (!parameters["data"]) return undefined;
  const { rows } = learningTaskOf(parameters, resources).heldOut;
  if (rows >= HELD_OUT_ROWS_MIN) return undefined;
  return `the table is too small for a test split: it leaves ${rows} held-out rows, and AutoML needs ${HELD_OUT_ROWS_MIN} (about 16 rows in all)`;
}

const extended = extendPlatform({
  summary: summaryIn(manifest, "automl"),
  parameters: [
    { name: "selection", title: "Selection", initial: "vote", choices: SELECTIONS },
    { name: "rounds", title: "Rounds", initial: 6, min: 1, max: ROUNDS_MAX, isWhole: true },
    { name: "phaseMs", title: "Shortest phase (ms)", initial: 1_500, min: 100, max: 60_000 },
  ],
  defaults: { nodes: 3, learningRate: 0.1, taskEveryMs: 1_500, trialEveryTasks: 0 },
  campaignParameters: { trialEveryTasks: 0, rounds: 3, phaseMs: 700 },
  cluster,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  trainedModel: readBestPipeline,
  sample: readBestScore,
  summarize: (nodes) => ({ automl: summarizeSearch(nodes) }),
});

export const SCENARIOS: readonly Scenario[] = [
  {
    ...extended,
    // Of modules with one name the last is kept, which is this scenario's.
    code: (parameters, resources) => [
      ...new Map(extended.code(parameters, resources).map((module) => [module.name, module])).values(),
    ],
    checkFiles: (parameters, resources) =>
      extended.checkFiles?.(parameters, resources) ?? whyTooSmall(parameters, resources),
  },
];
