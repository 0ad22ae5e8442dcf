/** pbft: one replica of a model registry on each node, and a trainer that submits its models to them. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { BEHAVIOURS } from "#mabeam/pbft/index.ts";
import { digitsOf } from "#ml/learning/index.ts";
import { ACTIONS } from "../actions.ts";
import { SAFETY_CHECKERS } from "../checkers.ts";
import { liveness } from "../liveness.ts";
import { manifest } from "../manifest.ts";
import { REPLICA, TRAINER } from "../model/names.ts";
import { replicaModule } from "../model/replica-server.ts";
import { type Setup, trainerNode } from "../model/setup.ts";
import { trainerModule } from "../model/trainer.ts";
import { summarize } from "../readings.ts";
import { en } from "../text/en.ts";

const DEFAULT_REPLICAS = 7;

const supervisor = defineSupervisor("pbft_sup", (ctx, setup: Setup) => {
  const names = ctx.node === trainerNode(setup.replicas) ? [REPLICA, TRAINER] : [REPLICA];
  const child = (name: string): ChildSpec => namedServer(name, setup);
  return ["ok", [{ strategy: "one_for_one", intensity: 10, period: 5 }, names.map(child)]];
});

const PARAMETERS = [
  { name: "replicas", title: "Replicas", initial: DEFAULT_REPLICAS, min: 4, max: 100, isWhole: true },
  { name: "faulty", title: "Byzantine replicas", initial: 1, min: 0, max: 99, isWhole: true },
  { name: "behaviour", title: "Behaviour", initial: "equivocating", choices: [...BEHAVIOURS, "mixed"] },
] as const satisfies readonly ParameterSpec[];

export type PbftParameters = ParametersOf<typeof PARAMETERS>;

const pbft: Scenario<PbftParameters> = {
  ...summaryIn(manifest, "pbft"),
  nodes: DEFAULT_REPLICAS,
  nodesParameter: "replicas",
  link: { latencyUs: { kind: "uniform", low: 15_000, high: 25_000 }, minUs: 15_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  campaignParameters: { faulty: 2, behaviour: "mixed" },
  // With two faulty replicas, liveness allows 5.5 s after the last fault.
  extraHealthyUs: 3_000_000,
  checkFiles: ({ replicas, faulty }) =>
    Number(faulty) < Number(replicas)
      ? undefined
      : `faulty must be less than replicas (${replicas}); got ${faulty}`,
  resources: ["digits"],
  checkers: [...SAFETY_CHECKERS, liveness, ...SUPERVISION_CHECKERS],
  actions: ACTIONS,
  messages: { en },
  summarize,
  code: (_parameters, resources) => [
    ...PLATFORM_MODULES,
    ROOT,
    supervisor,
    replicaModule,
    trainerModule(digitsOf(resources)),
  ],
  boot: (_node, parameters) => ["root", "start", [supervisor.name, parameters as Term]],
};

export const SCENARIOS: readonly Scenario[] = [pbft];
