/**
 * The page and parameters with which each release's gallery opened each scenario. A course chapter names an edition (a frozen set
 * of defaults), and its figures start from that edition's table, so these tables never change.
 */

import { EDITION_PARAMETER } from "../../../engine/world/edition.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";

interface Opening {
  readonly page: string;
  readonly preset?: Parameters;
}

type Openings = Readonly<Record<string, Opening>>;

/** The table of release 0.5.0. Chapters of editions before 4 use it too. */
const EDITION_4: Openings = {
  "agent-memory": {
    page: "agent-memory",
    preset: { edition: 4, nodes: 1, agentsPerNode: 10, trialEveryTasks: 1, learningRate: 0.1, batchSize: 16 },
  },
  "agent-pools": {
    page: "pools",
    preset: { edition: 4, jobsPerSecond: 8, swingPercent: 0, firstPoolSize: 1 },
  },
  "all-or-nothing": { page: "market" },
  "asymmetric-cut": { page: "raft", preset: { scripted: false } },
  automl: {
    page: "pipelines",
    preset: {
      edition: 4,
      searchStrategy: "evolution",
      randomBaseline: true,
      holdTest: true,
      rounds: 1,
      phaseMs: 400,
    },
  },
  boosting: { page: "boosting", preset: { edition: 4, levelMs: 400 } },
  bottleneck: { page: "queues", preset: { callsPerSecond: 8, serviceMs: 100, timeoutMs: 2000 } },
  "bully-election": { page: "failover", preset: { scripted: false } },
  "cluster-services": { page: "failover", preset: { scripted: false } },
  "compute-market": { page: "compute-market", preset: { edition: 4 } },
  edge: { page: "devices", preset: { edition: 4, outages: 0, chargeMilliwatts: 80 } },
  "eight-agents": { page: "variables" },
  "fail-fast": { page: "shops", preset: { sickForS: 0 } },
  federated: {
    page: "federated",
    preset: {
      edition: 4,
      aggregator: "multi_krum",
      meanBaseline: true,
      stragglers: 0,
      dropoutPercent: 0,
      localTrials: true,
      trialEveryTasks: 6,
    },
  },
  "figure-8": { page: "raft" },
  "flapping-link": { page: "raft", preset: { scripted: false } },
  "gc-pause-leader": { page: "raft", preset: { scripted: false } },
  "green-for-years": { page: "raft" },
  "hierarchical-consensus": { page: "coordination", preset: { edition: 4, trialEveryTasks: 0 } },
  "iterative-refinement": {
    page: "coordination",
    preset: { edition: 4, trialEveryTasks: 0, protocolRounds: 3 },
  },
  "joint-consensus": { page: "raft", preset: { changes: "none", clientsPerNode: 1, thinkMs: 400 } },
  kubernetes: { page: "pods", preset: { edition: 4, nodes: 5 } },
  "last-seats": {
    page: "seats",
    preset: { seats: 16, peoplePerSecond: 2, patienceMs: 1000, scripted: false },
  },
  "learning-cluster": { page: "stage" },
  "let-it-crash": { page: "restarts", preset: { crashLoop: false } },
  letters: { page: "clocks" },
  "lost-reply": { page: "messages" },
  million: { page: "districts" },
  "ml-sessions": {
    page: "ml-sessions",
    preset: { edition: 4, demoSessions: 0, warmUpMs: 4000, trialEveryTasks: 0 },
  },
  "multi-region": {
    page: "regions",
    preset: { edition: 4, placement: "virginia_a/ohio_a/oregon_a/virginia_b/ohio_b" },
  },
  objective: { page: "trials" },
  "on-call": { page: "alarms" },
  "open-all-hours": { page: "market" },
  overload: { page: "queues", preset: { callsPerSecond: 8, serviceMs: 100, waitingMax: 6 } },
  "own-tree": { page: "tree-editor" },
  "partial-broadcast": { page: "messages" },
  "partition-3-2": { page: "stage", preset: { scripted: false } },
  pbft: { page: "pbft", preset: { faulty: 2, behaviour: "colluding" } },
  platform: {
    page: "overview",
    preset: {
      edition: 4,
      with: "serving",
      learningRate: 0.4,
      momentum: 0.9,
      batchSize: 16,
      taskEveryMs: 500,
      networkVariables: "on",
      initialHiddenUnits: 48,
      trainingShards: 1,
      drawnDigits: "on",
      examplesPerTask: 192,
      warmUpTasks: 2,
      requestsPerSecond: 100,
      trafficPattern: "varying",
      maxBatchSize: 2,
      canaryPercent: 50,
      canaryRequests: 30,
    },
  },
  primitives: { page: "primitives", preset: { edition: 4, tasksPerMinute: 90 } },
  "python-objective": { page: "python" },
  "python-policy": { page: "python", preset: { edition: 4 } },
  "raft-basics": { page: "raft-messages" },
  "rate-limiting": { page: "rate-limits", preset: { burstSize: 8 } },
  "read-elsewhere": { page: "queues", preset: { peoplePerSecond: 30, serviceMs: 25 } },
  registers: {
    page: "client-history",
    preset: {
      clientsPerNode: 1,
      keys: 1,
      thinkMs: 70,
      timeoutMs: 150,
      staleReadsPercent: 50,
      leaseReadsPercent: 0,
    },
  },
  security: { page: "security", preset: { edition: 4 } },
  serving: { page: "serving", preset: { edition: 4 } },
  "seven-trainers": { page: "raft" },
  "shared-press": { page: "fencing", preset: { printMs: 400, scripted: false } },
  "split-heal-registry": { page: "names", preset: { scripted: false } },
  "stale-primary": { page: "messages" },
  straggler: { page: "stragglers" },
  "supervision-basics": { page: "restarts", preset: { poisonPerMille: 0 } },
  "supervision-strategies": { page: "restarts" },
  "torn-write": { page: "raft", preset: { scripted: false } },
  "true-tests": { page: "test-runs" },
  "tune-digits": { page: "variables", preset: { sampler: "random", pruner: "none", trials: 20 } },
  "tune-together": { page: "rollout" },
  "two-halves": { page: "raft" },
  "unused-setting": { page: "names", preset: { lookupsPerSecond: 48, serverMs: 20, switchAtS: 3600 } },
  "variable-rollback": { page: "rollout", preset: { scripted: false, learningRate: 0.0005 } },
  "wake-me": { page: "alarms" },
  "weighted-voting": { page: "coordination", preset: { edition: 4, trialEveryTasks: 0 } },
  "who-gets-the-gpu": { page: "market", preset: { mechanism: "pay_as_bid" } },
  "who-noticed": { page: "restarts" },
};

/** The table of release 0.6.0, which differs in three scenarios. `releasedOpening` raises the edition of the others. */
const EDITION_5: Openings = {
  ...EDITION_4,
  "learning-together": { page: "agents", preset: { edition: 5 } },
  "voting-protocols": { page: "coordination", preset: { edition: 5, trialEveryTasks: 0 } },
  "weighted-voting": {
    page: "coordination",
    preset: {
      edition: 5,
      trialEveryTasks: 0,
      tuning: "off",
      trafficPattern: "steady",
      warmUpTasks: 2,
      canaryRequests: 30,
      learningRate: 0.1,
      momentum: 0.7,
      batchSize: 16,
      with: "serving",
      taskEveryMs: 250,
      requestsPerSecond: 60,
      maxBatchSize: 2,
    },
  },
};

/** Each table with the editions that use it, oldest first. */
const RELEASES: readonly (readonly [first: number, last: number, openings: Openings])[] = [
  [1, 4, EDITION_4],
  [5, 5, EDITION_5],
];

/** A preset that names no edition is the same in all of them. */
export function setEdition(preset: Parameters, edition: number): Parameters {
  return EDITION_PARAMETER in preset ? { ...preset, [EDITION_PARAMETER]: edition } : preset;
}

/**
 * How the gallery opened a scenario in an edition. A scenario that is newer than the edition opens as in its first release.
 * Undefined for an unreleased edition, which has the gallery's presets, and for a scenario that no release had.
 */
export function releasedOpening(scenario: string, edition: number): Required<Opening> | undefined {
  for (const [first, last, openings] of RELEASES) {
    const opening = edition <= last && Object.hasOwn(openings, scenario) ? openings[scenario] : undefined;
    if (opening) return { ...opening, preset: setEdition(opening.preset ?? {}, Math.max(first, edition)) };
  }
  return undefined;
}
