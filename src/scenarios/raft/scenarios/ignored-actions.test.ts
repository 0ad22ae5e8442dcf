import { expect, test } from "vitest";
import { nodeLanes } from "#testing/testkit/node-lanes.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";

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

test("no process sees them", () => {
  const [ignored, untouched] = [inputsOn("learning_rate"), []].map((inputs) => {
    const run = openRun("two-halves", 42, { inputs });
    run.advance(2_000_000, Number.POSITIVE_INFINITY);
    return run.world.nodes.map(nodeLanes);
  });
  expect(ignored).toEqual(untouched);
});
