import { expect, test } from "vitest";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";

test("a view that watched the tree start knows every child's incarnations", () => {
  const run = openRun("supervision-strategies", 42);
  const view = createSupervisionView();
  const at = "n1/root/one_for_one/b";
  for (let step = 0; step < 60; step++) {
    run.advance(100_000, 3);
    view.render(run, {}, { at });
  }
  run.advance(100_000, Number.POSITIVE_INFINITY);
  run.world.take({ kind: "kill_process", target: view.render(run, {}, { at }).rows[at].pid, reason: "kill" });
  run.advance(200_000, Number.POSITIVE_INFINITY);
  expect(view.render(run, {}, { at }).focus.incarnations).toHaveLength(2);
});
