// The rules of the readers that all pages share, and of the search for a fault behind a silence.
import { beforeAll, beforeEach, expect, test } from "vitest";
import { faultBehind, faultOfProcess } from "#analysis/explanation/silence.ts";
import { Run } from "#analysis/run/run.ts";
import type { RunCapture } from "#analysis/run/run-capture.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import {
  readAgents,
  readPlacement,
  readProposals,
  readStatus,
  takePlatformSample,
} from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

let run: Run;
let start: RunCapture;
/** The leader and the two followers. */
let [a, b, c] = [0, 1, 2];

const name = (node: number): string => `n${node + 1}`;
const linkOf = (node: number): string => `${name(node)}-${name((node + 1) % 3)}`;
const cut = (node: number): Action => ({ kind: "partition", target: "network", group: [name(node)] });
const crash = (node: number): Action => ({ kind: "crash_node", target: name(node) });

function inject(ms: number, ...actions: readonly Action[]): void {
  for (const action of actions) expect(giveInput(run.world, action).ok).toBe(true);
  run.advance(run.world.nowUs + 1_000 * ms, Number.POSITIVE_INFINITY);
}

beforeAll(() => {
  const parameters = { nodes: 3, agentsPerNode: 1, taskEveryMs: 1_000, trialEveryTasks: 0 };
  run = new Run({ ...optionsFor("platform", 7, parameters), checks: false });
  inject(1_000);
  inject(5_000, { kind: "propose", target: "learning_rate", value: 0.05 });
  start = run.capture();
  a = readQuorumStatus(run.world)?.leader ?? -1;
  [b, c] = [(a + 1) % 3, (a + 2) % 3];
}, 60_000);

beforeEach(() => run.restore(start));

test("a leader that is cut off is stranded, and its node's services are not healthy", () => {
  inject(1, cut(a));
  expect(readQuorumStatus(run.world)).toMatchObject({ state: "electing", leader: null, strandedLeader: a });
  const { nodes, services } = readStatus(run.world);
  expect(nodes[a]).toBe("cut_off");
  expect(services.filter(({ node, status }) => node === name(a) && status === "healthy")).toEqual([]);
});

test("paused and crashed nodes have no vote and run no agent", () => {
  inject(1, { kind: "pause_node", target: name(b) }, crash(c));
  expect(readQuorumStatus(run.world)).toMatchObject({ state: "lost", members: [a] });
  expect(readStatus(run.world)).toMatchObject({
    word: "Critical",
    cause: expect.stringMatching(/^no quorum/),
  });
  const { running, waiting } = readPlacement(run.world.nodes);
  expect([running, waiting.length]).toEqual([1, 2]);
});

test.each<[string, (node: number) => Action]>([
  ["whose Raft process hangs", (node) => ({ kind: "hang_process", target: `${name(node)}:consensus` })],
  ["behind links that lose everything", (node) => ({ kind: "loss", target: linkOf(node), percent: 100 })],
  ["behind clogged links", (node) => ({ kind: "clog_link", target: linkOf(node) })],
])("voters %s do not count", (_, silence) => {
  inject(1, silence(a));
  const { state, members } = readQuorumStatus(run.world) ?? expect.unreachable();
  expect(state === "committing" && members.length === 3).toBe(false);
  inject(1, silence(b), silence(c));
  expect(readQuorumStatus(run.world)).toMatchObject({ state: "lost", leader: null });
  expect(readStatus(run.world).word).toBe("Critical");
});

test("a stale copy is not counted as running", () => {
  inject(3_500, cut(b));
  expect(readPlacement(run.world.nodes)).toMatchObject({ running: 3, stale: 1 });
});

test("a tally has the counted votes only, and a vote outlives its node", () => {
  const [before = expect.unreachable()] = readProposals(run.world.nodes);
  expect(before).toMatchObject({ needed: 2, for: 2 });
  expect(before.votes.map(({ stage }) => stage).sort()).toEqual(["counted", "counted", "late"]);
  inject(1, crash(b));
  expect(readProposals(run.world.nodes)[0]).toEqual(before);
});

test("the accuracies are the means of the agents and of their controls, and null without an agent", () => {
  const { nodes } = run.world;
  const mean = (field: "accuracy" | "controlAccuracy"): number =>
    readAgents(nodes).reduce((sum, agent) => sum + Number(agent[field]), 0) / 3;
  expect(takePlatformSample(nodes).accuracy?.mean).toBeCloseTo(mean("accuracy"), 9);
  expect(takePlatformSample(nodes).baseline?.mean).toBeCloseTo(mean("controlAccuracy"), 9);
  inject(1, crash(a), crash(b), crash(c));
  expect(takePlatformSample(nodes).accuracy).toBeNull();
});

test("a fault is blamed only on its own nodes and process, and only while it is in force", () => {
  inject(1, cut(b), { kind: "suspend_process", target: `${name(c)}:config_server` });
  const past = { run, events: [] };
  const blamed = (silent: number, laterUs = 0) =>
    faultBehind(past, { silent, observer: a, atUs: run.world.nowUs + laterUs });
  const stalled = (node: number) =>
    faultOfProcess(past, { name: "config_server", node, atUs: run.world.nowUs });
  expect([blamed(b), blamed(c), stalled(c), stalled(a)]).toEqual([2, undefined, 3, undefined]);
  inject(1, { kind: "heal_all", target: "network" });
  expect(blamed(b, 2_000_000)).toBeUndefined();
});
