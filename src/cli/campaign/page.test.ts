import { expect, test } from "vitest";
import { SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import { pageText } from "./page.ts";

test("each seeded bug has one whole row, with its seed or a note that it was not found", () => {
  const rows = pageText("", (id) => (id === SEEDED_BUGS[0].id ? null : 7)).match(/^\| `.*/gm);
  expect(rows.map((row) => row.split("|").length)).toEqual(SEEDED_BUGS.map(() => 8));
  expect(rows[0]).toMatch(/ not found \|$/);
  expect(rows.slice(1).filter((row) => !row.endsWith(" 7 |"))).toEqual([]);
});

test("the text above the table is kept, and an old table is replaced", () => {
  const section = pageText("", () => 7);
  expect(section).toMatch(/^## Seeds that find them\n/);
  expect(pageText("Prose.\n\n## Seeds that find them\n| old |\n", () => 7)).toBe(`Prose.\n\n${section}`);
});
