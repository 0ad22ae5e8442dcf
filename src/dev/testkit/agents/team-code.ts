/** The code and per-node configuration of a test team: consensus, the agent layer, and learning agents on shares of the digits. */
import { readFileSync } from "node:fs";
import {
  type Code,
  createCode,
  isTagged,
  type Module,
  receive,
  type Term,
} from "../../../engine/kernel/index.ts";
import { type ChildSpec, defineSupervisor, OTP_MODULES, supervisor } from "../../../engine/otp/index.ts";
import {
  AGENT_MODULES,
  type AgentNodeConfig,
  type AgentSpec,
  agentNodeChildren,
  createDatasetModule,
  createShardModules,
  LEARNER_PACE,
  type LearnerConfig,
} from "../../../platform/mabeam/agents/index.ts";
import type { VariablesArgs } from "../../../platform/mabeam/coordination/index.ts";
import { DIGITS_SHAPE, decodeDigits, splitDigits } from "../../../platform/mabeam/learning/index.ts";
import type { VariableSpec } from "../../../platform/mabeam/variables/index.ts";

export interface TeamOptions {
  readonly seed: number;
  readonly nodes?: number;
  readonly agentsPerNode?: number;
  readonly initialRate?: number;
  readonly defects?: readonly string[];
  readonly learner?: Partial<LearnerConfig>;
  readonly restart?: AgentSpec["restart"];
  readonly extra?: readonly Module[];
  /** Children of every node beside the usual ones. */
  readonly children?: readonly ChildSpec[];
  /** A state machine to replicate instead of the one that the seeded bugs select. */
  readonly machine?: string;
  /** Extra arguments for the variables servers. */
  readonly variables?: Partial<VariablesArgs>;
}

const RATE_SPEC: VariableSpec = {
  name: "learning_rate",
  type: "float",
  min: 1e-5,
  max: 1,
  scale: "log",
  initial: 0.002,
  skippable: true,
};

const TEAM_ROOT = defineSupervisor(
  "team_root",
  (_ctx, { config, children }: { config: AgentNodeConfig; children: readonly ChildSpec[] }) => [
    "ok",
    [{ strategy: "one_for_one", intensity: 20, period: 10 }, [...agentNodeChildren(config), ...children]],
  ],
);

const TEAM_BOOT: Module = {
  name: "team_boot",
  functions: {
    *start(ctx, args: Term) {
      ctx.trapExit(true);
      yield* supervisor.startLink(ctx, "team_root", args, { name: "root" });
      yield* receive((message) => isTagged(message, "EXIT"));
    },
  },
};

function digits() {
  const decoded = decodeDigits(
    new Uint8Array(
      readFileSync(new URL("../../../platform/mabeam/learning/data/digits.bin", import.meta.url)),
    ),
  );
  if (!decoded.ok) throw new Error(decoded.error.kind);
  return splitDigits(decoded.value);
}

export function createTeamCode({ nodes = 5, agentsPerNode = 2, extra = [] }: TeamOptions): Code {
  const { train, heldOut } = digits();
  return createCode([
    ...OTP_MODULES,
    ...AGENT_MODULES,
    ...createShardModules("digits", train, nodes * agentsPerNode),
    createDatasetModule("digits/held-out", heldOut),
    TEAM_ROOT,
    TEAM_BOOT,
    ...extra,
  ]);
}

/** What the node of this index is to run. */
export function configOf(options: TeamOptions, index: number): AgentNodeConfig {
  const { agentsPerNode = 2, initialRate = 0.002, nodes = 5, machine } = options;
  const agents = Array.from({ length: agentsPerNode }, (_, i) => specOf(options, index * agentsPerNode + i));
  const members = Array.from({ length: nodes }, (_, member) => member);
  return {
    consensus: machine === undefined ? { members } : { members, machine },
    variables: { specs: [{ ...RATE_SPEC, initial: initialRate }], ...options.variables },
    agents,
  };
}

function specOf({ learner, restart = "permanent" }: TeamOptions, number: number): AgentSpec {
  return {
    id: `agent-${number + 1}`,
    module: "learner",
    config: {
      dataset: `digits/${number}`,
      heldOut: "digits/held-out",
      shape: { ...DIGITS_SHAPE },
      modelName: "digits",
      ...LEARNER_PACE,
      ...learner,
    },
    capabilities: ["model_training"],
    weight: 1,
    restart,
  };
}
