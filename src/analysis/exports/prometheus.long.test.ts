// @module-tag promtool
// Prometheus's own linter accepts the base-unit export of every scenario. Needs `promtool` on PATH.

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import type { Run } from "../run/run.ts";
import { exportRun } from "./exports.ts";

const UNTIL_US = 20_000_000;
/** The export reads the metrics at the end, and neither invariants nor samples. */
const UNOBSERVED = { checks: false, isLean: true };

/** Returns the text that was checked. */
function expectAccepted(run: Run): string {
  run.advance(UNTIL_US, Number.POSITIVE_INFINITY);
  const file = exportRun(run, "prometheus-base-units");
  if (!file.ok) throw new Error(file.error);
  const { error, status, stdout, stderr } = spawnSync("promtool", ["check", "metrics"], {
    input: file.value.text,
    encoding: "utf8",
  });
  if (error !== undefined) throw new Error(`cannot run promtool, which must be on PATH: ${error.message}`);
  expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: "" });
  return file.value.text;
}

test.each(SCENARIOS.map(({ id }) => id))("promtool check metrics accepts %s", (id) => {
  expectAccepted(openRun(id, 42, UNOBSERVED));
});

test("promtool check metrics accepts learning-cluster at its default parameters, which add the accuracy gauge", () => {
  const text = expectAccepted(
    openRun("learning-cluster", 42, { ...optionsFor("learning-cluster", 42, {}), ...UNOBSERVED }),
  );
  expect(text).toContain("mabeam_agents_accuracy_ratio");
});
