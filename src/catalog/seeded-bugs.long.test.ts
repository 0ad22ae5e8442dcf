// Every seeded bug is found by the checker that is there for it, among random faults. The same run shows that the
// checker's violation survives time travel, and that checking incrementally misses nothing.

import { describe, expect, test } from "vitest";
import { runSeed } from "../analysis/campaign/seed-run.ts";
import { type FoundBug, runThatFinds } from "../dev/testkit/sim/bug-seeds.ts";
import { CheckedWorld } from "../dev/testkit/sim/checked-world.ts";
import { scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

/** Replays continue past the first violation, so that more checkers fail. */
const OVERRUN = 1.1;
const OF_RAFT_ALONE = /^(raft|variables?)_/;

describe.each(SEEDED_BUGS)("$id", { timeout: 600_000 }, ({ id, checker, scenario, plan, parameters }) => {
  let cached: FoundBug | undefined;
  const find = (): FoundBug => (cached ??= runThatFinds(id));

  test(`is found by ${checker} in ${scenario}`, () => {
    expect(find().outcome.violation).toMatchObject({ checker, text: expect.stringMatching(/\S/) });
  });

  // No other campaign has this setup.
  if (plan !== undefined || parameters !== undefined)
    test("has a setup that is harmless without it", () => {
      expect(runSeed({ ...find().options, defects: [] }).violation).toBeUndefined();
    });

  // Each checker restores its own violation, so one seeded bug per checker is enough.
  const isFirst = SEEDED_BUGS.find((other) => other.checker === checker).id === id;
  if (isFirst && scenarioNamed(scenario).checkers.some((one) => one.id === checker))
    test("has a violation that comes and goes with time, and that full scans find too", () => {
      const end = expectViolationToTravel(find());
      if (!OF_RAFT_ALONE.test(checker)) expect(statesAfterFullScans(find())).toEqual(end);
    });
});

/** Returns the checkers' states at the end of the replay. */
function expectViolationToTravel({ options, outcome: { inputs, events, violation } }: FoundBug) {
  const here = new CheckedWorld({ ...options, inputs });
  const before = [0.9, 0.99, 1].map((part) => {
    here.runToEvent(Math.floor((events - 1) * part));
    return here.capture();
  });
  runToViolation(here, events, violation);
  const violated = here.capture();
  here.runToEvent(events * OVERRUN);
  const end = here.checks.states();

  // `here` restores the latest moment first, so that each restore goes further back. `there` has fresh checkers.
  const there = new CheckedWorld({ ...options, inputs: [] });
  for (const [run, moment] of [...before.toReversed().map((one) => [here, one]), [there, before[0]]]) {
    run.restore(violated);
    expect(run.checks.firstViolation).toEqual(violation);
    run.restore(moment);
    expect(run.checks.firstViolation).toBeUndefined();
    runToViolation(run, events, violation);
    expect(run.checks.firstViolation).toEqual(violation);
    run.runToEvent(events * OVERRUN);
    expect(run.checks.states()).toEqual(end);
  }
  return end;
}

/** The same replay, with checkers that read every process after each event. */
function statesAfterFullScans({ options, outcome: { inputs, events, violation } }: FoundBug) {
  const run = new CheckedWorld({ ...options, inputs });
  run.world.observer = (node) => {
    node.dirtyProcesses.noteAll();
    run.checks.afterEvent(node);
  };
  runToViolation(run, events, violation);
  run.runToEvent(events * OVERRUN);
  return run.checks.states();
}

/** The violation comes after the last event if an input causes it. */
function runToViolation(run: CheckedWorld, events: number, { atUs }): void {
  run.runToEvent(events);
  run.runUntil(atUs);
}
