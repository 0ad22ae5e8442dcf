// What a teacher's chapter from an earlier release has in its header and its figures still opens.
import { expect, test } from "vitest";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import { figuresOf } from "./model/contents.ts";
import { chapterOf } from "./testkit/chapters.ts";
import { figureOptions } from "./ui/figure-options.ts";

const body = (scenario = "serving"): string =>
  `## A\n\`\`\`figure a\ntitle: F\nuntil: 2 s\nscenario: ${scenario}\n\`\`\`\n`;

async function specOf(text: string) {
  return figureSpec((await figureOptions(figuresOf(chapterOf(text))[0])).value);
}

test.each([
  "---\ntitle: T\nmabeam_edition: 4\nmabeam_release: 0.6.0\n---\n",
  "---\nmabeam_edition: 99\nmabeam_release: next\ntitle: T\n---\n",
  "---\nmabeam_edition:\n  3\ntitle: T\n---\n",
  '+++\ntitle = "T"\nmabeam_edition = 3\n+++\n',
  "\uFEFF---\r\nMabeam_Edition: 'latest' # pinned\r\ntitle: T\r\n---\r\n",
])("the retired keys in %j are ignored", async (header) => {
  expect(chapterOf(header + body())).toMatchObject({ title: "T", warnings: [] });
  expect(await specOf(header + body())).toEqual(await specOf(body()));
});

test("a figure starts from the gallery's page and preset", async () => {
  for (const { id, opensWith = "stage", preset = {} } of SCENARIO_OUTLINES) {
    const { page, parameters } = await specOf(body(id));
    expect([page, parameters], id).toEqual([opensWith, preset]);
  }
});
