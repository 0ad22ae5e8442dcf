// The seeded bugs that no scenario of the catalog can show, each with a small feature of a user.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "#api/options.ts";
import { loadCode } from "#api/user-code/load.ts";
import { TUNING_BUGS } from "../model/index.ts";

const fixture = (name: string): string => readFileSync(`fixtures/tuning/${name}.ts`, "utf8");

/** The sound loop may take this much longer to reach the verdict that the bug has got wrong. */
const OVERRUN_US = 4_000_000;

test.each([
  {
    bug: TUNING_BUGS.ignoresUnfinished,
    checker: "tuning_win_hides_no_harm",
    words: "fewer requests",
    // Without its SLO, the harm of a short deadline shows only in the number of requests that end.
    text: fixture("fail-fast").replace(/^ *(recordOutcome\(|objectives:).*$/gm, ""),
  },
  {
    bug: TUNING_BUGS.judgesWarmUp,
    checker: "tuning_judges_lasting_effect",
    words: "warming up",
    // Only a larger cache starts cold, so the return to the old size does not reveal the warm-up.
    text: fixture("warm-up")
      .replace("40 * cold", "(size > 16 ? 80 * cold : 0)")
      .replace("80, 120", "95, 105"),
  },
  {
    bug: TUNING_BUGS.forgetsDirection,
    checker: "tuning_search_learns",
    words: "does not continue",
    // From the end of both ranges, the joint step is the third trial.
    text: fixture("coupled-live").replaceAll("min: 1,", "min: 2,").replace("80, 120", "95, 105"),
  },
])("$checker finds $bug, and holds without it", async ({ bug, checker, words, text }) => {
  const parameters = { nodes: 3 };
  const scenario = await openScenario(loadCode({ fileName: "own.ts", text }), parameters);
  const violationWith = (defects: readonly string[], untilUs: number) => {
    const run = new Run({ ...settingsOf(scenario, { seed: 1, parameters }), defects });
    run.advance(untilUs, Number.POSITIVE_INFINITY);
    return run.checks.firstViolation;
  };
  const violation = violationWith([bug], 60_000_000);
  expect(violation).toMatchObject({ checker, text: expect.stringContaining(words) });
  expect(violationWith([], Math.max(14_000_000, violation.atUs + OVERRUN_US))).toBeUndefined();
});
