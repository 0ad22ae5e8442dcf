// Generated expressions give the same answers as the promtool on PATH, of either version.
// With RECORD_PROMTOOL=1 it also rewrites that version's file in recorded/.

import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { differences, promtoolAnswers, promtoolVersion } from "../../dev/testkit/promql/answers.ts";
import { CHOSEN, generated } from "../../dev/testkit/promql/cases.ts";

const RECORDED = CHOSEN.length + 300;

test("promtool gives the same values, labels and errors", () => {
  const { major, release } = promtoolVersion();
  const answers = [...promtoolAnswers([...CHOSEN, ...generated(1, 1_000)])];
  if (process.env["RECORD_PROMTOOL"] === "1") {
    const lines = [{ promtool: release }, ...answers.slice(0, RECORDED)].map(
      (one) => `${JSON.stringify(one)}\n`,
    );
    writeFileSync(new URL(`./recorded/promtool-${major}.jsonl`, import.meta.url), lines.join(""));
  }
  const withValues = answers.filter(([, all]) =>
    all.some((one) => one !== "error" && Object.keys(one).length > 0),
  );
  expect(withValues.length).toBeGreaterThan(500);
  // Other releases and processors round differently.
  expect(differences(answers, major, 1e-9)).toEqual([]);
});
