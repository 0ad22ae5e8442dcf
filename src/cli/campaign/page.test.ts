import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PAGE, seedOnPage } from "../../dev/testkit/sim/bug-seeds.ts";
import { pageText } from "./page.ts";

// The seeds are those on the page: the long suite tries them.
test("docs/planted-defects.md has one whole row, with a seed, for each seeded bug", () => {
  const expected = pageText((id) => seedOnPage(id) ?? null);
  expect(readFileSync(PAGE, "utf8")).toBe(expected);
  expect(expected).not.toContain("| not found |");
});
