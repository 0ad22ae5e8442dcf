import { expect, test } from "vitest";
import { openRun, optionsFor } from "../../../../dev/testkit/sim/open-run.ts";

const inputsOn = (target) => [
  { atUs: 1_000_000, action: { kind: "freeze", target } },
  { atUs: 1_500_000, action: { kind: "rollback", target } },
];

test.each([
  ["two-halves", "learning_rate"],
  ["seven-trainers", "batch_size"],
])("%s reports a freeze and a rollback as skipped", (id, variable) => {
  const run = openRun(id, 42, { inputs: inputsOn(variable) });
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  expect(run.skipped.map(({ reason }) => reason)).toEqual(
    Array(2).fill("this scenario takes only proposals"),
  );
});

test("such a run keeps the hash that the released version gave it", () => {
  const run = openRun("two-halves", 42, {
    ...optionsFor("two-halves", 42, {}),
    inputs: inputsOn("learning_rate"),
  });
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  expect(run.world.hash()).toBe("20e0c20f48e8d860");
});
