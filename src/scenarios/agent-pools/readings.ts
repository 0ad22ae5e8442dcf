/** The workload of a running cluster, for the page, the samples and `--summary`. Reading changes nothing. */

import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { mean, quantiles, sumBy } from "#beam/numeric/index.ts";
import { readServerState, readTeam } from "#mabeam/platform/index.ts";
import { type AgentType, byPool } from "./model/agent-types.ts";
import type { Balancer } from "./model/balancer-state.ts";
import { type DirectoryEntry, type Health, healthOf, isSilent } from "./model/directory.ts";
import { type Counts, RECENT_US } from "./model/job-book.ts";
import { isDropping } from "./model/load-balancer.ts";
import {
  LOAD_BALANCER,
  ORCHESTRATOR,
  type QuotaLevel,
  type RestartPolicy,
  VARIABLE_IDS,
  type VariableId,
} from "./model/names.ts";
import type { Orchestrator, Round } from "./model/orchestrator.ts";
import { copyOf } from "./model/pool-server.ts";
import { isInService } from "./model/reconcile.ts";
import { VARIABLES } from "./model/variables.ts";
import {
  describeValue,
  type LocalCopy,
  type PoolMember,
  policyOf,
  recordOf,
} from "./model/workload-state.ts";

/** Undefined while no consensus server is running. */
export function readCopy(nodes: readonly Node[]): LocalCopy | undefined {
  return copyOf(readTeam(nodes));
}

export function readBalancers(nodes: readonly Node[]): readonly Balancer[] {
  return nodes.flatMap((node) => readServerState<Balancer>(node, LOAD_BALANCER) ?? []);
}

/** A paused node's clock stands still, so the latest clock is the one to measure staleness by. */
function nowOf(nodes: readonly Node[]): number {
  return Math.max(...nodes.map(({ nowUs }) => nowUs));
}

/** Counts are those of the balancers that are running. Rates, latencies and the loss cover the last three seconds. */
export interface Traffic extends Counts {
  readonly open: number;
  readonly arrivedPerSecond: number;
  readonly completedPerSecond: number;
  readonly p50Ms: number | null;
  readonly p95Ms: number | null;
  readonly remotePercent: number | null;
  /** Mean validation loss that the evaluation jobs returned. */
  readonly evaluationLoss: number | null;
  readonly inService: Readonly<Record<AgentType, number>>;
  /** Why the workload is not being served; null if it is. */
  readonly trouble: string | null;
}

function rounded(value: number, digits = 1): number {
  return Number(value.toFixed(digits));
}

export function readTraffic(nodes: readonly Node[]): Traffic {
  const balancers = readBalancers(nodes);
  const copy = readCopy(nodes);
  const nowUs = nowOf(nodes);
  const isRecent = (atUs: number): boolean => nowUs - atUs < RECENT_US;
  const total = (count: keyof Counts): number => sumBy(balancers, ({ book }) => book.counts[count]);
  const perSecond = (count: number): number =>
    rounded((count * 1_000_000) / Math.min(RECENT_US, Math.max(1, nowUs)));
  const open = balancers.flatMap(({ book }) => book.open);
  const recent = balancers.flatMap((one) => one.recent).filter(({ completedUs }) => isRecent(completedUs));
  const latenciesMs = recent.map(({ arrivedUs, completedUs }) => (completedUs - arrivedUs) / 1_000);
  const [p50Ms = null, p95Ms = null] =
    recent.length === 0 ? [] : quantiles(latenciesMs, [0.5, 0.95]).map(Math.round);
  const losses = recent.flatMap(({ job, loss }) => (job.kind === "evaluation" ? (loss ?? []) : []));
  const serving = copy?.members.filter((member) => isInService(copy.state, member)) ?? [];
  return {
    arrived: total("arrived"),
    completed: total("completed"),
    dropped: total("dropped"),
    retried: total("retried"),
    rebalanced: total("rebalanced"),
    open: open.length,
    arrivedPerSecond: perSecond(balancers.flatMap(({ arrivalsUs }) => arrivalsUs).filter(isRecent).length),
    completedPerSecond: perSecond(recent.length),
    p50Ms,
    p95Ms,
    remotePercent:
      recent.length === 0
        ? null
        : rounded((100 * recent.filter((one) => one.isRemote).length) / recent.length, 0),
    evaluationLoss: losses.length === 0 ? null : rounded(mean(losses), 3),
    inService: byPool((pool) => serving.filter(({ type }) => type === pool).length),
    trouble: troubleOf(balancers, nodes.length, nowUs),
  };
}

function troubleOf(balancers: readonly Balancer[], nodes: number, nowUs: number): string | null {
  const missing = nodes - balancers.filter(({ tickedUs }) => nowUs - tickedUs < RECENT_US).length;
  if (missing > 0 && nowUs > RECENT_US) return `${missing} of ${nodes} load balancers down or stalled`;
  if (balancers.some((balancer) => isDropping(balancer, nowUs))) return "dropping jobs";
  const isLate = balancers.some(({ book }) =>
    book.open.some(({ arrivedUs }) => nowUs - arrivedUs > RECENT_US),
  );
  return isLate ? `jobs have waited over ${RECENT_US / 1_000_000} s` : null;
}

export interface WorkerReading extends Pick<PoolMember, "agent" | "type" | "node"> {
  /** The pool manager's reason for holding it, or else its status in the roster. */
  readonly status: string;
  readonly health: Health;
  readonly quota: QuotaLevel;
  readonly restartPolicy: RestartPolicy;
  /** These are null without a recent report. */
  readonly jobs: number | null;
  readonly cpuPercent: number | null;
  readonly memoryRows: number | null;
  readonly completed: number | null;
}

export function readWorkers(nodes: readonly Node[], { state, members }: LocalCopy): readonly WorkerReading[] {
  const nowUs = nowOf(nodes);
  const entries = readBalancers(nodes).flatMap(({ directory }) =>
    directory.filter((one) => !isSilent(one, nowUs)),
  );
  const newest = new Map<string, DirectoryEntry>(
    entries.toSorted((a, b) => a.heardUs - b.heardUs).map((entry) => [entry.agent, entry]),
  );
  return members.map(({ agent, type, node, status }) => {
    const { hold, quota } = recordOf(state, agent);
    const entry = status === "stopped" ? undefined : newest.get(agent);
    return {
      agent,
      type,
      node,
      status: hold?.reason ?? status,
      health: entry === undefined ? "unhealthy" : healthOf(entry, nowUs),
      quota,
      restartPolicy: policyOf(state, agent),
      jobs: entry?.jobsFrom.length ?? null,
      cpuPercent: entry === undefined ? null : Math.round(100 * entry.cpu),
      memoryRows: entry?.memoryRows ?? null,
      completed: entry?.completed ?? null,
    };
  });
}

export interface VariableReading {
  readonly id: VariableId;
  readonly type: string;
  readonly value: string;
  readonly isPinned: boolean;
  /** What the newest round measured, or its error. */
  readonly lastRound: string;
  readonly isFailing: boolean;
}

const ROUND_OVERDUE_US = 4_000_000;

export function readVariables(nodes: readonly Node[], { state }: LocalCopy): readonly VariableReading[] {
  const orchestrators = nodes.flatMap((node) => readServerState<Orchestrator>(node, ORCHESTRATOR) ?? []);
  return VARIABLE_IDS.map((id) => {
    const rounds = orchestrators.flatMap(({ lastRounds }) => lastRounds[id] ?? []);
    const round = rounds.toSorted((a, b) => b.endedUs - a.endedUs)[0];
    const { value, isPinned } = state.variables[id];
    const verdict =
      state.comparison === null
        ? judge(round, nowOf(nodes))
        : { lastRound: "paused for the comparison", isFailing: false };
    return { id, type: VARIABLES[id].type, value: describeValue(value), isPinned, ...verdict };
  });
}

function judge(round: Round | undefined, nowUs: number): Pick<VariableReading, "lastRound" | "isFailing"> {
  if (nowUs - (round?.endedUs ?? 0) > ROUND_OVERDUE_US)
    return { lastRound: "no recent round", isFailing: true };
  if (round === undefined) return { lastRound: "none yet", isFailing: false };
  const { outcome } = round;
  if (outcome.ok) return { lastRound: outcome.value.reason, isFailing: false };
  const { error, detail } = outcome.error;
  // An adaptation fails only for lack of jobs, which is no trouble.
  return { lastRound: `${error}: ${detail}`, isFailing: error !== "adaptation_failed" };
}

export function summarizeWorkload(nodes: readonly Node[]): object {
  const copy = readCopy(nodes);
  const jobs = readTraffic(nodes);
  if (copy === undefined) return { jobs };
  const { changes, compared } = copy.state;
  return {
    jobs,
    orchestration: readVariables(nodes, copy),
    orchestrationChanges: changes.map(({ variable, value, reason, atUs }) => ({
      atS: atUs / 1_000_000,
      variable,
      value,
      reason,
    })),
    strategyComparison: compared,
    workers: readWorkers(nodes, copy).map((worker) => ({ ...worker, node: nodeName(worker.node) })),
  };
}
