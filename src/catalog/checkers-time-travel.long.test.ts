// @module-tag slowest
// Checkers can be captured and restored together with their world, in every scenario.

import { expect, test } from "vitest";
import { Run, type RunOptions } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { createChecks } from "#beam/world/checks.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { TUNING_CHECKERS } from "#mabeam/platform/index.ts";
import { CheckedWorld } from "#testing/testkit/sim/checked-world.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { drawFaults } from "#testing/testkit/sim/random-faults.ts";
import { SCENARIOS } from "./scenarios.ts";

/** The cuts in the order of their replays. Each restore leaps backwards or forwards from where the last replay ended. */
const REPLAY_ORDER = [0, 7, 1, 6, 4, 2, 5, 3];
const CUTS = REPLAY_ORDER.length;

/** Checkers that apply only beside another feature. They must have something to look at in that combination. */
const IN_COMBINATION = [
  { scenario: "serving", added: "kubernetes", checker: "serving_drains_before_stop" },
  { scenario: "voting-protocols", added: "kubernetes", checker: "serving_drains_before_stop" },
  { scenario: "security", added: "federated", checker: "security_updates_authentic" },
];

const RUNS = [
  // The day is `platform` with a script of over a minute, which each storm would have to outlast.
  ...SCENARIOS.filter(({ id }) => id !== "tuning-day").map(({ id }) => [id, id, ""]),
  ...IN_COMBINATION.map(({ scenario, added }) => [`${scenario} with ${added}`, scenario, added]),
];

type Storm = { options: RunOptions; events: number };

/** The storms are too short and too light for these. */
const NEED_PLANNED_RUN = [
  "replay_equals_live_state",
  "serving_follows_settings",
  "serving_promotion_measured",
  "serving_requests_end",
  "serving_score_is_current",
  ...TUNING_CHECKERS.map(({ id }) => id),
];

const TUNED = `at 1 s: make agent_03 forging
at 1.5 s: propose momentum = 0.8
at 3 s: force learning_rate = 0.023
at 3 s: force inference_batch_size = 32
at 4.5 s: roll back learning_rate
at 8 s: change the handwriting
at 10 s: generate 600 inference requests per second
at 13 s: crash n3 for 0.2 s`;

/** Batches that wait so long lose plainly against single requests. */
const WINNING = "at 3 s: propose inference_batch_size = 1";
const WAITING = {
  ...{ tuning: "off", nodes: 3, deadlineMs: 10_000 },
  ...{ maxBatchSize: 8, batchWaitMs: 100, latencyObjectiveMs: 400, requestsPerSecond: 30 },
};

function planned(plan: string, seconds: number, parameters: RunOptions["parameters"]): Storm {
  const preset = SCENARIOS.find(({ id }) => id === "platform").preset;
  const bare = optionsFor("platform", 7, {
    ...preset,
    agentsPerNode: 1,
    examplesPerTask: 16,
    ...parameters,
  });
  const options = { ...bare, inputs: scriptOf(plan, bare.scenario.actions) };
  const { world } = new Run({ ...options, checks: false, isLean: true });
  world.runUntil(seconds * SECOND_US, Number.POSITIVE_INFINITY);
  return { options, events: world.events };
}

/** A short run of a scenario with random faults, to be replayed from its inputs. */
function stormOf(scenario: string, added: string, seed: number): Storm {
  const phases = { faultsUs: 3 * SECOND_US, healthyUs: SECOND_US, meanGapUs: SECOND_US / 4 };
  const features = added === "" ? {} : { with: added };
  const parameters = { ...scenarioNamed(scenario, features).campaignParameters, ...features };
  const options = optionsFor(scenario, seed, parameters);
  const { inputs, events } = drawFaults(options, phases);
  return { options: { ...options, inputs }, events };
}

/** A second set of checkers, which watches a world beside its own and can then be moved to another. */
function movableChecks(first: CheckedWorld) {
  let { world } = first;
  const nodes = [...world.nodes];
  const view = {
    nodes,
    network: {
      peek: (from, to) => world.network.peek(from, to),
      isBlocked: (from, to) => world.network.isBlocked(from, to),
    },
    get nowUs() {
      return world.nowUs;
    },
    get inputs() {
      return world.inputs;
    },
  };
  const checks = createChecks(world.scenario.checkers, view, world.scenario.whyExpected);
  const watch = (watched: CheckedWorld, play: () => void): void => {
    ({ world } = watched);
    nodes.splice(0, nodes.length, ...world.nodes);
    const { observer } = world;
    world.observer = (node) => {
      observer(node);
      checks.afterEvent(node);
    };
    play();
    world.observer = observer;
  };
  return { checks, watch };
}

/** Returns the checkers that had nothing to look at. */
function travelInTime({ options, events }: Storm, otherStorm: Storm): string[] {
  const here = new CheckedWorld(options);
  const movable = movableChecks(here);
  const beginning = movable.checks.capture();
  /** The cuts, and then the end. */
  const moments = [];
  movable.watch(here, () => {
    for (let cut = 0; cut <= CUTS; cut++) {
      here.runToEvent(Math.min(events, Math.floor((events * (cut + 0.37)) / CUTS)));
      moments.push({ ...here.capture(), states: here.checks.states() });
    }
  });
  const end = here.checks.states();
  expect(movable.checks.states(), "capturing changes nothing").toEqual(end);

  for (const cut of REPLAY_ORDER) {
    here.restore(moments[cut]);
    expect(here.checks.states(), `restored to cut ${cut}`).toEqual(moments[cut].states);
    here.runToEvent(moments[cut + 1].world.events);
    expect(here.checks.states(), `replayed from cut ${cut}`).toEqual(moments[cut + 1].states);
  }

  const there = new CheckedWorld({ ...options, inputs: [] });
  there.restore(moments[CUTS / 2]);
  there.runToEvent(events);
  expect(there.checks.states(), "continued to the end in another world").toEqual(end);

  const other = new CheckedWorld(otherStorm.options);
  movable.checks.restore(beginning);
  movable.watch(other, () => other.runToEvent(otherStorm.events));
  expect(movable.checks.states(), "put back to the beginning, in another run").toEqual(other.checks.states());
  return end.filter(({ checked }) => checked === 0).map((checker) => checker.id);
}

test.each(RUNS)("the checkers of %s travel in time", (_title, id, added) => {
  const withoutChecks = travelInTime(stormOf(id, added, 7), stormOf(id, added, 8));
  const idle = IN_COMBINATION.filter((one) => one.scenario === id && one.added !== added);
  expect(
    withoutChecks.filter((checker) => !NEED_PLANNED_RUN.includes(checker)),
    "each has something to look at",
  ).toEqual(idle.map(({ checker }) => checker));
});

test("the checkers of tuning and serving travel in time", () => {
  const [tuned, untuned] = [planned(TUNED, 16, { tuning: "on" }), planned(WINNING, 10, WAITING)];
  const [idle, idleWithoutTuning] = [travelInTime(tuned, untuned), travelInTime(untuned, untuned)];
  const neverChecked = NEED_PLANNED_RUN.filter((id) => idle.includes(id) && idleWithoutTuning.includes(id));
  // Each of these needs a vote of its own kind, and travels in time with its seeded bug.
  const needsOwnRun = (id: string): boolean => id.startsWith("interests_");
  expect(
    neverChecked.filter((id) => !needsOwnRun(id)),
    "each has something to look at",
  ).toEqual([]);
});
