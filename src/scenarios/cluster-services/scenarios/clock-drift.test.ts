import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

function violated(plan: readonly string[], defects: readonly string[] = []): string | undefined {
  const inputs = scriptOf(plan.join("\n"));
  const run = new Run({
    ...optionsFor("shared-press", 1, { printMs: 5_000 }),
    isLean: true,
    inputs,
    defects,
  });
  run.advance(7_000_000, Number.POSITIVE_INFINITY);
  return run.checks.firstViolation?.checker;
}

const onAll = (line: (node: string) => string): string[] => ["n1", "n2", "n3"].map(line);

test("a timer that was set before a change of drift is not a missed lease", () => {
  const plan = onAll((node) => `at 1.5 s: set the clock of ${node}, drift -900000 ppm for 1 s`);
  expect(violated(plan)).toBeUndefined();
});

test("a lease that is ignored is still seen on a drifting clock", () => {
  const plan = [
    ...onAll((node) => `at 2 s: set the clock of ${node}, drift 100000 ppm`),
    ...onAll((node) => `at 2 s: cut off ${node}`),
  ];
  expect(violated(plan, ["lock_ignores_lease"])).toBe("lock_lease");
});
