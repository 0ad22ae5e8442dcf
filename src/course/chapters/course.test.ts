// What the chapters must contain. course.long.test.ts runs their figures and programs.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { CHAPTERS } from "#catalog/chapters.ts";
import { LABS } from "#catalog/labs.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { releasedPath } from "#testing/testkit/released.ts";
import { writeGuess } from "../questions/model/guess.ts";
import { listOptions } from "../questions/model/question.ts";
import { blocksOf, figuresOf, partsOf, passagesOf, withholdAnswers } from "./model/contents.ts";
import { NOT_BEGUN, standingIn } from "./model/progress.ts";
import { wordsOf } from "./model/prose.ts";
import { BUILT_IN, CHOSEN, chapterOf, reviewChapter, unexplainedTerms } from "./testkit/chapters.ts";

describe.each(CHOSEN)("chapter $id", (chapter) => {
  test("is complete, and names only what exists", () => {
    expect(reviewChapter(chapter).join("\n")).toBe("");
  });

  test("explains each term of the glossary before it uses it", () => {
    expect(unexplainedTerms(chapter).join("\n")).toBe("");
  });
});

test.skipIf(process.env["CHAPTER"])("each lab has one card", () => {
  const idsOf = (all: readonly { id: string }[]) => all.map(({ id }) => id).sort();
  expect(CHAPTERS.flatMap(({ labs }) => labs).sort()).toEqual(idsOf(LABS));
});

// These are rules of the built-in course, which do not bind a teacher's chapter.
describe.skipIf(process.env["CHAPTER"])("the course", () => {
  const termsOf = (chapter) =>
    partsOf(chapter).flatMap((part) =>
      part.kind === "strong" && part.colour === undefined ? wordsOf(part.parts) : [],
    );

  test("accepts a teacher's chapter that relies on the sections and terms of release 0.3.0", () => {
    const file = releasedPath("42dbeada", "files/11-night-shift.md");
    const more =
      "A registry, a batch size, a quorum, a study and [VCG](#/course/agents/sharing-what-is-scarce).";
    const chapter = chapterOf(`${readFileSync(file, "utf8")}\n${more}\n`, file);
    expect([...reviewChapter(chapter), ...unexplainedTerms(chapter)]).toEqual([]);
  });

  test.each(BUILT_IN)("still explains every term of $id when it is printed without answers", (chapter) => {
    const withheld = chapter.sections
      .flatMap(({ blocks }) => withholdAnswers(blocks))
      .flatMap((step) => step.withheld);
    expect(termsOf({ lead: withheld, sections: [] })).toEqual([]);
  });

  test.each(BUILT_IN)(
    "shows the goals of $id without a prediction, and names what they measure",
    (chapter) => {
      const inView = chapter.sections
        .flatMap(({ blocks }) => withholdAnswers(blocks))
        .map(({ block }) => block);
      for (const figure of figuresOf(chapter).filter(({ goal }) => goal)) {
        expect(inView.includes(figure), figure.id).toBe(true);
        for (const { check, words, measure } of figure.goal.conditions)
          expect(measure !== undefined, words).toBe(
            ["count", "result"].includes(check.kind) || check.text.includes("#"),
          );
      }
    },
  );

  test.each(BUILT_IN)("has no code in $id that cannot be run and opened in the Playground", (chapter) => {
    expect(blocksOf(chapter).filter(({ kind }) => kind === "listing")).toEqual([]);
  });

  test.each(BUILT_IN)("ends $id with sources that can be looked up", ({ sections }) => {
    expect(sections.at(-1).id).toBe("sources");
    const sources = sections.at(-1).blocks.flatMap(passagesOf);
    expect(sources.length).toBeGreaterThanOrEqual(2);
    for (const parts of sources) {
      const hasLink = parts.some((part) => part.kind === "link" && part.href.startsWith("https://"));
      const hasTitleAndYear =
        parts.some(({ kind }) => kind === "emphasis") && /, \d{4}\./.test(wordsOf(parts));
      expect(hasLink || hasTitleAndYear, wordsOf(parts)).toBe(true);
    }
  });

  test.each(BUILT_IN)("keeps the released link to the further exercises of $id", ({ sections, moved }) => {
    expect([...sections.map(({ id }) => id), ...moved.keys()]).toContain("further-exercises");
  });

  const choices = BUILT_IN.flatMap(blocksOf).flatMap(({ kind, id, question }) =>
    kind === "predict" && question.kind === "one" ? { id, question } : [],
  );

  test("has no position that gives away the answers", () => {
    const byChance = choices.reduce((sum, { question }) => sum + 1 / question.options.length, 0);
    for (const position of [0, 1, -1]) {
      const wins = choices.filter(
        ({ question }) => listOptions(question).at(position).index === question.right[0],
      ).length;
      expect(Math.abs(wins / byChance - 1), `position ${position} wins ${wins} times`).toBeLessThan(0.25);
    }
  });

  test.each([
    [
      "agents",
      "agents-that-learn a-vote-on-a-value votes-with-weights votes-in-groups when-the-messenger-lies earning-trust sharing-what-is-scarce",
    ],
    [
      "tuning",
      "searching-together giving-up-early measuring-with-noise after-the-vote the-whole-loop write-the-guard",
    ],
  ])("keeps the links and the progress of %s from release 0.3.0", (id, released) => {
    const entry = CHAPTERS.find((one) => one.id === id);
    const isDone = (read) => standingIn(entry, { ...NOT_BEGUN, read, solved: ["guard"] }, () => true).isDone;
    const ids = released.split(" ");
    expect(entry.sections.flatMap((one) => [one.id, ...(one.formerIds ?? [])])).toEqual(
      expect.arrayContaining(ids),
    );
    expect(isDone(ids)).toBe(true);
    expect(isDone(ids.slice(1))).toBe(false);
    expect(isDone(entry.sections.map((one) => one.id)), "a new reader must predict").toBe(false);
  });

  test.each([
    [
      "agents",
      "what-runs-on-a-node why-agents-disagree change-the-team-and-the-protocol earning-trust further-exercises sources",
      "sides consent bids needed",
      "change-the-team-and-the-protocol",
    ],
    [
      "tuning",
      "from-telemetry-to-a-trial measuring-with-noise the-vote-and-the-log probation-and-rollback write-the-guard further-exercises sources",
      "overload comeback suspect",
      "from-telemetry-to-a-trial",
    ],
  ])(
    "keeps the links, the progress and the met goal of %s from release 0.6.0",
    (id, ids, asked, withGoal) => {
      const entry = CHAPTERS.find((one) => one.id === id);
      const read = ids.split(" ");
      const answers = Object.fromEntries(asked.split(" ").map((prediction) => [prediction, "1"]));
      const solved = ["guard", "goal:proposal", "goal:surge"];
      const standing = standingIn(
        entry,
        { ...NOT_BEGUN, read, answers, solved },
        (lab) => lab === "voting-policy",
      );
      expect(entry.sections.flatMap((one) => [one.id, ...(one.formerIds ?? [])])).toEqual(
        expect.arrayContaining(read),
      );
      const required = entry.sections.filter(({ isOptional }) => !isOptional);
      expect(required.flatMap(({ predictions }) => predictions)).toEqual(Object.keys(answers));
      expect(standing).toEqual({
        isDone: true,
        doneSections: required.map((one) => one.id),
        sectionsWithGoalsMet: [withGoal],
      });
    },
  );

  test("ends the autoscaler exercise with the gallery's example", () => {
    const chapter = BUILT_IN.find(({ id }) => id === "tuning");
    const { solution, given } = figuresOf(chapter).find(({ id }) => id === "autoscaler").code;
    const example = readFileSync("examples/agents/autoscaler.ex", "utf8");
    // The chapter's agents also keep the number of workers in their state, where the goal reads it.
    expect(example).toContain(solution.replaceAll(/workers: \w+, /g, ""));
    expect(example.slice(example.indexOf("defmodule App do")).trim()).toBe(given.trim());
  });

  test("links to the dashboard with the settings of the figure that it continues", () => {
    const chapter = BUILT_IN.find(({ id }) => id === "agents");
    const { scenario, parameters } = figuresOf(chapter).find(({ id }) => id === "vote");
    const { preset } = SCENARIO_OUTLINES.find(({ id }) => id === scenario);
    const { href } = partsOf(chapter).find((part) => part.href?.includes("lens=coordination"));
    const settings = Object.entries({ ...preset, ...parameters }).map((entry) => entry.join(":"));
    expect(/set=([^&]+)/.exec(href)[1].split(";").sort()).toEqual(settings.sort());
  });

  test("still takes the right answers that release 0.3.0 stored as right", () => {
    expect(
      Object.fromEntries(choices.map(({ id, question }) => [id, writeGuess(question, question.right)])),
    ).toMatchObject({
      ...{ double: "2", rest: "2", "fourth-crash": "2", faster: "1", stock: "2", backwards: "2" },
      ...{ pause: "2", pace: "2", longer: "2", cut: "2" },
    });
  });
});
