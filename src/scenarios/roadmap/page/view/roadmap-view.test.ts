// The view's report and benches, and the step that each kind of link opens.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { CRITERIA } from "../../index.ts";
import { METRIC_TITLES } from "../ui/wording.ts";
import { createRoadmapView } from "./roadmap-view.ts";
import { findStepOfSlide, type RoadmapPageId } from "./steps.ts";

test("a chosen bug is measured first, and changes only its own row", () => {
  const run = new Run(optionsFor("platform", 1));
  const bugs = { async_auctions: "bids_not_cast", async_pricing: "no_bug_of_this_row" };
  const reportWith = (results: object) =>
    createRoadmapView("roadmap").render(run, undefined as never, { bugs, results }).report;
  const withBugs = reportWith({}).missing.filter(({ job }) => job.configuration.defects?.length);
  expect(withBugs).toEqual(reportWith({}).missing.slice(0, 1));
  const { rows } = reportWith({ [withBugs[0].key]: { "async_auctions.worstMs": 3_000 } });
  expect(rows.filter(({ withBug, after }) => withBug ?? after)).toMatchObject([
    { id: "async_auctions", after: null, withBug: { bug: "bids_not_cast", met: false } },
  ]);
});

test("a folded row has the scorecard's name for its figure, a plain target, and a reason where it has no value", () => {
  const run = new Run(optionsFor("platform", 1));
  const reportWith = (results: object) =>
    createRoadmapView("roadmap").render(run, undefined as never, { results }).report;
  const { rows, missing } = reportWith({});
  const shared = rows.filter(({ id }) => id in METRIC_TITLES);
  expect(shared).toHaveLength(5);
  expect(shared.map(({ title }) => title)).toEqual(shared.map(({ id }) => METRIC_TITLES[id][0]));
  expect(rows.map(({ title, target }) => `${title} ${target}`).join()).not.toMatch(/\(H\d+\)|≥ 100%|=/);
  const alerts = CRITERIA.find(({ id }) => id === "automated_alerts");
  const { key } = missing.find(({ job }) => job.experiment === alerts.experiment.id);
  expect(reportWith({ [key]: {} }).rows.find(({ id }) => id === "automated_alerts").before).toMatchObject({
    met: false,
    value: "no correct alert",
  });
});

test("the view gives runs that can be opened, and takes any parameters", () => {
  const run = new Run(optionsFor("platform", 1, { nodes: 1, stage: 2 }));
  run.advance(100_000, Number.POSITIVE_INFINITY);
  const params = { before: "x", after: 99, seeds: -1, results: 7 };
  const { running, report } = createRoadmapView("roadmap").render(run, undefined as never, params);
  expect(running?.stage).toBe(2);
  expect(report.missing).toHaveLength(report.jobs);
  for (const { scenario, parameters } of report.rows.map(({ shown }) => shown))
    expect(resolveParameters(optionsFor(scenario, 1).scenario, parameters)).toMatchObject({ ok: true });
});

test("each released page id opens its debt with that bench, unless the link names a step", () => {
  const run = new Run(optionsFor("platform", 1, { nodes: 1 }));
  run.advance(100_000, Number.POSITIVE_INFINITY);
  const benchOf = (page: RoadmapPageId, step?: unknown) =>
    createRoadmapView(page).render(run, undefined as never, { step }).bench?.step;
  const pages = ["roadmap", "registry", "tests", "bottlenecks"] as const;
  expect(pages.map((page) => benchOf(page))).toEqual(["registry", "registry", "supervision", "calls"]);
  expect(["calls", "scorecard", "nonsense"].map((step) => benchOf("tests", step))).toEqual([
    "calls",
    undefined,
    "supervision",
  ]);
});

test("a released link's slide opens the step with the same subject", () => {
  expect(["1", "2", "3", "4", "5", "6", "99", "x"].map(findStepOfSlide).join(" ")).toBe(
    "supervision registry supervision calls failover scorecard scorecard supervision",
  );
});
