// @vitest-environment happy-dom
// @module-tag slow
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";

test("the straggler makes seven workers wait, one backup worker ends that, and two stragglers are too many for it", async () => {
  const figure = await openFigure({ scenario: "straggler", startUs: 1_300_000, endUs: 1_400_000 });
  expect(figure.read().outcome.text).toBe(
    "Worker 1 is 4 times slower, so the others spend 75% of their time waiting: 2.5 updates a second.",
  );
  const backup = await figure.press();
  expect(backup.outcome.text).toMatch(/nobody waits: 10 updates a second instead of 2.5/);
  const discarded = backup.assigns.modes.map(({ workers }) =>
    workers.map(({ batches }) => batches.filter(({ isDiscarded }) => isDiscarded).length).join(""),
  );
  expect(discarded).toEqual(["00000000", "30000000", "00000000"]);
  expect((await figure.press()).outcome.text).toMatch(
    /72.5 updates a second, but from weights that are \d+ updates old/,
  );
  expect((await figure.press()).outcome.text).toMatch(
    /^2 workers .* even with a backup worker the others spend 75%/,
  );
});

test("without a straggler the backup mode still discards one gradient of each update, also after a seek", async () => {
  const figure = await openFigure({
    scenario: "straggler",
    parameters: { slowWorkers: 0 },
    startUs: 2_550_000,
  });
  const { assigns, outcome } = figure.read();
  const { workers, updatesUs } = assigns.modes[1];
  expect(outcome.tone).toBe("neutral");
  expect(workers.flatMap(({ batches }) => batches).filter((one) => one.isDiscarded)).toHaveLength(
    updatesUs.length,
  );
  figure.seek(3_000_000);
  expect(figure.seek(2_550_000).assigns).toEqual(assigns);
  // All eight first gradients arrive before the server has sent any new weights.
  const first = figure.seek(150_000).assigns.modes[1].workers.flatMap(({ batches }) => batches);
  expect(first.filter((one) => one.isDiscarded)).toHaveLength(1);
});
