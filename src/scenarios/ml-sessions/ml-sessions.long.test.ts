// Sessions on users' tables, and what model averaging leaves of an ensemble's gain.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { provideTableReader } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readSessions } from "./readings.ts";

provideTableReader(readTableTask);

const PENGUINS = readFileSync(new URL("../../ml/learning/data/penguins.csv", import.meta.url), "utf8");

function demonstration(parameters, table = "") {
  const options = optionsFor("ml-sessions", 1, { ...parameters, ...(table && { data: "table.csv" }) });
  const resources = { ...options.resources, "table.csv": new TextEncoder().encode(table) };
  const run = new Run({ ...options, resources, isLean: true });
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return readSessions(run.world.nodes);
}

describe("ml-sessions", { timeout: 120_000 }, () => {
  test.each([
    ["species", 0.9],
    ["body_mass_g", 0.7],
  ])("every kind completes on the penguins' %s", (target, least) => {
    const sessions = demonstration({ target }, PENGUINS);
    expect(sessions.map(({ status }) => status)).toEqual(Array(6).fill("completed"));
    expect(sessions[4].question).toContain(target);
    expect(sessions[5].result.score).toBeGreaterThan(least);
  });

  test("on a tiny table with one feature, only fusion fails", () => {
    const rows = Array.from({ length: 24 }, (_, i) => (i < 20 ? `${i % 7}.5,ok` : `${i}.5,fraud`));
    const sessions = demonstration({ target: "label", nodes: 1 }, ["amount,label", ...rows].join("\n"));
    expect(sessions.map(({ status, error }) => error ?? status)).toEqual(
      Array(6).fill("completed").with(2, "too_few_features"),
    );
  });

  test("agents that average their models disagree less", () => {
    const [own, shared] = [false, true].map((shareModels) => demonstration({ shareModels })[5].result);
    expect(shared.disagreement).toBeLessThan(0.75 * own.disagreement);
  });
});
