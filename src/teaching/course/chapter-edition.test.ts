// Which edition, preset and wording a chapter gets, and how a download records its edition and release.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SCENARIO_OUTLINES } from "../../catalog/outlines.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import { figureSpec } from "../../web/figures/spec.ts";
import { figuresOf } from "./model/contents.ts";
import { recordVersions } from "./model/header.ts";
import { whyFalse } from "./model/judge-claim.ts";
import { judgeCondition } from "./model/judge-goal.ts";
import { publicText, readChapter } from "./model/read-chapter.ts";
import { releasedOpening } from "./model/released-presets.ts";
import { BUILT_IN, chapterOf } from "./testkit/chapters.ts";
import { figureOptions } from "./ui/figure-options.ts";

const body = (scenario = "serving"): string =>
  `## A\n\`\`\`figure a\ntitle: F\nuntil: 2 s\nscenario: ${scenario}\n\`\`\`\n`;
const named = (edition: number | string): string => `---\nmabeam_edition: ${edition}\n---\n`;
const downloadOwn = (text: string): string => recordVersions(publicText(text), { isBuiltIn: false });

async function specOf(text: string) {
  return figureSpec((await figureOptions(figuresOf(chapterOf(text))[0])).value);
}

test.each([
  ["", 4],
  ["# Title\n", 4],
  ["---\n---\n", 4],
  ["---\ntitle: Notes\nedition: 2\n...\n", 4],
  ['% A "title": $\\rho$\n  in two lines\n% An author\n', 4],
  ['+++\ntitle = "T"\nmabeam_edition = 3\n+++\n', 3],
  ["\uFEFF---\r\nMabeam_Edition: '5' # pinned\r\ntitle: T\r\n---\r\n", 5],
  ["---\nmabeam_edition:\n  3\ntitle: T\n---\n", 3],
  [`<!-- private -->\n${named("latest")}`, NEWEST_EDITION],
])("a chapter that begins with %j runs in edition %d, and its download says so", async (header, edition) => {
  const text = header + body();
  const download = downloadOwn(text);
  expect(download.match(/mabeam_edition.*/gi)).toEqual([`mabeam_edition: ${edition}`]);
  for (const copy of [text, download]) expect((await specOf(copy)).parameters.edition).toBe(edition);
  expect(chapterOf(download).title).toBe(chapterOf(text).title);
  expect(downloadOwn(download)).toBe(download);
});

test.each([0, 4.5, "fourth", NEWEST_EDITION + 1])("the edition %s is refused with its line", (edition) => {
  expect(readChapter("1-a.md", named(edition) + body()).error).toMatch(/^1-a.md:2: edition must be 1, 2/);
});

test.each([
  ["", "0.6.0", true],
  ["mabeam_release: 0.5.0\n", "0.5.0", true],
  ["mabeam_release: 0.6.12\n", "0.6.12", true],
  ["mabeam_release: 0.7.0\n", "0.7.0", false],
  ["Mabeam_Release: '0.7' # mine\n", "0.7", false],
  ["mabeam_release: 0.10.0\n", "0.10.0", false],
  ["mabeam_release: 1.0.0-rc.1\n", "1.0.0-rc.1", false],
])("a teacher's chapter with %j keeps the release %s (former wording: %s)", (row, release, expected) => {
  const text = `---\n${row}title: T\n---\n${body()}`;
  const download = downloadOwn(text);
  expect(download.match(/mabeam_release.*/gi)).toEqual([`mabeam_release: ${release}`]);
  for (const copy of [text, download]) expect(figuresOf(chapterOf(copy))[0].hasFormerWording).toBe(expected);
});

test.each(["latest", "7", "0.7.x"])("the release %s is refused with its line", (release) => {
  expect(readChapter("1-a.md", `---\nmabeam_release: ${release}\n---\n${body()}`).error).toMatch(
    /^1-a.md:2: “mabeam_release” must be a version/,
  );
});

test("a renamed word counts as former wording", () => {
  const facts = {
    scenario: "shared-press",
    outcome: "The store refuses n1.",
    shows: [],
    story: [],
    invariants: [],
  };
  const check = { kind: "outcome", text: "the press refuses", isNegated: false };
  expect(whyFalse(check, "", { ...facts, former: [] })).toBeUndefined();
  expect(whyFalse(check, "", facts)).toContain("is not what the run gives");
});

test("a figure's own edition wins, an example project follows the chapter, and a scenario without editions gets none", async () => {
  expect((await specOf(body("serving\nset: edition = 2"))).parameters.edition).toBe(2);
  expect((await specOf(body("example-shop"))).parameters.edition).toBe(4);
  expect((await specOf(body("rate-limiting"))).parameters).toEqual({ burstSize: 8 });
});

test("a change to the gallery reaches no chapter of a released edition", async ({ onTestFinished }) => {
  const index = SCENARIO_OUTLINES.findIndex(({ id }) => id === "letters");
  const outline = SCENARIO_OUTLINES[index];
  onTestFinished(() => void SCENARIO_OUTLINES.splice(index, 1, outline));
  SCENARIO_OUTLINES.splice(index, 1, { ...outline, preset: { added: 1 }, opensWith: "stage" });
  for (const header of ["", named(5)]) {
    const { page, parameters } = await specOf(header + body("letters"));
    expect([page, parameters]).toEqual(["clocks", {}]);
  }
});

test("a change to the gallery does not reach a newer scenario in an older chapter", async ({
  onTestFinished,
}) => {
  const index = SCENARIO_OUTLINES.findIndex(({ id }) => id === "learning-together");
  const outline = SCENARIO_OUTLINES[index];
  onTestFinished(() => void SCENARIO_OUTLINES.splice(index, 1, outline));
  SCENARIO_OUTLINES.splice(index, 1, { ...outline, preset: { edition: 5, nodes: 3 } });
  expect((await specOf(body("learning-together"))).parameters).toEqual({ edition: 5 });
});

test("edition 5 has the presets of 0.6.0, and its new scenarios keep them in an older chapter", async () => {
  const presets = JSON.parse(readFileSync("fixtures/released/edition-5/presets.json", "utf8"));
  for (const { scenario, parameters } of presets)
    expect((await specOf(named(5) + body(scenario))).parameters, scenario).toEqual(parameters);
  expect((await specOf(body("learning-together"))).parameters).toEqual({ edition: 5 });
});

test("built-in chapters name the newest edition, and the one before it has frozen presets", () => {
  expect(new Set(BUILT_IN.flatMap(figuresOf).map(({ edition }) => edition))).toEqual(
    new Set([NEWEST_EDITION]),
  );
  expect(releasedOpening("platform", NEWEST_EDITION - 1)?.preset.edition).toBe(NEWEST_EDITION - 1);
});

test.each([
  ["# failed", false, 4, { isMet: false, measured: "Measured: 9", formerRelease: "0.5.0" }],
  ["# failed", false, 5, { isMet: true, measured: "Measured: 2", formerRelease: undefined }],
  ["# late", false, 4, { isMet: false, measured: "Measured: 7", formerRelease: undefined }],
  ["# lost", false, 4, { isMet: false }],
  ["lost", true, 4, { isMet: true }],
  ["# lost", false, 3, { isMet: true, measured: "Measured: 1", formerRelease: "0.4.0" }],
  ["in all", true, 4, { isMet: false }],
])("a goal reads “%s” (negated: %s) from one wording in edition %d", (text, isNegated, edition, verdict) => {
  const former = [
    { release: "0.4.0", edition: 3, outcome: "0 failed, 0 late, 1 lost" },
    { release: "0.5.0", edition: 4, outcome: "9 failed in all" },
  ];
  const facts = {
    outcome: "2 failed just now, 7 late",
    shows: [],
    story: [],
    invariants: [],
    violated: [],
    former,
  };
  const condition = { words: "At most three", check: { kind: "outcome", text, isNegated } };
  expect(judgeCondition(condition, facts, edition)).toMatchObject(verdict);
});

test.each([
  ["outcome", 3, ["oldest"]],
  ["outcome", 4, ["older"]],
  ["outcome", 5, ["today"]],
  ["shows", 4, ["older", "today"]],
  ["shows", 5, ["today"]],
])("“not %s” in edition %d fails only on the words %j", (kind, edition, failing) => {
  const saying = (text: string) => ({ outcome: text, shows: [text] });
  const former = [
    { release: "0.4.0", edition: 3, ...saying("oldest") },
    { release: "0.5.0", edition: 4, ...saying("older") },
  ];
  const facts = { ...saying("today"), story: [], invariants: [], former };
  const fails = (text: string) => whyFalse({ kind, text, isNegated: true }, "", facts, edition);
  expect(["oldest", "older", "today"].filter(fails)).toEqual(failing);
});
