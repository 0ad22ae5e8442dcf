// @module-tag slow
// Our answers against those recorded from promtool of both versions. promtool.long.test.ts records them.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { differences } from "#testing/testkit/promql/answers.ts";
import { CHOSEN } from "#testing/testkit/promql/cases.ts";

function recorded(version: number) {
  const text = readFileSync(new URL(`./recorded/promtool-${version}.jsonl`, import.meta.url), "utf8");
  return new Map(
    text
      .trim()
      .split("\n")
      .slice(1)
      .map((line) => JSON.parse(line)),
  );
}

test.each([2, 3])("values, labels and errors are those of Prometheus %i", (version) => {
  const answers = recorded(version);
  expect(CHOSEN.filter((expr) => !answers.has(expr))).toEqual([]);
  expect(differences(answers, version)).toEqual([]);
});

test("the recorded answers tell the versions apart", () => {
  expect(differences(recorded(3), 2).length).toBeGreaterThan(50);
});
