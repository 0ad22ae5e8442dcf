// Prometheus's own linter accepts the base-unit export of every scenario. Needs `promtool` on PATH.

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { openRun } from "../../testkit/sim/open-run.ts";
import { SCENARIOS } from "../scenarios/index.ts";
import { exportRun } from "./exports.ts";

const UNTIL_US = 20_000_000;

test.each(SCENARIOS.map(({ id }) => id))("promtool check metrics accepts %s", (id) => {
  const run = openRun(id, 42);
  run.advance(UNTIL_US, Number.POSITIVE_INFINITY);
  const file = exportRun(run, "prometheus-base-units");
  if (!file.ok) throw new Error(file.error);
  const { error, status, stdout, stderr } = spawnSync("promtool", ["check", "metrics"], {
    input: file.value.text,
    encoding: "utf8",
  });
  if (error !== undefined) throw new Error(`cannot run promtool, which must be on PATH: ${error.message}`);
  expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: "" });
});
