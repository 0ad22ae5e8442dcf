// @module-tag slowest
// Every seeded bug is found by the checker that is there for it, among random faults. The same run shows that the
// checker's violation survives time travel, and that checking incrementally misses nothing.

import { describe, expect, test } from "vitest";
import { runSeed, type SeedOutcome } from "#analysis/campaign/seed-run.ts";
import { DirtyProcesses } from "#beam/kernel/dirty-processes.ts";
import { type Checks, createChecks } from "#beam/world/checks.ts";
import { type FoundBug, runThatFinds } from "#testing/testkit/sim/bug-seeds.ts";
import { CheckedWorld } from "#testing/testkit/sim/checked-world.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

/** Replays continue past the first violation, so that more checkers fail. */
const OVERRUN = 1.1;
const OF_RAFT_ALONE = /^(raft|variables?)_/;

/** Several bugs share a setup, which is run once without them. */
const soundRuns = new Map<string, SeedOutcome>();

describe.each(SEEDED_BUGS)("$id", { timeout: 600_000 }, ({ id, checker, scenario, plan, parameters }) => {
  let cached: FoundBug | undefined;
  const find = (): FoundBug => (cached ??= runThatFinds(id));

  test(`is found by ${checker} in ${scenario}`, () => {
    expect(find().outcome.violation).toMatchObject({ checker, text: expect.stringMatching(/\S/) });
  });

  // No other campaign has this setup.
  if (plan !== undefined || parameters !== undefined)
    test("has a setup that is harmless without it", () => {
      const { options } = find();
      const key = JSON.stringify([scenario, options.seed, parameters, plan]);
      if (!soundRuns.has(key)) soundRuns.set(key, runSeed({ ...options, defects: [] }));
      expect(soundRuns.get(key).violation).toBeUndefined();
    });

  // Each checker restores its own violation, so one seeded bug per checker is enough.
  const isFirst = SEEDED_BUGS.find((other) => other.checker === checker).id === id;
  if (isFirst && scenarioNamed(scenario).checkers.some((one) => one.id === checker))
    test("has a violation that comes and goes with time, and that full scans find too", () => {
      expectViolationToTravel(find());
    });
});

function expectViolationToTravel({ options, outcome: { inputs, events, violation } }: FoundBug): void {
  const here = new CheckedWorld({ ...options, inputs });
  const { observer } = here.world;
  const scans = OF_RAFT_ALONE.test(violation.checker) ? undefined : addFullScans(here);
  const before = [0.9, 0.99, 1].map((part) => {
    here.runToEvent(Math.floor((events - 1) * part));
    return here.capture();
  });
  runToViolation(here, events, violation);
  const violated = here.capture();
  here.runToEvent(events * OVERRUN);
  const end = here.checks.states();
  if (scans !== undefined) expect(scans.states(), "after full scans").toEqual(end);
  here.world.observer = observer;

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
}

/** Adds a second set of checkers, which reads every process after each event. */
function addFullScans({ world, checks }: CheckedWorld): Checks {
  const scans = createChecks(world.scenario.checkers, world, world.scenario.whyExpected);
  // It has a buffer of its own, so that the first set goes on checking incrementally.
  const everything = new DirtyProcesses();
  world.observer = (node) => {
    checks.afterEvent(node);
    const { dirtyProcesses } = node;
    everything.noteAll();
    node.dirtyProcesses = everything;
    scans.afterEvent(node);
    node.dirtyProcesses = dirtyProcesses;
  };
  return scans;
}

/** The violation comes after the last event if an input causes it. */
function runToViolation(run: CheckedWorld, events: number, { atUs }): void {
  run.runToEvent(events);
  run.runUntil(atUs);
}
