// @module-tag slow

import { describe, expect, it } from "vitest";
import { describeInput } from "#analysis/narration/action-descriptions.ts";
import { narrate } from "#analysis/narration/narrate.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { parseAction } from "#beam/world/input.ts";
import { readProposals, taskOf } from "#mabeam/platform/index.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { IGNORES_STUDENTS } from "./model/names.ts";
import { nextHoldUs, summarizeClassroom } from "./readings.ts";

const ALL = Number.POSITIVE_INFINITY;
const SMALL = { with: "classroom", nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };
const AGENTS = ["agent_01", "agent_02", "agent_03"];

function open(plan, parameters = {}, defects = []) {
  const options = optionsFor("platform", 42, { ...SMALL, ...parameters });
  return new Run({ ...options, defects, inputs: scriptOf(plan, options.scenario.actions) });
}

/** At the hold of a proposal that every agent measures to be better. */
function held(parameters = {}, defects = []) {
  const run = open("at 1.5 s: propose learning_rate = 0.05", parameters, defects);
  const { world } = run;
  while (nextHoldUs(world.nodes, world.nowUs) === ALL && world.nowUs < 4e6)
    run.advance(world.nowUs + 100_000, ALL);
  run.advance(Math.min(5e6, nextHoldUs(world.nodes, world.nowUs)), ALL);
  return run;
}

function give(run, action) {
  run.advance(run.world.take(action).atUs, ALL);
}

function vote(run, target, decision, students) {
  give(run, { kind: "students_vote", target, students, decision, proposal: 1 });
}

function decided(run) {
  const proposal = () => readProposals(run.world.nodes).at(-1);
  while (proposal().state === "open" && !run.stopped && run.world.nowUs < 15e6)
    run.advance(run.world.nowUs + 200_000, ALL);
  return proposal();
}

function told(run) {
  return run.domain
    .withArchive()
    .filter(({ name }) => name.startsWith("classroom."))
    .map((event) => narrate(event, String, "operator", run.world.scenario.messages).text);
}

describe("students' votes", { timeout: 60_000 }, () => {
  it.each(PROTOCOLS)("overturn a proposal that the agents accept by themselves, under %s", (protocol) => {
    const alone = held({ protocol });
    expect(decided(alone).state).toMatch(/accepted|active|settled/);
    const run = held({ protocol });
    for (const [at, agent] of AGENTS.entries()) vote(run, agent, "reject", at + 1);
    expect(decided(run)).toMatchObject({ state: "rejected", for: 0 });
    expect([alone.checks.firstViolation, run.checks.firstViolation]).toEqual([undefined, undefined]);
  });

  it("count once each, by majority; a tie and a timeout leave the agent its own decision", () => {
    const run = held();
    vote(run, "agent_01", "accept", 1);
    vote(run, "agent_01", "reject", "4,7,7");
    vote(run, "agent_01", "accept", "4,7");
    vote(run, "agent_02", "accept", 2);
    vote(run, "agent_02", "reject", 5);
    run.advance(run.world.nowUs + 15_000, ALL);
    vote(run, "agent_01", "accept", "10,13");
    expect(decided(run).votes.map(({ decision, reason }) => [decision, reason])).toEqual([
      ["reject", "students: 1 for, 2 against"],
      ["accept", "measured better"],
      ["accept", "measured better"],
    ]);
    expect(outcomesOf(run).flatMap(({ reason }) => reason ?? [])).toEqual([
      "these students have already voted on proposal 1",
      "agent_01 has already voted on proposal 1",
    ]);
    expect(told(run).sort()).toEqual([
      "The students of agent_01 voted against proposal 1, 2 to 1.",
      "The students of agent_02 tied on proposal 1, so it voted by its own measurement.",
    ]);
  });

  it("are skipped for a crashed agent or a closed proposal, and lost with an agent that is cut off", () => {
    const run = held({ nodes: 5 });
    give(run, { kind: "crash_node", target: "n5" });
    give(run, { kind: "partition", target: "n4", group: ["n4"] });
    vote(run, "agent_05", "reject", 5);
    vote(run, "agent_04", "reject", 4);
    expect(decided(run)).toMatchObject({ for: 3, against: 0 });
    vote(run, "agent_01", "reject", 1);
    expect(run.skipped.map(({ reason }) => reason)).toEqual([
      "agent_05 is not running",
      "proposal 1 is already closed",
    ]);
    expect(run.checks.firstViolation).toBeUndefined();
  });

  it("break the invariant if an agent ignores them, but not if it is Byzantine", () => {
    const buggy = held({}, [IGNORES_STUDENTS]);
    vote(buggy, "agent_01", "reject", 1);
    decided(buggy);
    expect(buggy.checks.firstViolation.text).toContain("its students voted 0 for and 1 against");
    const run = held();
    give(run, { kind: "set_agent_behaviour", target: "agent_01", behaviour: "colluding" });
    vote(run, "agent_01", "reject", 1);
    expect(decided(run).votes[0].reason).toBe("Byzantine: colluding");
    expect(run.checks.firstViolation).toBeUndefined();
  });
});

describe("a drawing", { timeout: 60_000 }, () => {
  it("is classified by the agents that can be reached", () => {
    const run = open("", { learningRate: 0.1, momentum: 0.7, taskEveryMs: 250 });
    run.advance(4e6, ALL);
    const { features, labels } = taskOf(run.world.nodes[0]).heldOut;
    const draw = (row) => {
      const pixels = Array.from(features.subarray(64 * row, 64 * row + 64), (ink) =>
        Math.round(16 * ink).toString(17),
      );
      give(run, { kind: "classify_digit", target: "network", pixels: pixels.join(""), student: 9 });
      run.advance(run.world.nowUs + 60_000, ALL);
    };
    for (let row = 0; row < 10; row++) draw(row);
    const read = () => summarizeClassroom(run.world.nodes).drawings;
    expect(
      read().filter(({ digit, answered }, row) => digit === labels[row] && answered === 3).length,
    ).toBeGreaterThan(7);
    give(run, { kind: "partition", target: "n3", group: ["n3"] });
    draw(0);
    run.advance(run.world.nowUs + 400_000, ALL);
    expect(told(run).at(-1)).toMatch(/^The agents read the drawing of student 9 as \d; [12] of 2 agree\.$/);
  });

  it("is skipped unless it is 64 pixels", () => {
    const run = open(
      "at 1 s: classify the drawing 'abc'\nat 1 s: let students '1,x' accept proposal 1 as agent_01",
    );
    run.advance(1.1e6, ALL);
    expect(run.skipped.map(({ reason }) => reason)).toEqual([
      expect.stringContaining("64 characters"),
      expect.stringContaining("students must be"),
    ]);
  });
});

it("any action can name its student, who is then the subject of its narration", () => {
  const { actions } = open("").world;
  const crash = { kind: "crash_node", target: "n2", student: 4 };
  expect(parseAction(crash, actions)).toEqual({ ok: true, value: crash });
  expect(parseAction({ ...crash, student: "Ada" }, actions).error).toContain("whole number");
  expect(describeInput(crash, actions, { who: "you", processName: String })).toMatch(/^Student 4 \w+ .*n2/);
});
