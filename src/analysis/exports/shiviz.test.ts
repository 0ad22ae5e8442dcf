// ShiViz reads one event per line, whatever text the user put into the run.

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { SHIVIZ_LINE, writeShiviz } from "./shiviz.ts";

test("line breaks in a value do not split its event", () => {
  const run = openRun("learning-cluster", 5);
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  giveInput(run.world, { kind: "propose", target: "learning_rate", value: "one\ntwo\r\n\u2028three" });
  run.advance(1_100_000, Number.POSITIVE_INFINITY);
  const lines = writeShiviz(run).trimEnd().split("\n").slice(2);
  const pattern = new RegExp(`^${SHIVIZ_LINE}$`);
  expect(lines.filter((line) => !pattern.test(line))).toEqual([]);
  expect(lines.filter((line) => / outside .*one.*two.*three/.test(line))).toHaveLength(1);
});
