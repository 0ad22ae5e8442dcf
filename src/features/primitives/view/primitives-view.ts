/** The Primitives page: the last lock holders, rounds and events, and the budget. */

import type { Run } from "../../../analysis/run/run.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { featureSample, type PlatformParameters } from "../../../platform/cluster/index.ts";
import { manifest } from "../manifest.ts";
import { BUDGET, MODEL_STORE, ROUNDS, type Safeguard } from "../model/names.ts";
import {
  type BudgetReading,
  type HoldReading,
  type NodeBudget,
  type RoundReading,
  readBudget,
  readHistory,
  readMachines,
  type Waits,
  waitsOf,
} from "../readings.ts";
import { safeguardsIn } from "../summary.ts";
import { type CausalOrder, createCausalOrderReading } from "./causal-order.ts";

export interface NodeRow extends NodeBudget {
  readonly status: "up" | "down" | "paused" | "cut off";
}

export interface PrimitivesData {
  readonly nowUs: number;
  readonly off: readonly Safeguard[];
  readonly nodes: readonly NodeRow[];
  readonly holds: readonly HoldReading[];
  readonly published: { readonly round: number } | null;
  readonly writeCounts: Readonly<Record<"published" | "refused" | "overwrote", number>>;
  readonly rounds: readonly (RoundReading & { readonly waits: Waits | null })[];
  readonly roundCounts: Readonly<Record<"averaged" | "mixed" | "abandoned", number>>;
  readonly order: CausalOrder;
  readonly budget: { readonly limit: number; readonly spent: number; readonly perPeriod: number };
  /** The limit less the counter at the last whole seconds, oldest first. */
  readonly budgetLeft: readonly number[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios, and while no Raft server is running. */
    readonly primitives: { readonly data: PrimitivesData | null };
  }
}

const SECONDS_SHOWN = 15;

export function createPrimitivesView(): LiveView<"primitives"> {
  const readOrder = createCausalOrderReading();
  return {
    name: "primitives",
    render({ world, samples }, _driving, params) {
      const { nodes, nowUs } = world;
      const machines = readMachines(nodes);
      if (machines === undefined) return { data: null };
      const history = readHistory(nodes, machines);
      const { limit, spent, nodes: shares } = readBudget(nodes);
      const { model, counts } = machines[MODEL_STORE];
      const data: PrimitivesData = {
        nowUs,
        off: safeguardsIn(machines, "off"),
        nodes: shares
          .slice(0, Number((world.parameters as PlatformParameters).nodes))
          .map((share, i) => ({ ...share, status: statusOf(world, i) })),
        holds: history.holds,
        published: model && { round: model.round },
        writeCounts: counts,
        rounds: history.rounds.map((round) => ({ ...round, waits: waitsOf(round) ?? null })),
        roundCounts: machines[ROUNDS].counts,
        order: readOrder(nodes, history, params),
        budget: { limit, spent, perPeriod: machines[BUDGET].perPeriod },
        budgetLeft: samples.slice(-SECONDS_SHOWN).map(({ custom }) => {
          const sample = featureSample<Omit<BudgetReading, "nodes">>(custom, manifest.id);
          return sample.limit - sample.spent;
        }),
      };
      return { data };
    },
  };
}

/** A node is cut off if it cannot reach a majority. */
function statusOf({ nodes, network, parameters }: Run["world"], index: number): NodeRow["status"] {
  const { up, paused } = nodes[index] ?? {};
  if (!up || paused) return up ? "paused" : "down";
  const count = Number((parameters as PlatformParameters).nodes);
  const cut = nodes
    .slice(0, count)
    .filter((other) => other.index !== index && network.isCut(index, other.index));
  return 2 * cut.length >= count ? "cut off" : "up";
}
