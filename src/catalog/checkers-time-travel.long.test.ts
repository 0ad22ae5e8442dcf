import { describe, expect, it } from "vitest";
import { runSeed } from "../analysis/campaign/seed-run.ts";
import type { RunOptions } from "../analysis/run/run.ts";
import { todaysShare } from "../dev/testkit/rotation.ts";
import { CheckedWorld } from "../dev/testkit/sim/checked-world.ts";
import { optionsFor, scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { createChecks } from "../engine/world/checks.ts";
import { SCENARIOS } from "./scenarios.ts";

const SECOND = 1_000_000;
const CUTS = 8;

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
  const options = { ...optionsFor(scenario, seed, parameters), defects: [], ...phases };
  const { inputs, events } = runSeed(options);
  return { options: { ...options, inputs }, events };
}

describe.each(todaysShare(RUNS, 3))("the checkers of %s", (_title, id, added) => {
  const { options, events } = stormOf(id, added, 7);
  const straight = new CheckedWorld(options);
  const moments = Array.from({ length: CUTS }, (_, i) => {
    straight.runToEvent(Math.floor((events * (i + 0.37)) / CUTS));
    return { ...straight.capture(), states: straight.checks.states() };
  });
  straight.runToEvent(events);
  const end = straight.checks.states();

  it("have something to look at", () => {
    const idle = IN_COMBINATION.filter((one) => one.scenario === id && one.added !== added);
    const withoutChecks = end.filter(({ checked }) => checked === 0).map((checker) => checker.id);
    expect(withoutChecks).toEqual(idle.map(({ checker }) => checker));
  });

  it("count from any moment on as they did the first time, backwards and forwards", () => {
    // Oldest, newest, second oldest, second newest …: each restore leaps over most of the run.
    const order = moments.map((_, i) => (i % 2 === 0 ? i / 2 : CUTS - (i + 1) / 2));
    for (const from of order) {
      straight.restore(moments[from] as (typeof moments)[number]);
      expect(straight.checks.states()).toEqual(moments[from]?.states);
      for (const { world, states } of moments.slice(from + 1)) {
        straight.runToEvent(world.events);
        expect([from, straight.checks.states()]).toEqual([from, states]);
      }
      straight.runToEvent(events);
      expect([from, straight.checks.states()]).toEqual([from, end]);
    }
  });

  it("go on in another world as they would have here", () => {
    const other = new CheckedWorld({ ...options, inputs: [] });
    other.restore(moments[CUTS >> 1] as (typeof moments)[number]);
    other.runToEvent(events);
    expect(other.checks.states()).toEqual(end);
  });

  it("put back to the beginning have forgotten everything: another story contradicts nothing", () => {
    const { options: otherOptions, events: otherEvents } = stormOf(id, added, 8);
    const other = new CheckedWorld(otherOptions);
    const first = new CheckedWorld(options);
    const nodes = Array.from(first.world.nodes);
    let watched = first.world;
    const checks = createChecks(
      options.scenario.checkers,
      {
        nodes,
        network: { peek: (from, to) => watched.network.peek(from, to) },
        get nowUs() {
          return watched.nowUs;
        },
        get inputs() {
          return watched.inputs;
        },
      },
      options.scenario.whyExpected,
    );
    const beginning = checks.capture();
    first.world.observer = (node) => checks.afterEvent(node);
    first.runToEvent(events);
    expect(checks.states()).toEqual(end);

    checks.restore(beginning);
    watched = other.world;
    nodes.splice(0, nodes.length, ...other.world.nodes);
    other.world.observer = (node) => {
      other.checks.afterEvent(node);
      checks.afterEvent(node);
    };
    other.runToEvent(otherEvents);
    expect(checks.states()).toEqual(other.checks.states());
  });
});
