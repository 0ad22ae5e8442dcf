import { describe, expect, it } from "vitest";
import { todaysShare } from "../dev/testkit/rotation.ts";
import { runThatFinds } from "../dev/testkit/sim/bug-seeds.ts";
import { CheckedWorld } from "../dev/testkit/sim/checked-world.ts";
import { scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

/** Each checker restores its own violation, so one seeded bug per checker is enough. */
const ONE_OF_EACH_CHECKER = SEEDED_BUGS.filter(({ checker, scenario }, i) => {
  const isFirst = SEEDED_BUGS.findIndex((other) => other.checker === checker) === i;
  return isFirst && scenarioNamed(scenario).checkers.some(({ id }) => id === checker);
});

const OF_TODAY = todaysShare(ONE_OF_EACH_CHECKER, 3);

describe("a seeded bug", { timeout: 600_000 }, () => {
  it.each(OF_TODAY)("$id: its violation comes and goes with time", ({ id }) => {
    const { options, outcome } = runThatFinds(id);
    const { inputs, events, violation } = outcome;
    /** Runs up to the violation, which comes after the last event if an input causes it. */
    const runToViolation = (run: CheckedWorld): void => {
      run.runToEvent(events);
      run.runUntil(violation?.atUs ?? 0);
    };
    const here = new CheckedWorld({ ...options, inputs });
    const before = [0.9, 0.99, 1].map((part) => {
      here.runToEvent(Math.floor((events - 1) * part));
      return here.capture();
    });
    runToViolation(here);
    const found = here.capture();
    // Continue past the first violation, so that more checkers fail.
    here.runToEvent(events * 1.1);
    const end = here.checks.states();

    // `here` restores the latest moment first, so that each restore goes further back. `there` has fresh checkers.
    const there = new CheckedWorld({ ...options, inputs: [] });
    for (const [run, moments] of [
      [here, [...before].reverse()],
      [there, before.slice(0, 1)],
    ] as const) {
      for (const moment of moments) {
        run.restore(found);
        expect(run.checks.firstViolation).toEqual(violation);
        run.restore(moment);
        expect(run.checks.firstViolation).toBeUndefined();
        runToViolation(run);
        expect(run.checks.firstViolation).toEqual(violation);
        run.runToEvent(events * 1.1);
        expect(run.checks.states()).toEqual(end);
      }
    }
  });
});

describe("checkers that follow the roll", { timeout: 600_000 }, () => {
  const ofRaftAlone = /^(raft|variables?)_/;

  it.each(OF_TODAY.filter(({ checker }) => !ofRaftAlone.test(checker)))(
    "$id: say what twins say that find everything anew after each event",
    ({ id }) => {
      const { options, outcome } = runThatFinds(id);
      const open = () => new CheckedWorld({ ...options, inputs: outcome.inputs });
      const [lean, thorough] = [open(), open()];
      thorough.world.observer = (node) => {
        node.dirtyProcesses.noteAll();
        thorough.checks.afterEvent(node);
      };
      for (const run of [lean, thorough]) run.runToEvent(outcome.events * 1.1);
      expect(lean.checks.firstViolation).toBeDefined();
      expect(lean.checks.states()).toEqual(thorough.checks.states());
    },
  );
});
