import { expect, test } from "vitest";
import { GALLERY, scenariosOf } from "./gallery.ts";
import { SUMMARIES } from "./summaries.ts";

const entries = GALLERY.flatMap((section) => section.entries);

test("the gallery has at most 36 entries, and no empty section", () => {
  expect(entries.length, "make a near-duplicate a variant, with variantOf").toBeLessThanOrEqual(36);
  expect(GALLERY.filter((section) => section.entries.length === 0)).toEqual([]);
});

test("every scenario is an entry or a variant of one, once", () => {
  const ids = (scenarios: readonly { id: string }[]) => scenarios.map(({ id }) => id).toSorted();
  expect(ids(entries.flatMap(scenariosOf))).toEqual(ids(SUMMARIES));
});
