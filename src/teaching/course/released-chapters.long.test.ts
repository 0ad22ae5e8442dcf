// The chapters that teachers have downloaded keep their claims, their outcomes and their goals' verdicts. `-t "07-agents.md vote"` runs one figure.

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { verifyChapter, verifyFigure } from "./checker/verify-chapter.tsx";
import { claimsOf, figuresOf } from "./model/contents.ts";
import type { Facts } from "./model/facts.ts";
import { whyFalse } from "./model/judge-claim.ts";
import { createReport } from "./model/read-chapter.ts";
import { chapterOf } from "./testkit/chapters.ts";

const FOLDER = "fixtures/released/chapters";
const LONG = { timeout: 240_000 };

/** Its faults overlap, so its outcome is now the card of a timeline. No claim reads the former sentence. */
const REWORDED = "08-tuning.md restart";

const read = (path: string): string => readFileSync(`${FOLDER}/${path}`, "utf8");

describe.each(["290687c3", "0d05e623", "b7c025df"])("%s", (commit) => {
  for (const { file, figure, outcome, falseClaims, goal = [] } of JSON.parse(read(`${commit}/figures.json`)))
    test(`${file} ${figure}`, LONG, async () => {
      const chapter = chapterOf(read(`${commit}/${file}`), file);
      const claims = claimsOf(chapter);
      const { report, list } = createReport(file);
      const attempts: string[] = [];
      let atEnd: Facts;
      await verifyFigure(
        figuresOf(chapter).find(({ id }) => id === figure),
        claims.filter((claim) => claim.figure === figure),
        report,
        { onFacts: (_block, _atUs, facts) => (atEnd = facts), onAttempt: (text) => attempts.push(text) },
      );
      expect.soft(list()).toEqual([]);
      expect.soft(attempts).toEqual(goal);
      if (`${file} ${figure}` !== REWORDED)
        expect.soft([atEnd, ...atEnd.former].map((wording) => wording.outcome)).toContain(outcome);
      const passing = falseClaims
        .map((index: number) => claims[index])
        .filter(
          ({ check, words }) => whyFalse(check, words, atEnd, figuresOf(chapter)[0].edition) === undefined,
        );
      expect(passing).toEqual([]);
    });
});

test.each(readdirSync(`${FOLDER}/other-figures`))("other-figures %s", LONG, async (file) => {
  const { report: onRemark, list } = createReport(file);
  expect(await verifyChapter(chapterOf(read(`other-figures/${file}`), file), { onRemark })).toEqual([]);
  expect(list().filter((remark) => remark.includes("is not what the run gives"))).toEqual([]);
});

test("a “not” that passed with 0.5.0 gets only a warning for the words of 0.4.0", LONG, async () => {
  const text = read("other-figures/01-busy-morning.md").replace('"outcome:', '"not outcome:');
  const { report: onRemark, list } = createReport("1-a.md");
  expect(await verifyChapter(chapterOf(text), { onRemark })).toEqual([]);
  expect(list()).toEqual([expect.stringMatching(/warning: .* in the wording of 0\.4\.0/)]);
});

test("a built-in chapter may not quote former wording", LONG, async () => {
  const chapter = chapterOf(read("other-figures/01-busy-morning.md"));
  expect(await verifyChapter(chapter, { isBuiltIn: true })).toEqual([
    expect.stringContaining("filled the queues"),
  ]);
});

test("a chapter that names 0.7.0 may not quote former wording", LONG, async () => {
  const naming = (release: string) =>
    chapterOf(read("other-figures/01-busy-morning.md").replace("---\n", `---\nmabeam_release: ${release}\n`));
  expect(await verifyChapter(naming("0.6.0"))).toEqual([]);
  expect(await verifyChapter(naming("0.7.0"))).toEqual([expect.stringContaining("filled the queues")]);
});
