import { expect, test } from "vitest";
import { findScenarios, GALLERY, LISTED, scenariosOf } from "./gallery.ts";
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

test.each([
  ["hierarchy", "hierarchical-consensus"],
  ["coordination protocols", "voting-protocols"],
  ["majority vote", "voting-protocols"],
  ["universal variable", "variable-rollback"],
  ["authentication", "security"],
  ["idempotency", "lost-reply"],
  ["backend abstraction", "unused-setting"],
  ["supervision gaps", "who-noticed"],
])("the filter finds %j first in %s", (term, id) => {
  expect(findScenarios(term)[0]?.id).toBe(id);
});

test("the filter does not find a short word inside a longer one", () => {
  expect(findScenarios("RAG").map(({ id }) => id)).toEqual(["agent-memory"]);
});
