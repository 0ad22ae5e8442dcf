import { expect, test } from "vitest";
import { GALLERY, LISTED, scenariosOf } from "./gallery.ts";
import { SUMMARIES } from "./summaries.ts";

const entries = GALLERY.flatMap((section) => section.entries);

test("the gallery has at most 38 cards, 58 listed scenarios, and no empty section", () => {
  expect(entries.length, "make a near-duplicate a variant, with variantOf").toBeLessThanOrEqual(38);
  expect(LISTED.length, "keep a duplicate out of the chapters, with onlyIn").toBeLessThanOrEqual(58);
  expect(GALLERY.filter((section) => section.entries.length === 0)).toEqual([]);
});

test("every scenario is an entry or a variant of one, once", () => {
  const ids = (scenarios: readonly { id: string }[]) => scenarios.map(({ id }) => id).toSorted();
  expect(ids(entries.flatMap(scenariosOf))).toEqual(ids(SUMMARIES));
});
