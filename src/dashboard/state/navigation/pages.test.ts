/** Which pages a run lists follows from what it provides. */

import { expect, test } from "vitest";
import { MANIFESTS } from "#catalog/generated/manifests.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { PAGE_IDS, pagesOf } from "./index.ts";

const GENERIC = [
  "stage",
  "supervision",
  "processes",
  "telemetry",
  "events",
  "sequence",
  "ownership",
  "sweep",
];

/** The further pages of each released scenario that has any. */
const RELEASED: Readonly<Record<string, string>> = {
  platform:
    "overview roadmap agents coordination data tuning registry services bottlenecks decision-log cluster alerts tests",
  "own-tree": "tree-editor",
  "learning-cluster": "tuning decision-log",
  pbft: "pbft",
  "weighted-voting": "overview agents coordination data tuning bottlenecks decision-log cluster",
  "iterative-refinement": "overview agents coordination data tuning bottlenecks decision-log cluster",
  "hierarchical-consensus": "overview agents coordination data tuning bottlenecks decision-log cluster",
  "agent-pools": "overview pools agents data tuning bottlenecks decision-log cluster",
  "ml-sessions": "overview ml-sessions agents data tuning decision-log cluster",
  "eight-agents": "tuning",
  federated: "federated overview agents data tuning decision-log cluster",
  serving: "serving overview agents data tuning decision-log cluster",
  automl: "pipelines overview agents data tuning decision-log cluster",
  "agent-memory": "agent-memory overview agents data tuning decision-log cluster",
  bottleneck: "queues",
  "read-elsewhere": "queues",
  kubernetes: "pods agents data tuning decision-log cluster",
  "multi-region": "regions agents data tuning decision-log cluster",
  edge: "devices overview agents data tuning decision-log cluster",
  "rate-limiting": "rate-limits",
  security: "overview security agents data tuning decision-log cluster",
  overload: "queues",
  "who-gets-the-gpu": "market",
  "all-or-nothing": "market",
  "open-all-hours": "market",
  "compute-market":
    "overview compute-market marketplace incentives agents data tuning bottlenecks decision-log cluster",
  "tune-digits": "tuning",
  objective: "trials",
  "python-policy": "overview agents data tuning python decision-log cluster",
  "python-objective": "python trials",
  "tune-together": "tuning decision-log",
  "partition-3-2": "tuning decision-log",
  "variable-rollback": "tuning decision-log",
  registers: "decision-log",
  "asymmetric-cut": "decision-log",
  "flapping-link": "decision-log",
  "gc-pause-leader": "decision-log",
  "torn-write": "decision-log",
  "joint-consensus": "decision-log",
  "figure-8": "decision-log",
  "last-seats": "decision-log",
  "cluster-services": "decision-log cluster",
  "bully-election": "decision-log cluster",
  "two-halves": "decision-log",
  "green-for-years": "decision-log",
  "split-heal-registry": "cluster",
  "shared-press": "decision-log cluster",
  "seven-trainers": "decision-log",
};

/** The pages that released scenarios have gained for their pictures. */
const GAINED: Readonly<Record<string, readonly string[]>> = {
  registers: ["client-history", "raft"],
  "asymmetric-cut": ["raft"],
  "flapping-link": ["raft"],
  "gc-pause-leader": ["raft"],
  "torn-write": ["raft"],
  "joint-consensus": ["raft"],
  "figure-8": ["raft", "raft-messages"],
  "two-halves": ["raft", "raft-messages"],
  "green-for-years": ["raft"],
  "seven-trainers": ["raft"],
  "cluster-services": ["failover"],
  "bully-election": ["failover"],
  "last-seats": ["seats", "two-phase-commit", "counters"],
  "shared-press": ["fencing"],
  "split-heal-registry": ["names"],
};

test.each(SCENARIOS)("$id keeps its pages, and gains only the listed ones", ({ id, features }) => {
  const listed = pagesOf({ scenario: id, features });
  const inherited = features === undefined ? [] : (RELEASED["platform"]?.split(" ") ?? []);
  const expected = [...GENERIC, ...inherited, ...(GAINED[id] ?? []), ...(RELEASED[id]?.split(" ") ?? [])];
  if (expected.includes("decision-log")) expected.push("decision-log");
  if (expected.includes("overview")) expected.push("advice");
  if (id in RELEASED) expect(new Set(listed)).toEqual(new Set(expected));
  else expect(listed).toEqual(expect.arrayContaining(expected));
  // The search offers pages before the scenario's code is loaded.
  expect(pagesOf({ scenario: id })).toEqual(listed);
});

test("every page is listed in some scenario", () => {
  const ofElixirPolicy = { scenario: "platform", features: [{ id: "elixir-policy" }] };
  const ofLab = { scenario: "lab-raft-store", isLab: true };
  const runs = [
    ...SCENARIOS.map(({ id }) => ({ scenario: id })),
    ofElixirPolicy,
    ofLab,
    { scenario: "elixir-application" },
    { scenario: "platform", features: [{ id: "trade", ownTeam: true }] },
  ];
  expect(new Set(runs.flatMap((run) => pagesOf(run)))).toEqual(new Set(PAGE_IDS));
});

test("a platform feature adds its own pages and no others, also to a user's scenario", () => {
  const ofPlatform = pagesOf({ scenario: "platform" });
  for (const { platformFeature, pages = [] } of MANIFESTS) {
    if (platformFeature === undefined) continue;
    const listed = pagesOf({ scenario: "mine", features: [{ id: "my-feature" }, platformFeature] });
    expect(new Set(listed)).toEqual(new Set([...ofPlatform, ...pages.map(({ id }) => id)]));
  }
  expect(new Set(pagesOf({ scenario: "mine" }))).toEqual(new Set(GENERIC));
});
