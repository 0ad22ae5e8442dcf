/** The invariants of this feature. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { AGENT_DIRECTORY, readDirectory } from "#mabeam/agents/core/index.ts";
import { firstProblem, variablesChecker } from "#mabeam/checkers/index.ts";
import { readServerState } from "#mabeam/platform/index.ts";
import { hasAll } from "./model/agent-types.ts";
import type { Balancer } from "./model/balancer-state.ts";
import { JOBS_MAX } from "./model/directory.ts";
import { JOB_DEADLINE_US } from "./model/job-book.ts";
import { NEEDS } from "./model/jobs.ts";
import { LOAD_BALANCER, POOL_MANAGER, QUOTA_LADDER } from "./model/names.ts";
import { policyOf, readLocalCopy, type WorkloadState } from "./model/workload-state.ts";

/** Judges what `read` finds on a node, whenever that node's server of this name has run. */
function serverChecker<S>(
  { appliesTo, ...description }: Omit<Checker, "create"> & { readonly appliesTo: (state: S) => boolean },
  name: string,
  read: (node: Node) => S | undefined,
  problemWith: (state: S) => string | undefined,
): Checker {
  const look = (node: Node, compared: () => void): string | undefined => {
    const state = read(node);
    if (state === undefined) return undefined;
    compared();
    const problem = problemWith(state);
    return problem && `${node.name}: ${problem}`;
  };
  const hasSubject = (node: Node): boolean => {
    const state = read(node);
    return state !== undefined && appliesTo(state);
  };
  return variablesChecker(description, () => ({
    memory: [],
    ofServer: { name, look, appliesTo: hasSubject },
  }));
}

const readBalancer = (node: Node): Balancer | undefined => readServerState<Balancer>(node, LOAD_BALANCER);
const readState = (node: Node): WorkloadState | undefined => readLocalCopy(node)?.state;

const jobsAccounted = serverChecker(
  {
    id: "jobs_accounted_for",
    title: "Every job is completed once, dropped, or still open and within its deadline.",
    source: "Load balancing",
    appliesTo: ({ book }: Balancer) => book.counts.arrived > 0,
  },
  LOAD_BALANCER,
  readBalancer,
  ({ book: { open, counts }, ticks, tickedUs }) => {
    const { arrived, completed, dropped } = counts;
    if (arrived !== completed + dropped + open.length)
      return `${arrived} jobs arrived, but ${completed} are completed, ${dropped} dropped and ${open.length} open`;
    const isOverdue = ticks > 0 && open.some(({ arrivedUs }) => tickedUs - arrivedUs > JOB_DEADLINE_US);
    return isOverdue ? "a job is still open after its deadline" : undefined;
  },
);

const jobsFitAgents = serverChecker(
  {
    id: "jobs_fit_agents",
    title:
      "A job goes only to an agent that has all the capabilities it needs, and a balancer overloads no agent.",
    source: "Load balancing",
    appliesTo: ({ book }: Balancer) => book.counts.arrived > 0,
  },
  LOAD_BALANCER,
  readBalancer,
  ({ book, directory }) =>
    firstProblem(directory, ({ agent, type }) => {
      const held = book.open.filter(({ attempt }) => attempt?.agent === agent);
      if (held.length > JOBS_MAX) return `${agent} was sent ${held.length} jobs; the limit is ${JOBS_MAX}`;
      const misfit = held.find(({ job }) => !hasAll(type, NEEDS[job.kind]))?.job.kind;
      return misfit && `the ${type} ${agent} was sent a job that needs ${NEEDS[misfit].join(" and ")}`;
    }),
);

const cooldownKept = serverChecker(
  {
    id: "orchestration_cooldown",
    title: "The agents change a variable at most once per cooldown, and never scale a pool to zero.",
    source: "Auto-scaling",
    appliesTo: ({ changes }: WorkloadState) => changes.length > 0,
  },
  POOL_MANAGER,
  readState,
  ({ changes, settings, variables }) => {
    if (Object.values(variables.pool_size.value).some((size) => size < 1))
      return "a pool has been scaled to zero";
    return firstProblem(changes, (change) => {
      const before = changes.findLast(
        (one) => one.variable === change.variable && one.version < change.version,
      );
      const gapMs = (change.atUs - (before?.atUs ?? Number.NEGATIVE_INFINITY)) / 1_000;
      if (gapMs >= settings.cooldownMs) return undefined;
      return `${change.variable} changed twice within ${Math.round(gapMs)} ms; the cooldown is ${settings.cooldownMs} ms`;
    });
  },
);

const ladderInOrder = serverChecker(
  {
    id: "quota_ladder_in_order",
    title:
      "An agent is warned before it is throttled, throttled before it is suspended, and suspended before it is terminated.",
    source: "Resource quotas",
    appliesTo: ({ agents }: WorkloadState) =>
      Object.values(agents).some(({ quota }) => quota !== QUOTA_LADDER[0]),
  },
  POOL_MANAGER,
  readState,
  ({ agents }) =>
    firstProblem(Object.entries(agents), ([agent, { quota, quotaBefore }]) =>
      QUOTA_LADDER.indexOf(quota) > QUOTA_LADDER.indexOf(quotaBefore) + 1
        ? `${agent} went from ${quotaBefore} straight to ${quota}`
        : undefined,
    ),
);

/** The last process of an agent that a node's directory listed. */
interface Seen {
  readonly directory: Pid | undefined;
  readonly pid: Pid;
  readonly epoch: number | undefined;
  /** By the policy at the last look: it may change between a crash and the restart. */
  readonly mayRestart: boolean;
}

const restartPolicyHonoured = variablesChecker(
  {
    id: "restart_policy_honoured",
    title: "A supervisor restarts a crashed agent only if the agent's restart policy is immediate.",
    source: "Restart policies",
  },
  () => {
    const seen = new SmallMap<string, Seen>();
    const look = (node: Node, compared: () => void): string | undefined =>
      firstProblem(readDirectory(node), ({ spec: { id, epoch }, pid: current }) => {
        const key = `${node.name}:${id}`;
        const [before, state, directory] = [seen.get(key), readState(node), node.names.get(AGENT_DIRECTORY)];
        const pid = current ?? before?.pid;
        if (pid === undefined) return undefined;
        const policy = state === undefined ? "immediate" : policyOf(state, id);
        const mayRestart = policy === "immediate";
        seen.set(key, { directory, pid, epoch, mayRestart });
        compared();
        if (before === undefined || before.directory !== directory || before.epoch !== epoch)
          return undefined;
        if (before.pid === pid || before.mayRestart || mayRestart) return undefined;
        return `${id} was restarted at once on ${node.name}, although its restart policy is ${policy}`;
      });
    const appliesTo = (node: Node): boolean =>
      readDirectory(node).some(({ spec }) => seen.get(`${node.name}:${spec.id}`)?.mayRestart === false);
    return { memory: [seen], ofServer: { name: AGENT_DIRECTORY, look, appliesTo } };
  },
);

export const CHECKERS: readonly Checker[] = [
  jobsAccounted,
  jobsFitAgents,
  cooldownKept,
  ladderInOrder,
  restartPolicyHonoured,
];
