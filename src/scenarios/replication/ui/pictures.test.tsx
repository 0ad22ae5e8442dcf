// @vitest-environment happy-dom
// @module-tag slow
// The pictures of the box offices on real runs.

import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";

const options = { scenario: "last-seats", startUs: 1_500_000 };

test("in a partition, Raft refuses the minority's buyers and the counters oversell", async () => {
  const figure = await openFigure({
    ...options,
    parameters: { seats: 8, peoplePerSecond: 4 },
    startUs: 700_000,
  });
  const after = await figure.press(4_000_000);
  const { majority, minority, sales } = after.assigns;
  const refused = minority.refused.raft_log;
  const oversold = majority.sold.merged_counters + minority.sold.merged_counters - 8;
  expect(minority.names).toEqual(["n4", "n5"]);
  expect(Math.min(minority.refused.raft_log, oversold)).toBeGreaterThan(1);
  expect([sales.protocols.raft_log.tooMany, minority.refused.merged_counters]).toEqual([0, 0]);
  expect(after.outcome.text).toContain(
    `refuse ${refused} buyers, or go on selling: ${oversold} seats oversold`,
  );
  expect(textsOf(after)).toContain(`refused ${minority.refused.raft_log}`);
  // Each seat that is sold twice is marked with a 2.
  expect(textsOf(after).filter((text) => text === "2")).toHaveLength(oversold);
  expect((await figure.press(100_000)).action.label).toBe("Start again, and cut off n4 and n5");
});

test("before any fault, a buyer who gave up waiting is no warning", async () => {
  const reading = (await openFigure({ scenario: "last-seats", seed: 42, startUs: 6_000_000 })).read();
  expect(reading.assigns.majority.refused.raft_log).toBe(1);
  expect(reading.outcome).toEqual({
    tone: "neutral",
    text: "5 connected box offices sell 16 seats, and neither design has oversold. With Raft, 1 buyer gave up waiting.",
  });
  expect(textsOf(reading)).not.toContain("1 buyer refused");
});

test("the partition is not blamed for a buyer whom the majority refused", async () => {
  const after = await (await openFigure({ ...options, seed: 42 })).press(8_500_000);
  const { majority, minority } = after.assigns;
  expect([majority.refused.raft_log, minority.refused.raft_log]).toEqual([1, 6]);
  expect(after.outcome.text).toContain("those offices either refuse 6 buyers");
});

test("whenever it is pressed, the button leaves all participants locked; the restart aborts the sale", async () => {
  const figure = await openFigure({ ...options, page: "two-phase-commit" });
  expect(figure.read().assigns.sale).toMatchObject({ decision: "commit", votes: { length: 4 } });
  const blocked = await figure.press(1_500_000);
  expect(blocked.outcome.text).toMatch(/^n\d, n\d, n\d and n\d voted yes and cannot reach the coordinator/);
  expect(textsOf(blocked).filter((text) => text.startsWith("locked for 1.5\u00a0s"))).toHaveLength(4);
  expect(textsOf(blocked)).toContain("crashed before it decided");
  expect((await figure.press(500_000)).outcome.text).toMatch(/^All had voted yes, but n\d had not decided/);
});

test("a sale that not all have voted for is no moment to crash its coordinator", async () => {
  const inputs = [{ atUs: 1_500_000, action: { kind: "partition", target: "network", group: ["n5"] } }];
  const figure = await openFigure({ ...options, page: "two-phase-commit", inputs, startUs: 4_000_000 });
  const { sale, inDoubt } = figure.read().assigns;
  expect(Math.max(...sale.lockedUs)).toBeGreaterThan(1_600_000);
  expect(inDoubt.atUs).toBeLessThan(1_600_000);
});

test("the picture says when the coordinator awaits the votes", async () => {
  const parameters = { seats: 200, peoplePerSecond: 10, patienceMs: 2_000 };
  const figure = await openFigure({
    scenario: "last-seats",
    seed: 1,
    page: "two-phase-commit",
    parameters,
    startUs: 3_091_000,
  });
  expect(textsOf(figure.read())).toContain("awaits the votes");
});
