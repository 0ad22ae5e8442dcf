// What users stored about the lessons of release 0.7.0 leads to the course's sections.
import { expect, test } from "vitest";
import { CHAPTERS } from "#catalog/chapters.ts";
import { FORMER_LESSONS } from "../migrations/model/former-lessons.ts";
import { gradeAnswer } from "../questions/model/grade.ts";
import { readGuess, writeGuess } from "../questions/model/guess.ts";
import { blocksOf } from "./model/contents.ts";
import { NOT_BEGUN, standingIn } from "./model/progress.ts";
import { BUILT_IN, chapterOf } from "./testkit/chapters.ts";

const fence = (info, ...lines) => [`\`\`\`${info}`, ...lines, "```"].join("\n");
const blocksIn = (...blocks) => blocksOf(chapterOf(["# T", "## S", ...blocks].join("\n\n")));

test.each(FORMER_LESSONS)(
  "the section of $id exists, and shows or links to a run",
  ({ chapter, section }) => {
    const { sections } = CHAPTERS.find(({ id }) => id === chapter);
    expect(sections.find(({ id }) => id === section).scenarios.length).toBeGreaterThan(0);
  },
);

test.each(FORMER_LESSONS)(
  "a teacher's chapter still borrows the card, code and questions of $id",
  (lesson) => {
    const { id, questions } = lesson;
    const [card, program, ...predictions] = blocksIn(
      fence(`lesson ${id}`),
      fence(`elixir run ${id}`),
      fence("output", "x"),
      ...questions.map((one, i) => fence(`predict p${i}`, `lesson: ${id}`, `gate: ${one.id}`)),
    );
    expect(card).toMatchObject({ kind: "reading", title: lesson.title, href: `#/course?lesson=${id}` });
    expect(program).toMatchObject({ kind: "elixir", code: lesson.code, output: "x" });
    expect(predictions.map(({ question }) => question.text)).toEqual(questions.map(({ text }) => text));
    for (const { question } of predictions) {
      const right = question.right.heights ?? question.right.value ?? question.right;
      expect(gradeAnswer(question, readGuess(question, writeGuess(question, right))), question.text).toEqual({
        isRight: true,
        error: 0,
      });
    }
  },
);

test("a chapter that names an unknown lesson still opens, with the claims about its figure", () => {
  const [block] = blocksIn(
    fence("predict p", "lesson: overlode", "gate: loss", "figure: f"),
    fence("figure f", "title: F", "scenario: overload", "until: 1 s"),
    '[Held](claim:f "invariants: hold")',
  );
  expect(block).toMatchObject({ kind: "mistake", cause: expect.stringContaining("“overload”") });
});

test.each([
  ["supervision", "alive", "1", "12"],
  ["time", "late-write", "accepted", "refused"],
  ["replication", "read", "nothing", "old"],
  ["replication", "merged", "total", "less"],
  ["replication", "in-doubt", "wait", "commit"],
  ["raft", "writers", "n3!n4!n5", "n1!n2"],
  ["raft", "fate", "dropped", "merged"],
  ["training", "smaller", "same", "fifth"],
  ["finding-bugs", "tried", "8", "150"],
])("the answers that a release stored for %s/%s keep their verdicts", (chapter, id, right, wrong) => {
  const { question } = blocksOf(BUILT_IN.find((one) => one.id === chapter)).find(
    (block) => block.kind === "predict" && block.id === id,
  );
  const verdicts = [right, wrong].map((guess) => gradeAnswer(question, readGuess(question, guess)).isRight);
  expect(verdicts).toEqual([true, false]);
});

// An answer is stored under its chapter's and its prediction's id, so a new question must not take a retired id.
test.each([
  ["raft", "dead probe"],
  ["agents", "fewest colluders vcg"],
  ["tuning", "luck saved risky"],
  ["training", "async"],
])("no prediction of %s gets the answers that 0.3.0 stored for another question", (chapter, retired) => {
  const asked = CHAPTERS.find(({ id }) => id === chapter).sections.flatMap(({ predictions }) => predictions);
  expect(asked.filter((id) => retired.split(" ").includes(id))).toEqual([]);
});

test("no built-in chapter depends on the table", () => {
  const borrowed = BUILT_IN.flatMap(blocksOf).filter(
    ({ kind, experiment }) => kind === "reading" || experiment,
  );
  expect(borrowed).toEqual([]);
});

test.each([
  [
    "processes",
    "a-process-and-its-mailbox send-and-receive a-server-in-elixir one-at-a-time-has-a-limit finding-a-process-by-name processes-are-cheap exercise",
    "double",
  ],
  [
    "time",
    "clocks-disagree order-without-clocks noticing-a-crash a-call-that-gets-no-answer locks-that-expire labs",
    "backwards pause late-write",
  ],
  [
    "replication",
    "tell-everybody put-one-node-in-charge split-brain refuse-or-risk-being-wrong what-about-reads ask-nobody labs",
    "read merged",
  ],
  [
    "raft",
    "one-log-on-every-server electing-a-leader a-partition why-nothing-committed-is-lost entries-of-an-old-term how-many-may-fail labs",
    "writers fate",
  ],
  [
    "agents",
    "what-runs-on-a-node why-agents-disagree change-the-team-and-the-protocol earning-trust",
    "sides consent bids",
  ],
  [
    "tuning",
    "from-telemetry-to-a-trial measuring-with-noise the-vote-and-the-log probation-and-rollback write-your-own-rules",
    "overload comeback suspect",
  ],
])("the chapter %s stays done for a student who finished it in 0.7.0", (id, read, asked) => {
  const answers = Object.fromEntries(asked.split(" ").map((prediction) => [prediction, null]));
  const progress = { ...NOT_BEGUN, read: read.split(" "), answers, solved: ["stack", "guard"] };
  const chapter = CHAPTERS.find((one) => one.id === id);
  expect(chapter.sections.some(({ isOptional }) => isOptional)).toBe(true);
  expect(standingIn(chapter, progress, () => true).isDone).toBe(true);
});
