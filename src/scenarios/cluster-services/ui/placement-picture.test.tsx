// @vitest-environment happy-dom
// @module-tag slow
// The platform's Cluster page on a real run.

import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";

test("after a partition, the minority's agents have moved and left fenced copies", async () => {
  const figure = await openFigure({
    scenario: "platform",
    page: "cluster",
    parameters: { agentsPerNode: 1, taskEveryMs: 1_000 },
    startUs: 1_000_000,
  });
  const before = textsOf(figure.read());
  expect(before.filter((text) => /^agent_/.test(text))).toHaveLength(5);
  expect(before.filter((text) => /^(cut off|moved|fenced)/.test(text))).toEqual([]);
  const after = textsOf(await figure.press(8_000_000));
  const count = (pattern: RegExp): number => after.filter((text) => pattern.test(text)).length;
  expect([/^cut off$/, /^moved/, /^fenced$/, /^leader$/].map(count)).toEqual([2, 2, 2, 1]);
  const loads = after.filter((text) => /^\d+ (agents?|stale)$/.test(text));
  expect(loads.slice(3)).toEqual(["1 stale", "1 stale"]);
  expect(loads.slice(0, 3).reduce((sum, text) => sum + Number.parseInt(text, 10), 0)).toBe(5);
});
