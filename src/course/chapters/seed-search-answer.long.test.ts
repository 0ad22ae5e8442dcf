// The chapter "Finding bugs" asks how many seeds a search takes, which no single figure can check.
import { expect, test } from "vitest";
import { searchSerially } from "#analysis/experiments/seed-search-alone.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { gradeAnswer } from "../questions/model/grade.ts";
import { blocksOf } from "./model/contents.ts";
import { BUILT_IN } from "./testkit/chapters.ts";

test("the mean of twelve seed searches counts as the right answer", { timeout: 300_000 }, () => {
  const scenario = "green-for-years";
  const plan = {
    scenario,
    defects: ["raft_small_quorum"],
    parameters: {},
    strikes: "few",
    checker: "raft_commit_durable",
    count: 100,
  };
  const searches = Array.from({ length: 12 }, (_, i) =>
    searchSerially(scenarioNamed(scenario), { ...plan, first: 1 + 100 * i }, {}),
  );
  const { question } = BUILT_IN.flatMap(blocksOf).find(({ id }) => id === "tried");
  expect(gradeAnswer(question, sumBy(searches, ({ seeds }) => seeds) / searches.length).isRight).toBe(true);
});
