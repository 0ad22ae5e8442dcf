/** The Boosting page: the tree that is growing, the shards with their holders, the committed rounds, and the report. */

import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import { memberNodes } from "#mabeam/platform/index.ts";
import type { ModelReport } from "#ml/scoring/index.ts";
import { type LiveView, numberParam } from "#worker/live-view.ts";
import { fingerprintOf } from "../model/events.ts";
import { type Fit, openFit, roundsOf } from "../model/machine.ts";
import { dataOf } from "../model/training-data.ts";
import { trainingResult } from "../model-file/of-run.ts";
import {
  type BoostingReading,
  readActive,
  readAgreed,
  readBoosting,
  type ShardReading,
} from "../readings.ts";
import { type ShownTree, shownTree } from "./growing-tree.ts";

export interface ShardRow extends ShardReading {
  /** Whether the holder's process is gone, which the coordinator may not know yet. */
  readonly isLost: boolean;
}

/** The newest takeovers, as one incident. */
export interface Takeover {
  readonly atUs: number;
  readonly moves: readonly { readonly shard: number; readonly from: string; readonly to: string }[];
  /** Committed since. */
  readonly rounds: number;
}

type Passed =
  "phase" | "progress" | "hyperparameters" | "trials" | "losses" | "bestRounds" | "coordinator" | "isStalled";

export interface BoostingData extends Pick<BoostingReading, Passed> {
  readonly target: string;
  /** Empty for regression. */
  readonly classes: readonly string[];
  readonly growing: Omit<NonNullable<BoostingReading["growing"]>, "trees"> | null;
  readonly tree: ShownTree | null;
  /** The tree of the round before, while `tree` has no split to show. */
  readonly previousTree: ShownTree | null;
  readonly shards: readonly ShardRow[];
  readonly nodes: readonly { readonly name: string; readonly isUp: boolean }[];
  /** The newest rounds of the fit or refit, each with a hash of its trees. */
  readonly log: readonly { readonly round: number; readonly fingerprint: string }[];
  readonly takeover: Takeover | null;
  /** Of the finished model. */
  readonly fingerprint: string | null;
  readonly report: ModelReport | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios, and while no Raft server is running. */
    readonly boosting: { readonly data: BoostingData | null };
  }
}

const ROUNDS_SHOWN = 6;
/** Takeovers that follow each other so closely have one cause. */
const INCIDENT_US = 2_000_000;
/** How long the page goes on telling of one, if all nodes are up. */
const TOLD_US = 10_000_000;

export function createBoostingView(): LiveView<"boosting"> {
  const takeoverIn = followTakeovers();
  let known: { readonly fit: Fit | null; readonly log: BoostingData["log"] } = { fit: null, log: [] };
  const read = (run: Run, output: number): BoostingData | null => {
    const { nodes } = run.world;
    const [reading, agreed] = [readBoosting(nodes), readAgreed(nodes)];
    if (reading === null || agreed === undefined) return null;
    const { phase, progress, hyperparameters, trials, losses, bestRounds, coordinator, isStalled, growing } =
      reading;
    const fit = openFit(agreed);
    if (fit !== known.fit) known = { fit, log: fit === null ? [] : logOf(fit) };
    const { target } = reading.task.frame;
    const treeOf = (of: BoostingReading): ShownTree | null =>
      shownTree(dataOf(nodes[0] as Node), of, of.growing ? readActive(nodes) : undefined, output);
    const tree = treeOf(reading);
    const isBare = growing !== null && progress.done > 0 && !tree?.rules.some((rule) => rule !== null);
    return {
      ...{ phase, progress, hyperparameters, trials, losses, bestRounds, coordinator, isStalled },
      target: target.name,
      classes: target.kind === "classification" ? target.classes : [],
      growing: growing && { round: growing.round, stage: growing.stage, level: growing.level },
      tree,
      previousTree: isBare ? treeOf({ ...reading, growing: null }) : null,
      shards: reading.shards.map((shard) => ({ ...shard, isLost: isLost(nodes, shard) })),
      nodes: memberNodes(nodes).map(({ name, up }) => ({ name, isUp: up })),
      log: known.log,
      takeover: takeoverIn(run),
      fingerprint: phase === "done" ? ((reading.refitted ?? reading.tested)?.fingerprint ?? null) : null,
      report: trainingResult(nodes)?.report ?? null,
    };
  };
  return {
    name: "boosting",
    render: (run, _driving, params) => ({
      data: read(run, Math.max(0, Math.floor(numberParam(params, "class", 0)))),
    }),
  };
}

function isLost(nodes: readonly Node[], { holder }: ShardReading): boolean {
  return holder !== null && !nodes.some((node) => node.up && node.names.has(holder));
}

function logOf(fit: Fit): BoostingData["log"] {
  const { model } = fit;
  const [rounds, size] = [roundsOf(fit), model.base.length];
  return Array.from({ length: Math.min(ROUNDS_SHOWN, rounds) }, (_, back) => {
    const round = rounds - back;
    return {
      round,
      fingerprint: fingerprintOf({ ...model, trees: model.trees.slice((round - 1) * size, round * size) }),
    };
  }).reverse();
}

function followTakeovers(): (run: Run) => Takeover | null {
  let read = 0;
  let newest: Takeover | null = null;
  return ({ domain, world }) => {
    for (const { name, atUs, data } of domain.since(read)) {
      if (name === "boosting.round_committed" && newest !== null)
        newest = { ...newest, rounds: newest.rounds + 1 };
      if (name !== "boosting.shard_taken_over") continue;
      const { shard, from, agent: to } = data;
      const earlier = newest !== null && atUs - newest.atUs < INCIDENT_US ? newest.moves : [];
      newest = {
        atUs,
        moves: [...earlier.filter((move) => move.shard !== shard), { shard, from, to }],
        rounds: 0,
      };
    }
    read = domain.count;
    const isDown = memberNodes(world.nodes).some(({ up }) => !up);
    return newest !== null && (isDown || world.nowUs - newest.atUs < TOLD_US) ? newest : null;
  };
}
