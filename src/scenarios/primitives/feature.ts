/** The agents use the Foundation's lock, barrier, vector clocks and shared counter, each for a job of its own. */

import { mistake } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { namedServer } from "#beam/otp/index.ts";
import { LOCK_CHECKERS, SHARED_DATA_CHECKERS } from "#foundation/checkers/index.ts";
import { CONSENSUS, type StateMachine } from "#foundation/consensus/index.ts";
import {
  BARRIER_MACHINE,
  LOCK_MACHINE,
  PRIMITIVE_EVENTS,
  PRIMITIVES,
  primitivesChild,
  primitivesModule,
} from "#foundation/primitives/index.ts";
import {
  SHARED_DATA,
  SHARED_DATA_EVENTS,
  sharedDataChild,
  sharedDataModule,
} from "#foundation/shared-data/index.ts";
import {
  type ClusterExtension,
  type LearningTask,
  MODEL_SOURCES,
  type ModelSource,
  type PlatformFeature,
  shapeFor,
} from "#mabeam/platform/index.ts";
import { layersOf } from "#ml/learning/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKER_OF, CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { budgetMachine } from "./model/budget-machine.ts";
import { budgetModule } from "./model/budget-server.ts";
import { SYNC_EVENTS } from "./model/events.ts";
import { MODEL_STORE_MACHINE, type ModelStore } from "./model/model-store.ts";
import { BUDGET, MODEL_STORE, PERIOD_US, ROUNDS, type Safeguard } from "./model/names.ts";
import { PARTY_ROLE } from "./model/role.ts";
import { ROUNDS_MACHINE } from "./model/rounds-machine.ts";
import { roundsModule } from "./model/rounds-server.ts";
import { syncTasksModule } from "./model/tasks.ts";
import { ARRIVALS, arrivalsUsOf, type PrimitivesParameters, TASKS_PER_MINUTE } from "./parameters.ts";
import { readBudget, readMachines } from "./readings.ts";
import { safeguardsIn, summarizePrimitives } from "./summary.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";

const GOSSIP_US = 500_000;
/** The first averages are close to the random initial model, and a server would take seconds to replace them. */
const WARM_UP_ROUNDS = 3;

function cluster({ parameters }: { readonly parameters: PrimitivesParameters }): ClusterExtension {
  const nodes = Number(parameters.nodes);
  const perMinute = Number(parameters[TASKS_PER_MINUTE.name]) * nodes * Number(parameters.agentsPerNode);
  const arrivalsUs = arrivalsUsOf(parameters);
  const replicas = Array.from({ length: nodes }, (_, node) => node);
  return {
    modules: [
      primitivesModule,
      sharedDataModule,
      roundsModule(arrivalsUs.ok ? arrivalsUs.value : mistake(arrivalsUs.error)),
      budgetModule(nodes),
      syncTasksModule,
    ],
    children: () => [
      primitivesChild(),
      sharedDataChild({ nodes: replicas, gossipUs: GOSSIP_US, survivesDiskErrors: true }),
      namedServer(ROUNDS),
      namedServer(BUDGET),
    ],
    services: [
      { name: PRIMITIVES, dependsOn: [CONSENSUS] },
      { name: SHARED_DATA, dependsOn: [] },
      { name: ROUNDS, dependsOn: [CONSENSUS, PRIMITIVES] },
      { name: BUDGET, dependsOn: [CONSENSUS, SHARED_DATA] },
    ],
    machines: [
      ...([LOCK_MACHINE, BARRIER_MACHINE] as unknown as StateMachine<Term>[]),
      ROUNDS_MACHINE,
      MODEL_STORE_MACHINE,
      budgetMachine(Math.floor((perMinute * PERIOD_US) / 60_000_000)),
    ],
    role: PARTY_ROLE,
    catalogue: { ...PRIMITIVE_EVENTS, ...SHARED_DATA_EVENTS, ...SYNC_EVENTS },
  };
}

function publishedModelSource({ heldOut }: LearningTask): ModelSource<ModelStore, Float32Array> {
  return {
    id: manifest.id,
    machine: MODEL_STORE,
    offer: ({ model }) =>
      model === null || model.round < WARM_UP_ROUNDS
        ? undefined
        : { label: `average of round ${model.round}`, score: model.score, artifact: model.weights },
    load: (weights) => ({ layers: layersOf(shapeFor(heldOut), weights), classScores: "logits" }),
  };
}

/** Long enough for the lease to expire and a successor to publish, also after an election. */
const PAUSE_MS = 6_000;

const SAFEGUARDS: Readonly<Record<Safeguard, readonly [name: string, without: string]>> = {
  fencing: ["fencing", "a paused lock holder overwrites a newer model"],
  barrier: ["the barrier", "an average mixes the weights of two rounds"],
  clocks: ["clock merging", "ordered events look concurrent"],
  escrow: ["escrow", "the nodes overspend the budget"],
};

/** This feature's fault buttons: the pause of the lock holder, and a switch for each safeguard. */
const listOffers: NonNullable<PlatformFeature["offers"]> = (nodes) => {
  const machines = readMachines(nodes);
  const off: readonly string[] = machines ? safeguardsIn(machines, "off") : [];
  const target = "network";
  return [
    {
      title: "Pause the lock holder",
      description: "Its lease expires, and its write then comes late",
      action: { kind: "pause_lock_holder", target, ms: PAUSE_MS },
    },
    ...Object.entries(SAFEGUARDS).map(([safeguard, [name, without]]) => {
      const state = off.includes(safeguard) ? "on" : "off";
      return {
        title: `Switch ${name} ${state}`,
        description: `Without it, ${without}`,
        action: { kind: "set_safeguard" as const, target, safeguard, state },
        isCure: state === "on",
      };
    }),
  ];
};

export const FEATURE: PlatformFeature<PrimitivesParameters> = {
  ...manifest.platformFeature,
  parameters: [TASKS_PER_MINUTE, ARRIVALS],
  check(parameters) {
    const arrivalsUs = arrivalsUsOf(parameters);
    return arrivalsUs.ok ? undefined : arrivalsUs.error;
  },
  hooks: ({ task }) => [MODEL_SOURCES.add(publishedModelSource(task))],
  cluster,
  checkers: [...CHECKERS, ...LOCK_CHECKERS, ...SHARED_DATA_CHECKERS],
  whyExpected(checker, nodes) {
    const machines = readMachines(nodes);
    const cause = machines && safeguardsIn(machines, "everOff").find((one) => CHECKER_OF[one] === checker);
    return cause && `the safeguard "${cause}" was switched off`;
  },
  actions: ACTIONS,
  offers: listOffers,
  messages: en,
  outcome,
  sample(nodes) {
    const { limit, spent } = readBudget(nodes);
    return { limit, spent };
  },
  summarize: (nodes) => ({ primitives: summarizePrimitives(nodes) }),
};
