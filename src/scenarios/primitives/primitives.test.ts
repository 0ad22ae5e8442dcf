// @module-tag slow

import { describe, expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { incidentCards, incidentText } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readOffers } from "#dashboard/pages/shared/view/offers.ts";
import { compareClocks } from "#foundation/shared-data/index.ts";
import { readAgentStates, readStoredEvents } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { CHECKER_OF } from "./checkers.ts";
import { FEATURE } from "./feature.ts";
import { RECEIVED, SHARED } from "./model/causality.ts";
import { MODEL_STORE_MACHINE } from "./model/model-store.ts";
import { MODEL_STORE } from "./model/names.ts";
import { partyOf } from "./model/role.ts";
import { readBudget, readMachines } from "./readings.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

const SMALL = { nodes: 3 };

function open(plan: string, parameters = {}, defects: readonly string[] = []) {
  const options = optionsFor("primitives", 1, parameters);
  const inputs = plan === "" ? [] : scriptOf(plan, options.scenario.actions);
  return new Run({ ...options, inputs, defects, isLean: true });
}

function at(run, seconds: number) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run.world.scenario.summarize(run.world.nodes, run.world).primitives;
}

const expectedFailures = (run) => run.checks.states().flatMap((one) => (one.expectedFailure ? [one.id] : []));
const agentsOf = (run) => [...readAgentStates(run.world.nodes).values()];
const tasksOf = (run) => agentsOf(run).reduce((sum, { learnt }) => sum + learnt.tasks, 0);

describe("the lock", () => {
  test("a paused holder has its late write refused", () => {
    const { lock } = at(open("at 2 s: stall the lock holder by 6000 ms", SMALL), 10);
    expect(lock).toMatchObject({ refused: 1, overwrote: 0 });
  });

  test("without fencing, the older model overwrites a newer one", () => {
    const plan = "at 1 s: switch the safeguard fencing off\nat 2 s: stall the lock holder by 6000 ms";
    const run = open(plan, SMALL);
    expect(at(run, 10).lock).toMatchObject({ refused: 0, overwrote: 1 });
    expect(expectedFailures(run)).toEqual([CHECKER_OF.fencing]);
  });

  test("the fault buttons pause the holder and switch fencing, and the cards tell what became of the write", () => {
    const run = new Run(optionsFor("primitives", 1, {}));
    const press = (title: string, untilS: number): string => {
      const { lead, faults, cures } = readOffers(run);
      giveInput(run.world, [lead, ...faults, ...cures].find((one) => one.title === title).action);
      at(run, untilS);
      return incidentText(readIncident(run));
    };
    at(run, 2);
    expect(readOffers(run).lead.title).toBe("Pause the lock holder");
    expect.soft(press("Pause the lock holder", 12)).toMatch(/late write of agent_\d+ was refused/);
    press("Switch fencing off", 14);
    expect.soft(press("Pause the lock holder", 24)).toMatch(/late write of agent_\d+ overwrote the model/);
    expect(incidentCards(readIncident(run)).map(({ tone }) => tone)).toEqual(["neutral", "problem"]);
    press("Switch fencing on", 25);
    expect(
      readIncidents(run)
        .map(({ status }) => status)
        .slice(0, 3),
    ).toEqual(["harmless", "harmless", "damaged"]);
    expect(at(run, 25).switchedOff).toEqual([]);
  });

  test("an overwrite is awaited, and is told with its time although another action came before it", () => {
    const options = optionsFor("primitives", 1, SMALL);
    const plan = "at 1 s: switch the safeguard fencing off\nat 2 s: stall the lock holder by 6000 ms";
    const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions) });
    at(run, 4);
    expect(readIncident(run).status).toBe("pending");
    giveInput(run.world, { kind: "kill_process", target: "n1:config_server", reason: "kill" });
    at(run, 10);
    const { atUs } = run.domain.withArchive().find(({ name }) => name === "sync.model_overwritten");
    const incident = readIncident(run);
    expect(incident.timeline.bars[0].steps).toEqual([{ atUs, text: expect.stringContaining("overwrote") }]);
    expect(incidentCards(incident)).toMatchObject([{ tone: "problem", title: "Damage was done." }]);
  });

  test("a pause that is too short for another holder says that no write came late", () => {
    const run = open("at 2 s: stall the lock holder by 1 ms", SMALL);
    at(run, 6);
    expect(describeOutcome(run, run.notes[0])).toMatchObject({
      text: expect.stringMatching(/^No write came late/),
      pending: false,
    });
  });

  test("an earlier holder cannot write between a later holder's read and its write", () => {
    const { initial, apply } = MODEL_STORE_MACHINE;
    const { state } = apply(initial, { command: [MODEL_STORE, "read", 2] });
    const write = (token: number) => apply(state, { command: [MODEL_STORE, "write", { round: 1, token }] });
    expect([write(1).answer, write(2).answer]).toEqual(["refused", "published"]);
  });

  test("serving serves the published model", () => {
    const run = open("", { ...SMALL, with: "serving", requestsPerSecond: 10 });
    at(run, 7);
    const { serving } = run.world.scenario.summarize(run.world.nodes, run.world);
    expect(serving.succeeded).toBeGreaterThan(0);
    expect(JSON.stringify(serving)).toContain("primitives (average of round");
  });
});

describe("the barrier", () => {
  test("arrivals after 50, 75, 180, 60 and 200 ms wait 435 ms for the slowest, and all get the same weights", () => {
    const run = open("");
    const { lastRound } = at(run, 3.6).barrier;
    expect(lastRound).toMatchObject({ parties: 5, forSlowestMs: 435 });
    expect(lastRound.waitedMs).toBeGreaterThan(435);
    // Once the budget is spent, only the rounds change the weights.
    const idle = open("", { ...SMALL, tasksPerMinute: 15 });
    at(idle, 3.6);
    const [first, ...others] = agentsOf(idle).map(({ learnt }) => learnt.model.weights);
    expect(tasksOf(idle)).toBe(3);
    for (const weights of others) expect(weights).toEqual(first);
  });

  test("the published model is the mean of the weights that the agents shared", () => {
    const run = open("", SMALL);
    at(run, 2.2);
    const sharedBy = () => agentsOf(run).flatMap((agent) => partyOf(agent).shared?.model ?? []);
    for (let ms = 2_200; sharedBy().length < 3 && ms < 4_000; ms += 10) at(run, ms / 1_000);
    const [a, b, c] = sharedBy();
    const { round } = partyOf(agentsOf(run)[0]).invitation;
    expect(a).not.toEqual(b);
    at(run, run.world.nowUs / 1_000_000 + 1.3);
    expect(readMachines(run.world.nodes)[MODEL_STORE].model).toMatchObject({
      round,
      weights: a.map((weight, i) => (weight + b[i] + c[i]) / 3),
    });
  });

  test.each(["crash n3", "cut off n3", "suspend n3:primitives"])("rounds go on after: %s", (fault) => {
    const run = open(`at 2 s: ${fault}`, SMALL);
    const before = at(run, 2).barrier;
    const after = at(run, 9).barrier;
    expect(after.averaged - before.averaged).toBeGreaterThanOrEqual(3);
    expect(after.mixed).toBe(0);
  });

  test("without it, rounds mix", () => {
    const run = open("at 2 s: switch the safeguard barrier off", SMALL);
    expect(at(run, 4).barrier.mixed).toBeGreaterThan(0);
    expect(expectedFailures(run)).toEqual([CHECKER_OF.barrier]);
  });
});

describe("the vector clocks", () => {
  test("tell concurrent from ordered in the event store, until they are not merged", () => {
    const run = open("at 3 s: switch the safeguard clocks off", SMALL);
    expect(at(run, 3).clocks.misjudged).toBe(0);
    const clockOf = (source: string, type: string) =>
      readStoredEvents(run.world.nodes, { source, type }).find(({ data }) => data.round === 2).data.clock;
    expect(compareClocks(clockOf("agent_01", SHARED), clockOf("agent_02", SHARED))).toBe("concurrent");
    expect(compareClocks(clockOf("agent_01", SHARED), clockOf("agent_02", RECEIVED))).toBe("before");
    expect(at(run, 5).clocks.misjudged).toBeGreaterThan(0);
    expect(expectedFailures(run)).toEqual([CHECKER_OF.clocks]);
  });
});

describe("the budget", () => {
  test("limits the agents' work", () => {
    const [tight, ample] = [30, 600].map((tasksPerMinute) => open("", { ...SMALL, tasksPerMinute }));
    expect(at(tight, 7.5).budget).toEqual({ limit: 12, spent: 12, overspent: 0 });
    expect(tasksOf(tight)).toBe(12);
    at(ample, 7.5);
    expect(tasksOf(ample)).toBeGreaterThan(36);
  });

  test("a node that is cut off spends its share, and none of its counts is lost", () => {
    const run = open("at 4.3 s: cut off n3 for 3 s", SMALL);
    at(run, 7.2);
    const cut = readBudget(run.world.nodes);
    expect(cut.nodes[2].shareLeft).toBe(0);
    expect(cut.nodes[0].seen).toBeLessThan(cut.spent);
    at(run, 11.9);
    const healed = readBudget(run.world.nodes);
    expect(healed.nodes.map(({ seen }) => seen)).toEqual([36, 36, 36]);
  });

  test("is kept through duplicated messages and restarts", () => {
    const plan = `
      at 1 s: double 50 messages to n1:agent_01
      at 1 s: double 50 messages to n1:compute_budget
      at 1.5 s: kill n2:compute_budget
      at 1.6 s: kill n2:shared_data
      at 2 s: crash n3
      at 2.5 s: restart n3`;
    expect(at(open(plan, SMALL), 7.9).budget.overspent).toBe(0);
  });

  test("is kept when a crash loses counts that were not on disk yet", () => {
    const plan = "at 4.3 s: disk of n3 is stuck for 2.5 s\nat 6.5 s: crash n3 for 0.5 s";
    expect(at(open(plan, SMALL), 11.9).budget.overspent).toBe(0);
  });

  test("without escrow it is overspent", () => {
    const run = open("at 1 s: switch the safeguard escrow off\nat 1.5 s: cut off n3 for 3 s", SMALL);
    expect(at(run, 3.9).budget.overspent).toBeGreaterThan(0);
    expect(expectedFailures(run)).toEqual([CHECKER_OF.escrow]);
  });
});

test.each(SEEDED_BUGS)("$checker finds $id", ({ id, checker, plan = [] }) => {
  const run = open(plan.join("\n"), SMALL, [id]);
  run.advance(11_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});

test.each(["", "50/x", "900", "-1", "1/".repeat(30)])("the arrivals %j are refused", (arrivalsMs) => {
  expect(FEATURE.check({ arrivalsMs }, {})).toContain("arrivalsMs must be");
});
