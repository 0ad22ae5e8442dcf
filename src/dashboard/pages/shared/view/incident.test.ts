// @module-tag slow
// The overview's picture and the incident under each fault, on real runs without clients.

import { beforeAll, beforeEach, expect, test } from "vitest";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards, incidentText } from "#analysis/incident/cards.ts";
import { findResponse } from "#analysis/incident/incident.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import type { RunCapture } from "#analysis/run/run-capture.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createInspectorExtension } from "../../agents/view/inspect-agent.ts";

const LIGHT = { nodes: 3, agentsPerNode: 1, taskEveryMs: 2_000, trialEveryTasks: 0 };

let run: Run;
let start: RunCapture;
let leader: number;
let name: string;

const picture = () => readClusterPicture(run);
const incident = () => readIncident(run);
const cards = () => incidentCards(incident()).map(cardText);
const tone = () => incidentCards(incident()).at(-1).tone;

function pass(ms: number): void {
  run.advance(run.world.nowUs + 1_000 * ms, Number.POSITIVE_INFINITY);
}

function inject(action: Action, ms: number): void {
  expect(giveInput(run.world, action).ok).toBe(true);
  pass(ms);
}

beforeAll(() => {
  run = new Run({ ...optionsFor("platform", 7, LIGHT), checks: false });
  run.world.flights.recording = true;
  pass(1_500);
  start = run.capture();
  leader = picture().leader ?? -1;
  name = `n${leader + 1}`;
});

beforeEach(() => run.restore(start));

test("a healthy cluster has no incident, and no timer runs down", () => {
  expect(incident()).toBeNull();
  expect(picture().nodes.map(({ timer }) => timer)).toEqual([null, null, null]);
});

test("the leader's crash is told in turn, timed from the crash, and alike after a rewind", () => {
  inject({ kind: "crash_node", target: name }, 100);
  const [early, first] = [run.capture(), incident()];
  expect(cards()).toEqual([
    `The leader's machine, ${name}, crashed. 1 agent ran there.`,
    "The nodes are electing a new leader. 1 agent can restart elsewhere after a timeout.",
  ]);
  expect(picture().nodes.filter(({ timer }) => timer !== null)).toHaveLength(2);

  const [phases, votes] = [new Set<string | null>(), new Set<string>()];
  while (incident().phase !== null && run.world.nowUs < 8_000_000) {
    phases.add(incident().phase);
    for (const { kind } of picture().votes) votes.add(kind);
    pass(incident().phase === "voting" ? 5 : 25);
  }
  expect([...phases]).toEqual(["timeout", "voting", "detection", "recovery"]);
  expect([...votes]).toEqual(["request", "granted"]);
  const { leader: next, agents } = picture();
  const elected = run.domain.withArchive().findLast((one) => one.name === "raft.leader_elected");
  expect(cards()[1]).toBe(
    `n${next + 1} was elected leader after ${Math.round(elected.atUs / 1_000 - 1_500)} ms. 1 agent restarted on n${agents[leader].node + 1}.`,
  );
  expect(cards()[2]).toMatch(new RegExp(`^Recovered in \\d\\.\\d s\\. ${name} is still down\\.$`));
  expect(agents[leader]).toMatchObject({ status: "running", movedFrom: leader });
  expect(tone()).toBe("warning");

  const told = incident();
  inject({ kind: "restart_node", target: name }, 1_500);
  expect([cards()[2], tone()]).toEqual([
    expect.stringMatching(
      new RegExp(`^Recovered in .* You restarted ${name} at [\\d.]+ s\\. 1 agent returned to ${name}\\.$`),
    ),
    "good",
  ]);
  const { cure, inputs, alerts } = incident();
  expect(alerts.firing).toEqual([]);
  expect(readIncidents(run)).toEqual([
    { ...told, remaining: [], alerts, cure, inputs, cause: { ...told.cause, endedUs: cure.atUs } },
  ]);
  expect(run.faults).toMatchObject([{ label: `${name} down`, fromUs: told.atUs, toUs: cure.atUs }]);

  run.restore(early);
  expect(incident()).toEqual(first);
});

test("a partition leaves a fenced copy, which is stopped after the heal", () => {
  inject({ kind: "partition", target: name, group: [name] }, 4_000);
  expect(picture().nodes[leader]?.isCutOff).toBe(true);
  expect(picture().agents[leader]).toMatchObject({ movedFrom: leader, staleCopies: [leader] });
  expect(cards().join()).toMatch(/cut off the leader.*elected leader.*1 agent restarted.*still cut off/);
  inject({ kind: "heal_all", target: "network" }, 1_500);
  expect(cards()[2]).toContain(`1 agent returned to ${name}.`);
  expect(picture().agents[leader].staleCopies).toEqual([]);
  expect(run.faults).toMatchObject([{ effect: "partition", toUs: incident().cure.atUs }]);
});

test("a second fault begins a timeline, and without a majority nothing is promised", () => {
  inject({ kind: "pause_node", target: "n1" }, 10);
  expect(incident().timeline).toBeUndefined();
  inject({ kind: "crash_node", target: "n2" }, 1_000);
  expect(incident()).toMatchObject({ status: "unresolved", phase: null });
  expect(cards()).toEqual(["No majority is left to elect a leader. n2 is still down. n1 is still paused."]);
  inject({ kind: "resume_node", target: "n1" }, 10);
  inject({ kind: "crash_node", target: "n3" }, 10);
  expect(incident().timeline.bars.map(({ title, toUs }) => [title, toUs === null])).toEqual([
    ["n1 paused", false],
    ["n2 down", true],
    ["n3 down", true],
  ]);
});

test("a lost majority is told once, by the card, and a bar keeps the election that it had", () => {
  inject({ kind: "crash_node", target: name }, 600);
  const next = `n${picture().leader + 1}`;
  inject({ kind: "crash_node", target: next }, 1_000);
  const steps = incident().timeline.bars.map((bar) => bar.steps.map(({ text }) => text));
  expect(steps).toEqual([[`${next} elected`], []]);
  expect(incident().responses.map(({ kind }) => kind)).toEqual(["election", "no_majority"]);
  expect(cards()[0]).toContain("No majority is left");
});

test("a timeline lasts until the first action after all its faults are over", () => {
  inject({ kind: "partition", target: name, group: [name] }, 50);
  inject({ kind: "hang_process", target: `${name}:config_server` }, 50);
  inject({ kind: "heal_all", target: "network" }, 500);
  inject({ kind: "kill_process", target: `${name}:config_server`, reason: "kill" }, 3_000);
  expect([incident().timeline.bars.length, cards()]).toEqual([
    2,
    [expect.stringMatching(/^Back to normal at 2\.\d s\.$/)],
  ]);
  inject({ kind: "kill_process", target: "n1:agent_01", reason: "kill" }, 500);
  expect(cards()[0]).toBe("agent_01 was killed.");
});

test("without distributed supervision no failover is promised", () => {
  const early = new Run({ ...optionsFor("platform", 7, { ...LIGHT, stage: 3 }), checks: false });
  early.advance(1_500_000, Number.POSITIVE_INFINITY);
  giveInput(early.world, { kind: "crash_node", target: "n1" });
  early.advance(5_000_000, Number.POSITIVE_INFINITY);
  expect(readClusterPicture(early).agents[0]).toMatchObject({ node: 0, status: "failed" });
  expect(incidentText(readIncident(early))).toMatch(/so no agent moves\. Not fixed\./);
});

test("a hung service goes unnoticed by its supervisor until it is killed", () => {
  inject({ kind: "hang_process", target: "n1:config_server" }, 2_000);
  expect(picture().nodes[0]?.hung).toEqual(["config_server"]);
  expect(cards()).toEqual([
    "config_server on n1 stopped answering.",
    expect.stringContaining("notices nothing"),
  ]);
  const hung = run.capture();
  inject({ kind: "kill_process", target: "n1:config_server", reason: "kill" }, 100);
  expect([cards()[1], tone()]).toEqual(["A supervisor restarted config_server.", "warning"]);
  expect(cards()[2]).toContain("config_server on n1 was killed at 3.5 s.");
  expect(cards()[2]).toContain("1 alert still fires.");
  pass(3_000);
  expect([cards()[2], tone()]).toEqual([expect.not.stringContaining("alert"), "good"]);
  run.restore(hung);
  while (incident().status === "pending") pass(1_000);
  expect(cards()[1]).toBe("It was killed for not answering. Its supervisor restarted it.");
});

test.each([
  ["kill_process", "kill"],
  ["exit_process", "normal"],
])(
  "after %s, an agent's name leads to the process that the distributed supervisor started",
  (kind, reason) => {
    inject({ kind, target: "n1:agent_01", reason }, 800);
    expect(cards()[1]).toBe("The distributed supervisor restarted it. Its name leads to the new process.");
    expect(findResponse(incident(), "restart").pid).toBe(String(run.world.nodes[0].names.get("agent_01")));
    expect(picture().agents[0]).toMatchObject({ isRestarted: true, movedFrom: null });
  },
);

test("without distributed supervision, an agent's own node gets the credit for its restart", () => {
  const early = new Run({ ...optionsFor("platform", 7, { ...LIGHT, stage: 0 }), checks: false });
  early.advance(1_500_000, Number.POSITIVE_INFINITY);
  giveInput(early.world, { kind: "kill_process", target: "n1:agent_01", reason: "kill" });
  early.advance(2_300_000, Number.POSITIVE_INFINITY);
  expect(incidentCards(readIncident(early)).map(cardText)[1]).toMatch(/^Its own node restarted it\./);
});

test("each of two crashes has its own time of recovery", () => {
  const five = new Run({ ...optionsFor("platform", 7, { ...LIGHT, nodes: 5 }), checks: false });
  five.advance(1_500_000, Number.POSITIVE_INFINITY);
  const followers = [0, 1, 2].filter((node) => node !== readClusterPicture(five).leader).slice(0, 2);
  // A restart waits for the checkpoint replicas on the next nodes, so the later node crashes first.
  for (const node of followers.toReversed()) {
    giveInput(five.world, { kind: "crash_node", target: `n${node + 1}` });
    five.advance(five.world.nowUs + 800_000, Number.POSITIVE_INFINITY);
  }
  expect(describeIncident(five).match(/1 agent not restarted yet/g)).toHaveLength(2);
  while (readIncident(five).status === "pending" && five.world.nowUs < 9_000_000)
    five.advance(five.world.nowUs + 20_000, Number.POSITIVE_INFINITY);
  const [first, second] = readIncident(five).timeline.bars.map(({ steps }) => steps.at(-1));
  expect(second.atUs - first.atUs).toBeGreaterThan(500_000);
  expect(describeIncident(five)).toMatch(/(1 agent restarted on n\d at .*){2}n\d and n\d are still down/);
});

test("an agent's inspector mentions its process only while that is suspended", () => {
  const subtitle = () =>
    createInspectorExtension()(run, { target: "agent_01" }, { driving: { playing: false } }).subtitle;
  expect(subtitle()).toBe("agent, running");
  inject({ kind: "suspend_process", target: "n1:agent_01" }, 10);
  expect(subtitle()).toBe("agent, running; its process handles no messages");
});

test("a proposal is told with its outcome, and with a Byzantine agent that is still there", () => {
  inject({ kind: "set_agent_behaviour", target: "agent_01", behaviour: "forging" }, 10);
  expect(picture().agents[0]?.byzantine).toBe("forging");
  expect(cards()[1]).toContain("next vote");
  inject({ kind: "propose", target: "learning_rate", value: 0.05 }, 2_000);
  expect(describeIncident(run)).toMatch(
    /a learning rate of 0.05; (accepted|rejected) at .* agent_01 is still Byzantine/,
  );
});

test("a failover that takes long is awaited until the agents of all lost nodes run", () => {
  const five = new Run({ ...optionsFor("platform", 7, { ...LIGHT, nodes: 5 }), checks: false });
  five.advance(1_500_000, Number.POSITIVE_INFINITY);
  giveInput(five.world, { kind: "partition", target: "n4", group: ["n4", "n5"] });
  while (readIncident(five)?.repairedUs == null && five.world.nowUs < 30_000_000)
    five.advance(five.world.nowUs + 2_000, Number.POSITIVE_INFINITY);
  expect(findResponse(readIncident(five), "failover").agents).toBe(2);
});

test("a proposal's result is told although its leader crashes during the vote", () => {
  inject({ kind: "propose", target: "learning_rate", value: 0.05 }, 100);
  inject({ kind: "crash_node", target: name }, 9_000);
  expect(findResponse(incident(), "decision").outcome).not.toBe("open");
});

test("every action has cards of at most 20 words that begin with it", () => {
  const values = {
    node: name,
    link: "n1-n2",
    process: "n1:config_server",
    agent: "agent_01",
    variable: "momentum",
  };
  const told = run.world.actions.specs.flatMap(({ kind, target, fields }) => {
    if (kind.endsWith("console")) return [];
    run.restore(start);
    const given = Object.fromEntries(fields.map((field) => [field.name, field.initial]));
    const input = giveInput(run.world, { kind, target: values[target] ?? "network", ...given } as Action);
    pass(5);
    // Some default values are refused or skipped here.
    if (!input.ok || incident() === null) return [];
    pass(1_600);
    expect(incident(), kind).toMatchObject({ atUs: input.value.atUs, cause: { action: { kind } } });
    for (const text of cards()) {
      expect(text, kind).not.toMatch(/undefined|null|NaN|did this|…/);
      expect(text.split(" ").length, text).toBeLessThanOrEqual(20);
    }
    return kind;
  });
  const some =
    "clock storage loss slow_node flood_process clog_link flap_link exit_process send_message freeze";
  expect(told).toEqual(expect.arrayContaining(some.split(" ")));
});

test("packet loss is told as far as the cluster has noticed it, and a loss of 0% is its cure", () => {
  const target = leader === 0 ? "n1-n2" : `n1-${name}`;
  inject({ kind: "loss", target, percent: 100 }, 50);
  expect(incident().status).toBe("pending");
  pass(16_000);
  expect([cards()[1], tone()]).toEqual([expect.stringMatching(/^A health check found/), "warning"]);
  inject({ kind: "loss", target, percent: 0 }, 2_000);
  expect([cards()[2], tone()]).toEqual([expect.stringMatching(/ at 17\.\d s\./), "good"]);
});

test("a feature's fault has the steps that it declares", () => {
  inject({ kind: "sicken_registry", target: "n1" }, 6_000);
  expect(cards()[1]).toBe(
    "The backend failed its health check. The registry began to migrate. The new backend took over.",
  );
});

test("a new leader is no good outcome while the fault that ousted the old one lasts", () => {
  for (const { index, name: other } of run.world.nodes)
    if (index !== leader) inject({ kind: "clog_link", target: `${name}-${other}` }, 10);
  pass(16_000);
  expect([describeIncident(run), tone()]).toEqual([expect.stringContaining(" elected at "), "warning"]);
});
