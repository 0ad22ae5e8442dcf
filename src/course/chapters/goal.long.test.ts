// A teacher's goal, with checks of text and with the manual's checks of results. course.long.test.ts runs the built-in goals at both ends.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { renderingWarnings } from "./checker/rendering.ts";
import { entryOf, figuresOf } from "./model/contents.ts";
import { judgeCondition, verdictText } from "./model/judge-goal.ts";
import { NOT_BEGUN, standingIn } from "./model/progress.ts";
import { readChapter } from "./model/read-chapter.ts";
import { BUILT_IN, chapterOf } from "./testkit/chapters.ts";
import { verifyChapter } from "./testkit/verify.ts";

const GUIDE = readFileSync("docs/writing-chapters.md", "utf8");
const EXAMPLE = readFileSync("src/course/chapters/testkit/text-goal.md", "utf8").trim();
const TEXT = `---\ntitle: T\nsummary: S\nminutes: 1\n---\n## A\n${EXAMPLE}\n`;

async function mistakesIn(text: string, options = {}): Promise<string> {
  const chapter = readChapter("1-t.md", text);
  return chapter.ok ? (await verifyChapter(chapter.value, options)).join("\n") : chapter.error;
}

test("a goal can search text, and each value can be listed with its measurements", async () => {
  const lines: string[] = [];
  expect(await mistakesIn(TEXT, { isBuiltIn: true, onAttempt: (line) => lines.push(line) })).toBe("");
  expect(lines).toHaveLength(4);
  expect(lines[1]).toBe("goal sleep with sleepMs = 50: Missed. Failed runs: 5 | Met. Finished runs: 145");
});

test.each([
  [
    "set: sleepMs = 50",
    "set: sleepMs = 200",
    /:7: the goal is already met at the start, with sleepMs = 200$/,
  ],
  ["solution: sleepMs = 200", "solution: sleepMs = 50", /:16: .* misses “No run fails”: .*5 failed”$/],
  ["solution: sleepMs = 200", "solution: sleepMs = 140", /:21: 140 is not among the control's values/],
  ["solution: sleepMs", "solution: sleep", /:21: there is no control “sleep”/],
  ["set: sleepMs = 50", "", /:13: add “set: sleepMs = …”/],
  ["400", "4000", /:13: the figure cannot run with sleepMs = 4000: .*at most 2000/],
  ["400", "1,000", /:13: .*without a comma/],
  ["400", "400 ms", /:13: write the values without a unit/],
  ["25, 50, 200, 400", "25 to 400", /:13: a control needs 2 to 20 values/],
  ["Sleep (ms): ", "", /:13: write a control such as/],
  [/sleepMs/g, "sleep", /:7: true-tests has no parameter "sleep"/],
  [/control:.*/, "", /:7: a figure with a goal needs/],
  ["tests, fewer", "tests or fewer", /:14: “ends” needs two labels/],
  ["check: shows: of which # failed", "", /:15: this “goal:” needs a “check:”/],
  ["goal: No run fails", "", /:16: each “check:” comes after its own “goal:”/],
  [
    "goal: No run fails",
    "measure: Runs\ngoal: No run fails",
    /:15: each “measure:” comes after its own “check:”/,
  ],
  ["check: shows", "check: at 9 s, shows", /:16: the time of this check/],
  ["shows: of which # failed", "not invariants: typo", /:16: the run has no “typo”/],
  ["of which #", "of wich #", /:16: .*found nothing; the goal needs an update/],
  ["from: 0.5 s", "plan: at 1 s: pause n1 for $gap ms", /:10: there is no control “gap”/],
])("writing %s as “%s” is reported at its line", async (from, to, expected) => {
  expect(await mistakesIn(TEXT.replace(from, () => to))).toMatch(expected);
});

test("a goal reads the results that an example of a user's agents declares", async () => {
  const goal = readFileSync("src/course/chapters/testkit/example-goal.md", "utf8");
  const lines: string[] = [];
  expect(await mistakesIn(TEXT.replace(EXAMPLE, goal), { onAttempt: (line) => lines.push(line) })).toBe("");
  expect(lines.map((line) => /: (Met|Missed)/.exec(line)[1])).toEqual(["Met", "Met", "Missed"]);
});

test("the manual's goal reads results by their ids, whatever letters those have", async () => {
  const lines: string[] = [];
  const [goal] = /```figure queue.*?```/s.exec(GUIDE);
  const text = TEXT.replace(EXAMPLE, goal);
  expect(await mistakesIn(text, { isBuiltIn: true, onAttempt: (line) => lines.push(line) })).toBe("");
  expect(lines[0]).toBe("goal queue with callsPerSecond = 4: Met. Mean wait: 0 s | Missed. Answers: 31");
  expect(lines[3]).toMatch(/= 16: Missed. Mean wait: \d\.\d\d? s \| Met/);
  expect(await mistakesIn(text.replace("calls/wait", "wait"))).toMatch(
    /no “wait”; there are calls\/timed_out/,
  );
  const [figure] = figuresOf(chapterOf(text.replace("calls/answered", "fairness/Jain's index")));
  const results = [{ id: "fairness/Jain's index", unit: "", value: 2_000 }];
  expect(
    judgeCondition(figure.goal.conditions[1], { outcome: "", shows: [], story: [], violated: [], results })
      .isMet,
  ).toBe(true);
});

test("the manual's claims hold", async () => {
  const [figure] = /```figure counters.*?```/s.exec(GUIDE);
  const claims = GUIDE.match(/^.*\(claim:counters .*/gm);
  expect(claims).toHaveLength(3);
  expect(await mistakesIn(TEXT.replace(EXAMPLE, `${figure}\n\n${claims.join("\n")}`))).toBe("");
});

test.each([
  ["At most 2% fail", "failed", 29.43396, "Missed. Failed runs: 29.4%"],
  ["At most 2% fail", "failed", 2.0004, "Missed. Failed runs: 2.0004%"],
  ["At most 2000 fail", "failed", 1234.56, "Met. Failed runs: 1235"],
  ["Hardly any fail", "failed < 1%", 0.25, "Met. Failed runs: 0.25%"],
])("“%s” with “result: %s” shows %d as “%s”", (words, check, value, expected) => {
  const [{ goal }] = figuresOf(
    chapterOf(TEXT.replace(/No run fails\n.*/, `${words}\ncheck: result: ${check}`)),
  );
  const facts = {
    outcome: "",
    shows: [],
    story: [],
    violated: [],
    results: [{ id: "failed", unit: "%", value }],
  };
  expect(verdictText(judgeCondition(goal.conditions[0], facts))).toBe(expected);
});

test("the check warns of bad TeX in the name of a measurement", () => {
  const chapter = chapterOf(TEXT.replace("Failed runs", "Runs $\\oops$"));
  expect(renderingWarnings(chapter, () => undefined)).toEqual([expect.stringContaining("oops")]);
});

test("a second control can be a value in the plan", async () => {
  const second = "control: Pause: gap = 1, 3000\nset: gap = 3000\nplan: at 1 s: pause n1 for $gap ms";
  const solvedBy = (gap) => mistakesIn(TEXT.replace("because", `${second}\nsolution: gap = ${gap}\nbecause`));
  expect(await solvedBy(1)).toBe("");
  expect(await solvedBy(3000)).toContain("gap = 3000 misses “At least 30 runs finish”");
});

test.each([
  ["25, 50, 200, 400", 1],
  ["10, 25, 50, 200, 400", 0],
])("of the values %s, the middle meets %i goal", async (values, count) => {
  const met: unknown[] = [];
  await mistakesIn(TEXT.replace("25, 50, 200, 400", values), { onMetInMiddle: (block) => met.push(block) });
  expect(met).toHaveLength(count);
});

test("at least eight chapters have a goal, and a built-in goal may not be met at an end", async () => {
  const withGoals = BUILT_IN.filter((chapter) => figuresOf(chapter).some(({ goal }) => goal));
  expect(withGoals.length).toBeGreaterThanOrEqual(8);
  const oneSided = TEXT.replace(", 400", "");
  expect(await mistakesIn(oneSided)).toBe("");
  expect(await mistakesIn(oneSided, { isBuiltIn: true })).toContain("the two ends");
});

test.each([
  ["took 950 ms", "Met. Wait: 950 ms"],
  ["took 1.2\u00a0s", "Met. Wait: 1200 ms"],
  ["took 2\u00a0000 ms", "Missed. Wait: 2000 ms"],
  ["still waiting", "Missed. It did not happen."],
])("a condition reads “%s”", (outcome, expected) => {
  const text = TEXT.replace(
    /No run fails\n.*\n.*/,
    "At most 1500 ms\ncheck: outcome: took # ms\nmeasure: Wait",
  );
  const [{ goal }] = figuresOf(chapterOf(text));
  const verdict = judgeCondition(goal.conditions[0], {
    outcome,
    shows: [],
    story: [],
    violated: [],
    invariants: [],
  });
  expect(verdictText(verdict)).toBe(expected);
});

test.each([
  [[2], "Fewer than 3 fail", "Failures stay below three", "Under 3 fail", "Failures < 3"],
  [[2, 3], "No more than 3 fail", "Not more than 3", "Up to 3", "Within 3", "Failures≤3", "3 or fewer fail"],
  [[3, 4], "No fewer than 3 fail", "Not less than 3", "Failures >= 3", "3 runs or more"],
  [[4], "Over 3 fail", "Failures rise above 3", "Failures > 3"],
  [[3], "Exactly 3 fail", "After the failover 3 fail"],
])("of 2, 3 and 4 failures, %j meet “%s”", (expected, ...wordings) => {
  for (const words of wordings) {
    const [{ goal }] = figuresOf(chapterOf(TEXT.replace("No run fails", words)));
    const facts = (count) => ({
      outcome: "",
      shows: [`of which ${count} failed`],
      story: [],
      violated: [],
      invariants: [],
    });
    const met = [2, 3, 4].filter((count) => judgeCondition(goal.conditions[0], facts(count)).isMet);
    expect(met, words).toEqual(expected);
  }
});

test("a condition with “not” is met while its text is absent, and a check that cannot be made is never met", () => {
  const isMet = (check, facts) => {
    const [{ goal }] = figuresOf(chapterOf(TEXT.replace(/No run fails\n.*\n.*/, `Calm\ncheck: ${check}`)));
    return judgeCondition(goal.conditions[0], {
      outcome: "",
      shows: [],
      story: [],
      violated: [],
      invariants: [],
      ...facts,
    }).isMet;
  };
  expect(isMet("not story: gave up", { story: ["Restarted b."] })).toBe(true);
  expect(isMet("not story: gave up", { story: ["Root gave up."] })).toBe(false);
  expect(isMet("not story: gave up", { story: [], violated: [], isStoryCut: true })).toBe(false);
});

test("a chapter that was done before it had a goal stays done", () => {
  const standing = (solved) =>
    standingIn(entryOf(chapterOf(TEXT)), { ...NOT_BEGUN, read: ["a"], solved }, () => false);
  expect(standing(["sleep"])).toEqual({ isDone: true, doneSections: ["a"], sectionsWithGoalsMet: [] });
  expect(standing(["goal:sleep"]).sectionsWithGoalsMet).toEqual(["a"]);
});

test.each([
  ["goal: No lease is lost\ncheck: count: lost its lease", true],
  ["goal: It holds\ncheck: not shows: lost its lease", true],
  // Only the shortest sleep, which is neither the start nor the solution, gives this number.
  ["goal: It holds\ncheck: not shows: Runs with a sleep: 265", false],
  ["goal: It holds\ncheck: invariants: hold", false],
])("%j has a text that never occurs: %s", async (condition, isUnmatched) => {
  const text = TEXT.replace("solution:", `${condition}\nsolution:`);
  const remarks: string[] = [];
  expect(await mistakesIn(text, { onRemark: (line, cause) => remarks.push(`${line}: ${cause}`) })).toBe("");
  expect(remarks).toEqual(isUnmatched ? [expect.stringMatching(/^22: warning: .*“lost its lease”/)] : []);
  expect((await mistakesIn(text, { isBuiltIn: true })).includes("lost its lease")).toBe(isUnmatched);
});
