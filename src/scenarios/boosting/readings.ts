/** The training as the page, `train` and `--summary` show it. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { agentName, readServerState } from "#mabeam/platform/index.ts";
import { agentOf, readVariables } from "#mabeam/variables/index.ts";
import { type BoostedModel, bestRounds, type Hyperparameters, type Tree } from "#ml/boosting/index.ts";
import type { FrameTask } from "#ml/learning/index.ts";
import type { CoordinatorState } from "./model/drive.ts";
import { bestModelOf, fingerprintOf } from "./model/events.ts";
import { hasAnswered } from "./model/gather.ts";
import { type Agreed, type Fit, openFit, type Phase, roundsOf, type TestResult } from "./model/machine.ts";
import { BOOSTING } from "./model/names.ts";
import { hyperparametersOf, initialValues } from "./model/parameters.ts";
import { type Trial, trialsSpent } from "./model/search.ts";
import { dataOf, shardOf } from "./model/training-data.ts";
import { votedIn } from "./model/variables.ts";

export type { Phase };

type TrialReading = Omit<Trial, "move" | "opened">;

export interface ShardReading {
  /** From 0; users count from 1. */
  readonly shard: number;
  readonly rows: number;
  readonly owner: string;
  /** Differs from the owner after a takeover; null while no agent is running. */
  readonly holder: string | null;
  readonly holderNode: string | null;
  /** Whether the coordinator has its answer for the open level. */
  readonly hasAnswered: boolean;
}

interface GrowingReading {
  /** From 1. */
  readonly round: number;
  /** `histograms` of the open level, then the `loss` of the finished trees, then their `commit`. */
  readonly stage: "histograms" | "loss" | "commit";
  /** The depth of the open nodes; the root has 0. */
  readonly level: number;
  /** One, or one for each class. They are valid trees at every level. */
  readonly trees: readonly Tree[];
}

interface ModelReading {
  readonly model: BoostedModel;
  readonly fingerprint: string;
}

export interface BoostingReading {
  readonly phase: Phase;
  /** From 1; "train again" begins the next. */
  readonly training: number;
  /** Trials while tuning, else committed rounds. Tuning and the fit may end before `total`. */
  readonly progress: { readonly done: number; readonly total: number };
  /** Of the fit; while tuning, with the variables' values. */
  readonly hyperparameters: Hyperparameters;
  readonly trials: readonly TrialReading[];
  /** Of the fit, after each round: cross-entropy or RMSE. That of the training rows is measured on at most 2,000. */
  readonly losses: { readonly train: readonly number[]; readonly validation: readonly number[] };
  /** How many rounds early stopping would keep now. */
  readonly bestRounds: number;
  /** Null outside a fit or refit, and during a failover. */
  readonly growing: GrowingReading | null;
  /** The trees of the newest committed round of the fit or refit. */
  readonly newestTrees: readonly Tree[];
  readonly shards: readonly ShardReading[];
  readonly takeovers: number;
  /** The node of the active coordinator; null during a failover. */
  readonly coordinator: string | null;
  readonly isStalled: boolean;
  /** The fit's committed trees up to `bestRounds`; null before the first. */
  readonly model: BoostedModel | null;
  /** The same model once it has been scored on the test rows. */
  readonly tested: (ModelReading & { readonly testLoss: number }) | null;
  /** Null until the refit on all rows has ended, and with `refit=false`. */
  readonly refitted: ModelReading | null;
  /** The table or the digits, with the three splits. */
  readonly task: FrameTask;
}

export function coordinatorOn(node: Node): CoordinatorState | undefined {
  return readServerState<CoordinatorState>(node, BOOSTING);
}

export function readAgreed(nodes: readonly Node[]): Agreed | undefined {
  return (readVariables(nodes) as unknown as Record<string, Agreed | undefined>)[BOOSTING];
}

/** Cheap enough to ask after every slice of a run. Null while no Raft server is running. */
export function readPhase(nodes: readonly Node[]): Phase | null {
  return readAgreed(nodes)?.phase ?? null;
}

export function readActive(
  nodes: readonly Node[],
): (CoordinatorState & { readonly node: string }) | undefined {
  const leading = nodes.flatMap((node) => {
    const state = node.paused ? undefined : coordinatorOn(node);
    return state?.log.isLeader === true ? [{ ...state, node: node.name }] : [];
  });
  // A deposed leader that has not heard of it yet is behind.
  return leading.sort((a, b) => b.log.index - a.log.index)[0];
}

/** Null while no Raft server is running. Models keep their identity while they do not change. */
export function readBoosting(nodes: readonly Node[]): BoostingReading | null {
  const agreed = readAgreed(nodes);
  if (agreed === undefined) return null;
  const { phase, training, fit, test, refit } = agreed;
  const { task, parameters } = dataOf(nodes[0] as Node);
  const active = readActive(nodes);
  const open = openFit(agreed);
  const values = votedIn(readVariables(nodes))?.values ?? initialValues(parameters);
  return {
    phase,
    training,
    progress:
      open === null
        ? { done: trialsSpent(agreed.trials), total: parameters.tuningTrials }
        : { done: roundsOf(open), total: open.hyperparameters.rounds },
    hyperparameters: fit?.hyperparameters ?? hyperparametersOf(parameters, values),
    trials: agreed.trials.map(({ move: _move, opened: _opened, ...trial }) => trial),
    losses: { train: fit?.trainLosses ?? [], validation: fit?.validationLosses ?? [] },
    bestRounds: fit === null ? 0 : bestRounds(fit.hyperparameters, fit.validationLosses),
    growing: active === undefined ? null : growingIn(active),
    newestTrees: open?.model.trees.slice(-open.model.base.length) ?? [],
    shards: shardsOf(nodes, agreed, active),
    takeovers: Math.max(agreed.takeovers, active?.takeovers ?? 0),
    coordinator: active?.node ?? null,
    isStalled: active?.isStalled === true,
    model: fit === null || roundsOf(fit) === 0 ? null : bestModelOf(fit),
    tested: fit === null || test === null ? null : { ...modelReadingOf(fit), testLoss: test.loss },
    refitted: refit === null || phase !== "done" ? null : modelReadingOf(refit),
    task,
  };
}

function modelReadingOf(fit: Fit): ModelReading {
  const model = bestModelOf(fit);
  return { model, fingerprint: fingerprintOf(model) };
}

function growingIn({ agreed, open, outcome }: CoordinatorState): GrowingReading | null {
  const fit = agreed && openFit(agreed);
  if (fit === null) return null;
  const [round, level] = [roundsOf(fit) + 1, fit.hyperparameters.depth];
  if (outcome?.change.kind === "round") return { round, stage: "commit", level, trees: outcome.change.trees };
  const job = open?.job;
  if (job?.kind !== "histograms" && job?.kind !== "loss") return null;
  return {
    round,
    stage: job.kind,
    level: job.kind === "loss" ? level : job.growth.depth,
    trees: job.growth.trees,
  };
}

function shardsOf(
  nodes: readonly Node[],
  agreed: Agreed,
  active: CoordinatorState | undefined,
): ShardReading[] {
  const data = dataOf(nodes[0] as Node);
  const view = readVariables(nodes);
  const known = active !== undefined && active.holders.length > 0 ? active.holders : agreed.holders;
  const shards = known.length || data.parameters.nodes * data.parameters.agentsPerNode;
  const rows = data.rowsOf({ isRefit: agreed.refit !== null });
  const open = active?.open?.job.kind === "trial" ? null : active?.open;
  return Array.from({ length: shards }, (_, shard) => {
    const holder = known[shard] ?? null;
    const record = holder === null ? undefined : agentOf(view, holder);
    return {
      shard,
      rows: shardOf(rows, { shard, shards }).length,
      owner: agentName(shard),
      holder,
      holderNode: (record && nodes[record.node]?.name) ?? null,
      hasAnswered: open != null && hasAnswered(open, shard),
    };
  });
}

/** The field names are a public format. */
interface TrainingSummary
  extends Pick<
    BoostingReading,
    "phase" | "hyperparameters" | "trials" | "takeovers" | "coordinator" | "isStalled"
  > {
  /** Of the fit: committed, and kept by early stopping. */
  readonly rounds: { readonly committed: number; readonly best: number };
  readonly validationLoss: number | null;
  readonly testLoss: TestResult["loss"] | null;
  /** Of the model as it was tested, and after the refit. Null until they are complete. */
  readonly fingerprint: { readonly tested: string | null; readonly refitted: string | null };
  readonly shards: readonly Pick<ShardReading, "rows" | "owner" | "holder">[];
}

/** Null while no Raft server is running. */
export function summarizeTraining(nodes: readonly Node[]): TrainingSummary | null {
  const reading = readBoosting(nodes);
  if (reading === null) return null;
  const { phase, hyperparameters, trials, losses, tested, refitted, takeovers, coordinator, isStalled } =
    reading;
  return {
    phase,
    hyperparameters,
    trials,
    rounds: { committed: losses.validation.length, best: reading.bestRounds },
    validationLoss: losses.validation[reading.bestRounds - 1] ?? null,
    testLoss: tested?.testLoss ?? null,
    fingerprint: { tested: tested?.fingerprint ?? null, refitted: refitted?.fingerprint ?? null },
    shards: reading.shards.map(({ rows, owner, holder }) => ({ rows, owner, holder })),
    takeovers,
    coordinator,
    isStalled,
  };
}

/** The training and validation loss after the newest round of the fit. */
export function readLosses({
  nodes,
}: {
  readonly nodes: readonly Node[];
}): Record<"validation" | "training", number | null> {
  const fit = readAgreed(nodes)?.fit;
  return { validation: fit?.validationLosses.at(-1) ?? null, training: fit?.trainLosses.at(-1) ?? null };
}
