import { expect, test } from "vitest";
import { findScenarios, GALLERY, LISTED, scenariosOf } from "./gallery.ts";
import { SUMMARIES } from "./summaries.ts";

const entries = GALLERY.flatMap((section) => section.entries);

test("the gallery has at most 38 cards, 58 listed scenarios, and no empty section", () => {
  expect(entries.length, "make a near-duplicate a variant, with variantOf").toBeLessThanOrEqual(38);
  expect(LISTED.length, "keep a duplicate out of the chapters, with listedOnlyIn").toBeLessThanOrEqual(58);
  expect(GALLERY.filter((section) => section.entries.length === 0)).toEqual([]);
});

test("every scenario is an entry or a variant of one, once", () => {
  const ids = (scenarios: readonly { id: string }[]) => scenarios.map(({ id }) => id).toSorted();
  expect(ids(entries.flatMap(scenariosOf))).toEqual(ids(SUMMARIES));
});

test("every listed scenario has a question, except the two whose pages have an introduction of their own", () => {
  const without = LISTED.filter(({ question }) => question === undefined).map(({ id }) => id);
  expect(without).toEqual(["platform", "learning-together"]);
});

test("eleven duplicates are left out of the chapters, and the filter still finds each by its title", () => {
  const unlisted = SUMMARIES.filter((scenario) => !LISTED.includes(scenario));
  expect(unlisted).toHaveLength(11);
  for (const scenario of unlisted) expect(findScenarios(scenario.title)).toContain(scenario);
});

test("the compute market and the search by teams have cards", () => {
  const cards = entries.map(({ scenario }) => scenario.id);
  expect(cards).toEqual(expect.arrayContaining(["compute-market", "eight-agents"]));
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
  ["task supervision", "who-noticed"],
  ["LiveView dashboard", "platform"],
  ["Prometheus", "platform"],
  ["event store", "platform"],
  ["event sourcing", "platform"],
  ["economics", "compute-market"],
  ["resource allocation", "compute-market"],
  ["container orchestration", "kubernetes"],
  ["cloud provider", "multi-region"],
  ["Python bridge", "python-policy"],
  ["ML pipelines", "automl"],
  ["marketplace", "compute-market"],
  ["distributed consensus", "raft-basics"],
  ["distributed training", "straggler"],
])("the filter finds %j first in %s", (term, id) => {
  expect(findScenarios(term)[0]?.id).toBe(id);
});

test("the filter does not find a short word inside a longer one", () => {
  expect(findScenarios("RAG").map(({ id }) => id)).toEqual(["agent-memory"]);
});
