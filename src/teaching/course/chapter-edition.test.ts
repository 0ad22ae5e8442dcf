// Which edition, preset and wording a chapter gets, and how a download records its edition.
import { expect, test } from "vitest";
import { SCENARIO_OUTLINES } from "../../catalog/outlines.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import { figureSpec } from "../../web/figures/spec.ts";
import { figuresOf } from "./model/contents.ts";
import { withEditionRecorded } from "./model/header.ts";
import { judgeCondition } from "./model/judge-goal.ts";
import { publicText, readChapter } from "./model/read-chapter.ts";
import { releasedOpening } from "./model/released-presets.ts";
import { BUILT_IN, chapterOf } from "./testkit/chapters.ts";
import { figureOptions } from "./ui/figure-options.ts";

const body = (scenario = "serving"): string =>
  `## A\n\`\`\`figure a\ntitle: F\nuntil: 2 s\nscenario: ${scenario}\n\`\`\`\n`;
const named = (edition: number | string): string => `---\nmabeam_edition: ${edition}\n---\n`;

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
  const download = withEditionRecorded(publicText(text));
  expect(download.match(/mabeam_edition.*/gi)).toEqual([`mabeam_edition: ${edition}`]);
  for (const copy of [text, download]) expect((await specOf(copy)).parameters.edition).toBe(edition);
  expect(chapterOf(download).title).toBe(chapterOf(text).title);
  expect(withEditionRecorded(publicText(download))).toBe(download);
});

test.each([0, 4.5, "fourth", NEWEST_EDITION + 1])("the edition %s is refused with its line", (edition) => {
  expect(readChapter("1-a.md", named(edition) + body()).error).toMatch(/^1-a.md:2: edition must be 1, 2/);
});

test("a figure's own edition wins, an example project follows the chapter, and a scenario without editions gets none", async () => {
  expect((await specOf(body("serving\nset: edition = 2"))).parameters.edition).toBe(2);
  expect((await specOf(body("example-shop"))).parameters.edition).toBe(4);
  expect((await specOf(body("rate-limiting"))).parameters).toEqual({ burstSize: 8 });
});

test("a change to the gallery reaches only chapters of the newest edition", async ({ onTestFinished }) => {
  const index = SCENARIO_OUTLINES.findIndex(({ id }) => id === "letters");
  const outline = SCENARIO_OUTLINES[index];
  onTestFinished(() => void SCENARIO_OUTLINES.splice(index, 1, outline));
  SCENARIO_OUTLINES.splice(index, 1, { ...outline, preset: { added: 1 }, opensWith: "stage" });
  const [unnamed, newest] = [await specOf(body("letters")), await specOf(named("latest") + body("letters"))];
  expect([unnamed.page, unnamed.parameters]).toEqual(["clocks", {}]);
  expect([newest.page, newest.parameters]).toEqual(["stage", { added: 1 }]);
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
  ["# lost", false, 4, { isMet: true, measured: "Measured: 1", formerRelease: "0.4.0" }],
  ["in all", true, 4, { isMet: false }],
])("a goal reads “%s” (negated: %s) from one wording in edition %d", (text, isNegated, edition, verdict) => {
  const former = [
    { release: "0.4.0", edition: 3, outcome: "0 failed, 0 late, 1 lost" },
    { release: "0.5.0", edition: 4, outcome: "9 failed in all" },
  ];
  const facts = { outcome: "2 failed just now, 7 late", shows: [], story: [], invariants: [], former };
  const condition = { words: "At most three", check: { kind: "outcome", text, isNegated } };
  expect(judgeCondition(condition, facts, edition)).toMatchObject(verdict);
});
