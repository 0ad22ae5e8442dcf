/** Three presets of the platform: training alone, through a partition, and with a change that is rolled back. */

import { summaryIn } from "#analysis/catalog.ts";
import { inviteToCutMinority, inviteToKillLeader } from "#analysis/run/invitations.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { PlatformFeature } from "#mabeam/platform/index.ts";
import { platform } from "../../platform/index.ts";
import { manifest } from "../manifest.ts";
import { rolloutPreset, trainingPreset } from "./preset.ts";
import { SYNCHRONISED_SWITCH } from "./synchronised-switch.ts";

type Switches = { readonly scripted?: boolean; readonly clients?: boolean };

/** A plan that the parameter `scripted` switches off. */
function scripted(title: string, planFor: (parameters: Switches) => string): PlatformFeature<Switches> {
  return {
    id: "script",
    title: "Script",
    summary: title,
    parameters: [{ name: "scripted", title, initial: true }],
    script: ({ parameters }) =>
      parameters.scripted === false ? [] : scriptOf(planFor(parameters), platform.actions),
  };
}

const PARTITION = scripted(
  "Partition the network from 6 s to 14 s",
  () => `at 3 s: propose learning_rate = 0.01
   at 6 s: cut off n1, n2
   at 8 s: propose learning_rate = 0.02
   at 14 s: heal every link`,
);

const ROLLBACKS = scripted(
  "Make the proposals at 2 s and 7 s, and roll back at 10 s",
  // The clients keep a proposal on momentum open, so another one would be refused.
  ({ clients }) => `at 2 s: propose learning_rate = 0.3${clients ? "" : " together with momentum = 0.999"}
   at 7 s: propose learning_rate = 0.018${clients ? "" : " together with momentum = 0.95"}
   at 10 s: roll back learning_rate`,
);

/** In the few steps of a vote this looks better than a small rate. Then the momentum builds up, and training diverges. */
const RISKY = { kind: "propose", target: "learning_rate", value: 0.3, also: ["momentum=0.999"] } as const;

/** Earlier not all agents have trained. Later their models are so good that they may reject the change. */
const RISKY_WITHIN = { fromUs: 1_500_000, untilUs: 5_000_000 };

const RARE_TASKS = { taskEveryMs: 2_000, trialEveryTasks: 1 };

export const SCENARIOS: readonly Scenario[] = [
  trainingPreset({
    summary: summaryIn(manifest, "learning-cluster"),
    invitation: inviteToKillLeader,
    campaignParameters: RARE_TASKS,
  }),
  trainingPreset({
    summary: summaryIn(manifest, "partition-3-2"),
    invitation: inviteToCutMinority,
    features: [PARTITION],
    campaignParameters: { ...RARE_TASKS, agentsPerNode: 2 },
  }),
  rolloutPreset({
    summary: summaryIn(manifest, "variable-rollback"),
    invitation: () => ({
      target: RISKY.target,
      label: "Propose a risky change",
      action: RISKY,
      within: RISKY_WITHIN,
    }),
    features: [ROLLBACKS, SYNCHRONISED_SWITCH],
    // The risky momentum builds up within one probation.
    defaults: { examplesPerTask: 256 },
    campaignParameters: { taskEveryMs: 500, trialEveryTasks: 0, clients: true, examplesPerTask: 32 },
  }),
];
