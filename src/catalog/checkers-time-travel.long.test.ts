// Checkers can be captured and restored together with their world, in every scenario.

import { expect, test } from "vitest";
import type { RunOptions } from "../analysis/run/run.ts";
import { CheckedWorld } from "../dev/testkit/sim/checked-world.ts";
import { optionsFor, scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { drawFaults } from "../dev/testkit/sim/random-faults.ts";
import { createChecks } from "../engine/world/checks.ts";
import { SCENARIOS } from "./scenarios.ts";

const SECOND = 1_000_000;

/** The cuts in the order of their replays. Each restore leaps backwards or forwards from where the last replay ended. */
const REPLAY_ORDER = [0, 7, 1, 6, 4, 2, 5, 3];
const CUTS = REPLAY_ORDER.length;

/** Checkers that apply only beside another feature. They must have something to look at in that combination. */
const IN_COMBINATION = [
  { scenario: "serving", added: "kubernetes", checker: "serving_drains_before_stop" },
  { scenario: "security", added: "federated", checker: "security_updates_authentic" },
];

const RUNS = [
  ...SCENARIOS.map(({ id }) => [id, id, ""]),
  ...IN_COMBINATION.map(({ scenario, added }) => [`${scenario} with ${added}`, scenario, added]),
];

/** A short run of a scenario with random faults, to be replayed from its inputs. */
function stormOf(scenario: string, added: string, seed: number): { options: RunOptions; events: number } {
  const phases = { faultsUs: 3 * SECOND, healthyUs: SECOND, meanGapUs: SECOND / 4 };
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
    network: { peek: (from, to) => world.network.peek(from, to) },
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

test.each(RUNS)("the checkers of %s travel in time", (_title, id, added) => {
  const { options, events } = stormOf(id, added, 7);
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

  const idle = IN_COMBINATION.filter((one) => one.scenario === id && one.added !== added);
  const withoutChecks = end.filter(({ checked }) => checked === 0).map((checker) => checker.id);
  expect(withoutChecks, "each has something to look at").toEqual(idle.map(({ checker }) => checker));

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

  const otherStorm = stormOf(id, added, 8);
  const other = new CheckedWorld(otherStorm.options);
  movable.checks.restore(beginning);
  movable.watch(other, () => other.runToEvent(otherStorm.events));
  expect(movable.checks.states(), "put back to the beginning, in another run").toEqual(other.checks.states());
});
