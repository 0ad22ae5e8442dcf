/** Plays random faults on the platform, and after each one compares what the pages are given. */

import { expect } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { createPrng, nodeName, type Prng, SECOND_US } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { type AgentReading, type ProposalReading, readProposals } from "#mabeam/platform/index.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import { createView, loadView } from "#worker/views/index.ts";
import { optionsFor } from "./open-run.ts";

const VIEWS = [
  "overview",
  "agents",
  "cluster",
  "decision-log",
  "services",
  "coordination",
  "telemetry",
  "run",
] as const;
const RESTING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

type Pages = Pick<AssignsByView, (typeof VIEWS)[number]>;

export async function comparePages(seed: number, parameters: Parameters, seconds: number): Promise<void> {
  const run = new Run({ ...optionsFor("platform", seed, parameters), checks: false });
  const prng = createPrng("page agreement", seed);
  const decided = new Map<string, string>();
  const withVotes = new Set<string>();
  run.advance(SECOND_US, Number.POSITIVE_INFINITY);
  giveInput(run.world, { kind: "propose", target: "batch_size", value: 128 });
  for (let second = 3; second <= seconds; second++) {
    run.advance(second * SECOND_US, Number.POSITIVE_INFINITY);
    const where = `seed ${seed} at ${second} s`;
    const proposals = readProposals(run.world.nodes);
    for (const page of await compareViews(run, where)) withVotes.add(page);
    for (const { id, votes, decidedUs, openedUs } of proposals) {
      if (decidedUs === null || run.world.nowUs < decidedUs + 2.1 * SECOND_US) continue;
      const record = JSON.stringify([openedUs, decidedUs, votes]);
      expect(record, `${id}, ${where}`).toBe(decided.get(id) ?? record);
      decided.set(id, record);
    }
    // An action that does not apply just now is refused, which leaves time for failover.
    if (second > 3)
      for (const action of randomFault(prng, Number(parameters["nodes"] ?? 5))) giveInput(run.world, action);
  }
  expect(decided.size).toBeGreaterThan(0);
  const expected = ["agents", "coordination", "overview"];
  expect([...withVotes].sort(), "the pages whose votes were compared").toEqual(expected);
}

/** Compares one moment. Returns the pages that showed a vote. */
export async function compareViews(run: Run, where: string): Promise<readonly string[]> {
  await Promise.all(VIEWS.map(loadView));
  const pages = Object.fromEntries(
    VIEWS.map((name) => [name, createView(name)?.render(run, RESTING, {})]),
  ) as Pages;
  compareQuorumAndHealth(pages, where);
  compareAgents(
    pages,
    selectedInTurn(run, pages, where),
    where,
    run.samples.at(-1)?.atUs === run.world.nowUs,
  );
  return compareVotes(pages, readProposals(run.world.nodes), where);
}

export function randomFault(prng: Prng, nodes: number): readonly Action[] {
  const index = prng.nextBelow(nodes);
  const [target, next, third] = [0, 1, 2].map((step) => `n${((index + step) % nodes) + 1}`) as [
    string,
    string,
    string,
  ];
  const choices: readonly (readonly Action[])[] = [
    [{ kind: "crash_node", target }],
    [{ kind: "partition", target: "network", group: [target] }],
    [next, third].map((other) => ({ kind: "cut_link", target: `${target}-${other}` })),
    [{ kind: "kill_process", target: `${target}:agent_0${index + 1}`, reason: "kill" }],
    [{ kind: "pause_node", target }],
    [{ kind: "suspend_process", target: `${target}:config_server` }],
    [{ kind: "heal_all", target: "network" }],
    [target, next, third].flatMap((node): Action[] => [
      { kind: "restart_node", target: node },
      { kind: "resume_node", target: node },
    ]),
  ];
  return choices[prng.nextBelow(choices.length)] ?? [];
}

function compareQuorumAndHealth(
  { overview, services, "decision-log": { log }, run }: Pages,
  where: string,
): void {
  const { health, quorum, running, agents } = overview.data?.figures ?? expect.unreachable();
  const rows = services.data?.services ?? [];
  expect(services.data?.health, where).toEqual(health);
  expect([health.healthy, health.total], where).toEqual([
    rows.filter(({ status }) => status === "healthy").length,
    rows.length,
  ]);
  const { isLost, reached, voters } = log?.quorum ?? expect.unreachable();
  expect(isLost, where).toBe(quorum === null || quorum.state === "lost");
  if (isLost) expect(health.word, where).toBe("Critical");
  else expect([reached, voters], where).toEqual([quorum?.members.length, quorum?.voters.length]);
  if (health.word === "Healthy")
    expect([health.healthy, running, log?.leader !== null], where).toEqual([health.total, agents, true]);
  const said = /majority \((\d+) of/.exec(run.outcome?.text ?? "")?.[1];
  if (said !== undefined) expect(Number(said), where).toBe(quorum?.members.length);
  if (/\b(cut|partitioned|crashed|paused)\b/.test(run.outcome?.text ?? ""))
    expect(run.outcome?.tone, where).not.toBe("good");
}

/** Each agent as the Agents page tells it when its row is selected. The row itself must say the same. */
function selectedInTurn(run: Run, { agents }: Pages, where: string): readonly AgentReading[] {
  const view = createView("agents") ?? expect.unreachable();
  return (agents.data?.team.rows ?? []).map((row) => {
    const { data } = view.render(run, RESTING, { agent: row.agent }) as Pages["agents"];
    const reading = data?.detail?.agent ?? expect.unreachable();
    const { agent, node, status, accuracy } = reading;
    expect(row, where).toMatchObject({
      agent,
      node: nodeName(node),
      isWorking: status === "running",
      score: accuracy,
    });
    return reading;
  });
}

function compareAgents(
  { overview, cluster, telemetry }: Pages,
  rows: readonly AgentReading[],
  where: string,
  isSampled: boolean,
): void {
  const figures = overview.data?.figures ?? expect.unreachable();
  // An agent that is still starting has a pid already.
  const alive = rows.filter(({ pid, status }) => pid !== null && status === "running");
  const stale = rows.flatMap(({ staleCopies }) => staleCopies).length;
  expect([figures.agents, figures.running, figures.stale], where).toEqual([rows.length, alive.length, stale]);
  // The Cluster page draws the same picture as the overview.
  const picture = overview.data?.picture ?? expect.unreachable();
  expect(
    picture.agents.map(({ name, node, staleCopies }) => [name, node, staleCopies]),
    where,
  ).toEqual(rows.map(({ agent, node, staleCopies }) => [agent, node, staleCopies]));
  expect(cluster.cuts, where).toHaveLength(picture.cuts.length);
  expect(
    cluster.order.map((name) => cluster.nodes[name]?.status),
    where,
  ).toEqual(picture.nodes.map(({ status }) => status));
  expect(picture.hasQuorum, where).toBe(figures.quorum !== null && figures.quorum.state !== "lost");
  const scores = rows.flatMap(({ accuracy }) => accuracy ?? []);
  if (scores.length === 0) return;
  const mean = sum(scores) / scores.length;
  expect(figures.accuracy, where).toBeCloseTo(mean, 6);
  // The chart ends at the last sample.
  if (!isSampled) return;
  expect(telemetry.series["accuracy"]?.lines["mean"]?.at(-1), where).toBeCloseTo(100 * mean, 0);
}

/** Returns the pages that showed a vote to compare with the log. */
function compareVotes(
  { overview, agents, coordination }: Pages,
  proposals: readonly ProposalReading[],
  where: string,
): readonly string[] {
  const compared: string[] = [];
  const drawn = coordination.data?.shown;
  if (drawn != null) {
    const listed = proposals.find(({ id }) => id === drawn.id);
    expect(listed, where).toMatchObject({ for: drawn.for, against: drawn.against, state: drawn.state });
    compared.push("coordination");
  }
  const { loop } = overview.data ?? expect.unreachable();
  for (const shown of [loop?.vote, loop?.lastVote]) {
    if (shown == null) continue;
    const row = proposals.find((one) => one.id === shown.id) ?? expect.unreachable();
    const { id } = row;
    expect(row, where).toMatchObject({ for: shown.for, against: shown.against, state: shown.state });
    compared.push("overview");
    const own = agents.data?.detail?.votes.find((one) => one.id === id)?.vote;
    // Only the overview shows a vote that is still on its way.
    if (own === undefined || own.stage === "evaluating") continue;
    expect(shown.votes, where).toContainEqual({ agent: own.agent, stage: own.stage, decision: own.decision });
    compared.push("agents");
  }
  return compared;
}
