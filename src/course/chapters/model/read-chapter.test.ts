// Reading a chapter: what it makes of a good file, and what it says about a bad one.
import { describe, expect, test } from "vitest";
import { GLOSSARY } from "#catalog/glossary.ts";
import { earlyUses } from "../checker/terms.ts";
import { chapterOf, reviewChapter } from "../testkit/chapters.ts";
import { claimsOf, entryOf, figureNumber, partsOf, withholdAnswers } from "./contents.ts";
import { wordsOf } from "./prose.ts";
import { readChapter } from "./read-chapter.ts";
import { sectionTextsOf } from "./search-text.ts";

const fence = (info: string, ...lines: string[]) => [`\`\`\`${info}`, ...lines, "```"].join("\n");
const HEAD = "---\ntitle: Grüße\nsummary: A test.\nminutes: 10\n---\n\n## First steps\n\n";
const figure = (id: string, ...more: string[]) =>
  fence(`figure ${id}`, "title: A figure", "scenario: rate-limiting", "until: 2 s", ...more);
const QUESTION = ["question: Who wins?", "option: n1", "right: n2", "figure: b", "check: story: n2 won"];
const GOOD = [
  `${HEAD}It takes [about\n12 ms](claim:a "at 1.5 s, shows: after # ms"), as [](figure:b) shows.`,
  figure("a", "set: limit = 3", "set: mode = fast", "plan: at 1 s: crash n1"),
  fence("predict who", ...QUESTION, "because: It is", "  faster."),
  figure("b"),
  "## Zum Üben",
  fence("exercise x", "title: Print", "task: Print 1."),
  fence("elixir starter", "nil"),
  fence("elixir solution", "IO.puts(1)"),
  fence("output", "1"),
  fence("lab raft-store", "section: first-steps"),
].join("\n\n");

describe("a good file", () => {
  const chapter = chapterOf(GOOD, "chapters/12-extra.md");

  test("gives the outline, the figures' numbers and the claims with their lines", () => {
    expect(entryOf(chapter)).toMatchObject({
      ...{ id: "extra", number: 12, title: "Grüße", labs: ["raft-store"] },
      labSections: { "raft-store": "first-steps" },
      sections: [
        { id: "first-steps", predictions: ["who"] },
        { id: "zum-uben", exercises: ["x"] },
      ],
    });
    expect(figureNumber(chapter, "b")).toBe("12.2");
    expect(chapter.sections[0]?.blocks[1]).toMatchObject({
      parameters: { limit: 3, mode: "fast" },
      untilUs: 2e6,
    });
    expect(claimsOf(chapter)).toMatchObject([
      { line: 9, figure: "a", check: { kind: "shows", atUs: 1_500_000 } },
      { line: 26, figure: "b", words: "n2" },
    ]);
  });

  test.each([
    ["a byte order mark and CRLF", `\uFEFF${GOOD.replaceAll("\n", "\r\n")}`],
    ["CR", GOOD.replaceAll("\n", "\r")],
    ["spaces at the ends of lines", GOOD.replaceAll("\n", "  \n")],
    ["blank lines at its end", `${GOOD}\n\n\n`],
    ["no-break spaces in a heading", GOOD.replace("## First steps", "##\u00a0First\u00a0steps")],
    ["a quoted title", GOOD.replace("title: Grüße", 'title: "Grüße"')],
  ])("reads the same with %s", (_how, text) => {
    expect(chapterOf(text, "chapters/12-extra.md")).toEqual(chapter);
  });

  test("gives the search its questions, but not their answers", () => {
    const [first] = sectionTextsOf(chapter, GOOD);
    expect(first?.text).toMatch(/^It takes about 12 ms.*Who wins\?$/);
  });
});

test("HTML and pids stay text", () => {
  const text = '<script>alert(1)</script> <img src=x onerror="alert(1)"> <n1.14> ~5 ms or ~6 ms';
  const parts = partsOf(chapterOf(HEAD + text));
  expect(parts.every(({ kind }) => kind === "text")).toBe(true);
  expect(wordsOf(parts)).toBe(text);
});

test("a rule and the alignment of a table's columns are kept", () => {
  const [section] = chapterOf(`${HEAD}---\n\n| a | b | c |\n|---|:-:|--:|\n| 1 | 2 | 3 |`).sections;
  expect(section?.blocks).toMatchObject([{ kind: "rule" }, { align: [null, "center", "right"] }]);
});

// The text begins in line 9.
test.each([
  ["[x](javascript:alert(1))", 9, "a link must begin with"],
  ["[x](data:text/html,hi)", 9, "a link must begin with"],
  [
    `- a\n- b\n  [x](claim:nope "story: y")\n\n${figure("note")}`,
    11,
    "no figure “nope”; did you mean “note”",
  ],
  [`| a |\n|---|\n| b |\n| [](figure:z) |`, 12, "no figure “z”"],
  [`[7 ms](claim:a "story: done")\n\n${figure("a")}`, 9, "does not read 7"],
  [`[7 s](claim:a "story: after # ms")\n\n${figure("a")}`, 9, "gives 7 in s"],
  [`[soon](claim:a "story: after # ms")\n\n${figure("a")}`, 9, "reads more numbers"],
  [`[x](claim:a "says: y")\n\n${figure("a")}`, 9, "is not a check"],
  [`[x](claim:a "story: "y"" z)\n\n${figure("a")}`, 9, "not complete"],
  [`[x](claim:a "at 3 s, story: y")\n\n${figure("a")}`, 9, "not between"],
  [figure("a", "sede: 3"), 13, "did you mean “seed”"],
  [figure("a", "seed: -1"), 13, "whole number"],
  [figure("a", "from: soon"), 13, "is not a time"],
  [figure("a", "from: 3 s"), 12, "later than"],
  [figure("a", "until: 3 s"), 13, "given twice"],
  [figure("a", "set: limit"), 13, "name = value"],
  [figure("a", "more text"), 13, "key: value"],
  [fence("figure a", "title: x", "until: 1 s"), 9, "“scenario:” is missing"],
  [`${figure("a")}\n\n${figure("a")}`, 15, "already a “figure a”"],
  [fence("figur a"), 9, "did you mean “figure”"],
  [fence("lab"), 9, "one id"],
  [fence("lab raft-store", "section: first"), 9, "no section “first”; there are first-steps"],
  ["```lesson overload\n\nMore text.", 9, "no closing"],
  [fence("predict p", ...QUESTION), 13, "right after this prediction"],
  [`${fence("predict p", ...QUESTION.with(2, "option: n2"))}\n${figure("b")}`, 9, "“right:” is missing"],
  [fence("predict p", "answer: 5 ms", "range: 10 to 20"), 10, "a range around it"],
  [fence("elixir run", "1"), 9, "“output” block"],
  [fence("exercise x", "title: a", "task: b"), 9, "needs an “answer:”"],
  [fence("predict p", ...QUESTION.toSpliced(3, 1)), 9, "“figure:” is missing"],
])("%j is refused at line %i: %s", (text, line, cause) => {
  const read = readChapter("01-a.md", HEAD + text);
  const mistakes = read.ok ? [] : read.error.split("\n");
  expect(mistakes.find((mistake) => mistake.includes(cause))).toMatch(new RegExp(`^01-a\\.md:${line}: `));
});

test.each([
  ["My chapter.md", GOOD, "name the file"],
  ["01-a.md", "", "has no text"],
  ["01-a.md", "---\ntitle: A\n\n## B", "no closing line"],
  ["01-a.md", ">".repeat(300), "nested too deeply"],
  ["01-a.md", "x".repeat(1_000_000), "at most"],
])("the file %s is refused as a whole", (file, text, cause) => {
  expect(readChapter(file, text)).toEqual({ ok: false, error: expect.stringContaining(cause) });
});

test("a review names what a chapter lacks, and what does not exist", () => {
  const blocks = [
    fence("lesson overlode"),
    fence("predict p", "lesson: overload", "gate: los"),
    "[x](#/course/no)",
  ];
  expect(reviewChapter(chapterOf(HEAD + blocks.join("\n\n")))).toEqual([
    "01-example.md:1: a chapter needs at least three figures",
    "01-example.md:1: a chapter needs a prediction",
    "01-example.md:1: a chapter needs a lab or an exercise",
    "01-example.md:9: there is no lesson “overlode”; did you mean “overload”?",
    "01-example.md:12: there is no gate “los”; did you mean “loss”?",
    "01-example.md:17: there is no chapter “no”",
  ]);
});

test("a term counts as explained from where it is bold, in later chapters too", () => {
  const first = chapterOf(`${HEAD}A \`quorum\` in code.\nThe supervisor of a **process**. A **supervisor**.`);
  const second = chapterOf(
    `${HEAD.replace("minutes", "everyday: term\nminutes")}Supervisors, a term, a quorum.`,
  );
  const uses = earlyUses([first, second], GLOSSARY).map(({ line, word }) => `${line} ${word}`);
  expect(uses).toEqual(["10 supervisor", "10 quorum"]);
});

test("the text after a prediction is withheld up to its last claim about the prediction's figure", () => {
  const about = (id: string) => `It [holds](claim:${id} "invariants: hold").`;
  const text = [figure("a"), about("b"), fence("predict who", ...QUESTION), figure("b")];
  const after = ["Look.", `- ${about("b")}`, about("a"), fence("lab raft-store"), about("b")];
  const steps = withholdAnswers(chapterOf(HEAD + [...text, ...after].join("\n\n")).sections[0]?.blocks ?? []);
  expect(steps.map(({ block, withheld }) => [block, ...withheld].map(({ kind }) => kind).join())).toEqual([
    ...["figure", "paragraph", "predict,paragraph,list"],
    ...["paragraph", "lab", "paragraph"],
  ]);
});

test.each([
  ["rate-limiting", ["predict,paragraph,figure,paragraph", "paragraph"]],
  ["overload", ["predict", "paragraph", "figure", "paragraph", "paragraph"]],
])(
  "after a prediction about rate-limiting, a figure of %s is withheld only if it is the same",
  (scenario, kinds) => {
    const next = fence("figure c", "title: Next", `scenario: ${scenario}`, "until: 2 s");
    const text = [
      fence("predict who", ...QUESTION),
      figure("b"),
      "Look.",
      next,
      'It [holds](claim:c "invariants: hold").',
      "So.",
    ];
    const steps = withholdAnswers(chapterOf(HEAD + text.join("\n\n")).sections[0]?.blocks ?? []);
    expect(steps.map(({ block, withheld }) => [block, ...withheld].map(({ kind }) => kind).join())).toEqual(
      kinds,
    );
  },
);

test("a word can have one of the figures' colours", () => {
  expect(partsOf(chapterOf(`${HEAD}[crash](colour:red)`))[0]).toMatchObject({
    kind: "strong",
    colour: "red",
  });
  expect(readChapter("1-a.md", `${HEAD}[crash](color:pink)`)).toEqual({
    ok: false,
    error: "1-a.md:9: write “colour:” and one of blue, green, amber, red",
  });
});

test.each([
  ["minutes:", "moved: old", "write “moved: OLD to NEW”"],
  ["minutes:", "moved: old to nowhere", "there is no section “nowhere”"],
  ["minutes:", "moved: first-steps to zum-uben", "is still there"],
  ["because:", "order: 1, 1", "each number from 1 to 2 once"],
  ["because:", "order: 2, 1, 3", "each number from 1 to 2 once"],
])("before %s the line “%s” is a mistake", (key, line, cause) => {
  expect(readChapter("1-a.md", GOOD.replace(key, `${line}\n${key}`)).error).toContain(cause);
});

test("headings that share their Latin letters are numbered, and take no other section's id", () => {
  const titles = ["Выборы в Raft", "Журнал в Raft", "Raft 2", "C", "C++"];
  const { sections } = chapterOf(HEAD + titles.map((title) => `## ${title}\n\nText.\n\n`).join(""));
  expect(sections.map(({ id }) => id)).toEqual(["first-steps", "raft", "raft-3", "raft-2", "c", "c-2"]);
});

test("several right options make a multiple choice, and a wrong list of ids is a mistake", () => {
  const read = (ids) =>
    readChapter(
      "01-a.md",
      `## S\n\n${fence("predict p", "question: Who?", "right: A", "option: B", "right: C", ids)}`,
    );
  expect(read("ids: a, b, c").value.sections[0].blocks[0].question).toMatchObject({
    kind: "some",
    right: [0, 2],
    ids: ["a", "b", "c"],
  });
  for (const ids of ["ids: a, b", "ids: a, a, b", "ids: a, b!c, d"])
    expect(read(ids).error).toContain("3 different names");
});

test("an unknown optional section is only a warning", () => {
  const { value } = readChapter("01-a.md", "---\noptional: more\noptional: true\n---\n\n## More\n\nText");
  expect(value.optional).toContain("more");
  expect(value.warnings).toEqual([{ line: 3, cause: "there is no section “true”; there are more" }]);
});
