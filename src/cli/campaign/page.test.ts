import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PAGE, seedOnPage } from "../../dev/testkit/sim/bug-seeds.ts";
import { pageText } from "./page.ts";

// The seeds are those on the page: the long suite tries them.
test("docs/seeded-bugs.md has one whole row, with a seed, for each seeded bug", () => {
  const text = readFileSync(PAGE, "utf8");
  const expected = pageText(text, (id) => seedOnPage(id) ?? null);
  expect(text).toBe(expected);
  expect(expected).not.toContain("| not found |");
});

test("the text above the table is kept, and an old table is replaced", () => {
  const section = pageText("", () => 7);
  expect(section).toMatch(/^## Seeds that find them\n/);
  expect(pageText("Prose.\n\n## Seeds that find them\n| old |\n", () => 7)).toBe(`Prose.\n\n${section}`);
});
