/** The ten pages, and where each released page is now. */

import { expect, test } from "vitest";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import type { PageId } from "./index.ts";
import { navigationOf } from "./navigation-pages.ts";

const STANDARD =
  "Overview,Tuning,Telemetry,Decisions,Roadmap,Agents,Supervisors,Registry,Consensus,Events".split(",");

const titles = (...args: Parameters<typeof navigationOf>) => navigationOf(...args).map(({ title }) => title);

test("the platform has the ten pages, and a feature adds at most one after them", () => {
  expect(titles({ scenario: "platform" })).toEqual(STANDARD);
  for (const feature of FEATURE_SUMMARIES) {
    const listed = titles({ scenario: "platform", features: [feature] });
    expect(listed.slice(0, 10)).toEqual(STANDARD);
    expect(listed.length, feature.id).toBeLessThanOrEqual(11);
  }
});

test.each(SCENARIOS)("$id lists them in the same order", ({ id, features }) => {
  const listed = titles({ scenario: id, features });
  const standard = STANDARD.map((title) =>
    title === "Agents" && !listed.includes(title) ? "Cluster" : title,
  ).filter((title) => listed.includes(title));
  expect(listed.slice(0, standard.length)).toEqual(standard);
  expect(listed.length - standard.length).toBeLessThanOrEqual(features?.length ?? 1);
});

test.each(
  Object.entries({
    Overview: "overview",
    Agents: "agents data stage cluster",
    Decisions: "coordination",
    Consensus: "decision-log",
    Supervisors: "supervision processes",
    Telemetry: "services alerts telemetry",
    Events: "events sequence",
    Roadmap: "roadmap registry bottlenecks tests",
  }),
)("%s takes over the released page ids %s", (title, ids) => {
  for (const id of ids.split(" ") as PageId[]) {
    const pages = navigationOf({ scenario: "platform" }, id).filter(({ pageIds }) => pageIds.includes(id));
    expect(pages.map((page) => page.title)).toEqual([title]);
  }
});

test("a dialog and a replaced page have no tab", () => {
  const tabs = (title: string, ...args: Parameters<typeof navigationOf>) =>
    navigationOf(...args).find((page) => page.title === title)?.pageIds;
  const platform = { scenario: "platform" };
  expect(tabs("Agents", platform)).toEqual(["agents", "cluster"]);
  expect(tabs("Cluster", { scenario: "supervision-basics" })).toEqual(["stage"]);
  expect(tabs("Supervisors", platform)).toEqual(["supervision", "processes"]);
});

test("the pages that a user's own team does not use are folded away, unless one is open", () => {
  const shown = (uses: object, open?: PageId) =>
    navigationOf({ scenario: "platform", features: [{ id: "mine", ownTeam: true, ...uses }] }, open)
      .filter(({ isFolded }) => !isFolded)
      .map(({ title }) => title);
  const always = ["Agents", "Telemetry", "Supervisors", "Events"];
  expect(shown({})).toEqual(always);
  const added = (...args: Parameters<typeof shown>) =>
    shown(...args).filter((title) => !always.includes(title));
  expect(added({ hasVariables: true })).toEqual(["Decisions", "Tuning", "Consensus"]);
  expect(added({ hasServices: true })).toEqual(["Registry"]);
  expect(added({}, "decision-log")).toEqual(["Consensus"]);
  expect(navigationOf({ scenario: "platform" }).some(({ isFolded }) => isFolded)).toBe(false);
});

test("Good values stays listed on other pages once there is a search", () => {
  expect(titles({ scenario: "platform" }, "overview", true)).toEqual([...STANDARD, "Good values"]);
});

test("the landing run lists Serving only while that page is open", () => {
  const features = FEATURE_SUMMARIES.filter(({ id }) => id === "serving");
  expect(titles({ scenario: "platform", features })).toEqual(STANDARD);
  expect(titles({ scenario: "platform", features }, "serving")).toEqual([...STANDARD, "Serving"]);
  expect(titles({ scenario: "serving", features })).toContain("Serving");
});
