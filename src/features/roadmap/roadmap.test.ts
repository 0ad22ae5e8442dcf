// The list of criteria as data. flags.long.test.ts runs them.

import { expect, test } from "vitest";
import { Run } from "../../analysis/run/run.ts";
import { checkSeededBugs } from "../../api/run-setup.ts";
import { optionsFor } from "../../dev/testkit/sim/open-run.ts";
import { resolveParameters } from "../../engine/world/scenario.ts";
import { FLAGS, LAST_STAGE } from "../../platform/cluster/index.ts";
import { CRITERIA } from "./criteria/all.ts";
import { CRITERION_BUGS } from "./criteria/bugs.ts";
import { isStandIn } from "./measure/tally.ts";
import { STAGE_TITLES } from "./phases.ts";
import { createRoadmapView } from "./view/roadmap-view.ts";

test("there are 30 criteria of the phases and 9 global metrics, each with an id of its own", () => {
  const counts = [1, 2, 3, 4, "global"].map((phase) => CRITERIA.filter((one) => one.phase === phase).length);
  expect(counts).toEqual([6, 13, 4, 7, 9]);
  expect(new Set(CRITERIA.map(({ id }) => id)).size).toBe(CRITERIA.length);
  const experiments = new Set(CRITERIA.map(({ experiment }) => experiment));
  expect(new Set([...experiments].map(({ id }) => id)).size).toBe(experiments.size);
  expect(STAGE_TITLES).toHaveLength(LAST_STAGE + 1);
});

test("the criteria depend on every flag, and on no other", () => {
  expect(new Set(CRITERIA.flatMap(({ flags }) => flags))).toEqual(new Set(FLAGS.map(({ id }) => id)));
});

test("every criterion has a seeded bug, except at most four that say what stands in for them", () => {
  const standIns = CRITERIA.filter(isStandIn);
  expect(standIns.length).toBeLessThanOrEqual(4);
  expect(CRITERIA.filter(({ standIn }) => standIn !== undefined)).toEqual(standIns);
  expect(CRITERIA.filter((one) => !isStandIn(one) && !one.defects?.length).map(({ id }) => id)).toEqual([]);
});

test("each seeded bug is named by a criterion, and an ordinary run takes it too", () => {
  const names = Object.keys(CRITERION_BUGS);
  expect(new Set(CRITERIA.flatMap(({ defects = [] }) => defects))).toEqual(new Set(names));
  expect(checkSeededBugs(names)).toEqual({ ok: true, value: names });
});

test("a chosen bug is measured first, and changes only its own row", () => {
  const run = new Run(optionsFor("platform", 1));
  const bugs = { async_auctions: "bids_not_cast", async_pricing: "no_bug_of_this_row" };
  const reportWith = (results: object) =>
    createRoadmapView().render(run, undefined as never, { bugs, results }).report;
  const withBugs = reportWith({}).missing.filter(({ job }) => job.configuration.defects?.length);
  expect(withBugs).toEqual(reportWith({}).missing.slice(0, 1));
  const { rows } = reportWith({ [withBugs[0].key]: { "async_auctions.worstMs": 3_000 } });
  expect(rows.filter(({ withBug, after }) => withBug ?? after)).toMatchObject([
    { id: "async_auctions", after: null, withBug: { bug: "bids_not_cast", met: false } },
  ]);
});

test("the view gives runs that can be opened, and takes any parameters", () => {
  const run = new Run(optionsFor("platform", 1, { nodes: 1, stage: 2 }));
  run.advance(100_000, Number.POSITIVE_INFINITY);
  const params = { before: "x", after: 99, seeds: -1, results: 7 };
  const { running, report } = createRoadmapView().render(run, undefined as never, params);
  expect(running?.stage).toBe(2);
  expect(report.missing).toHaveLength(report.jobs);
  for (const { scenario, parameters } of report.rows.map(({ shown }) => shown))
    expect(resolveParameters(optionsFor(scenario, 1).scenario, parameters)).toMatchObject({ ok: true });
});

test("the chart has two criteria of each phase, and their experiments are measured first", () => {
  const { report } = createRoadmapView().render(new Run(optionsFor("platform", 1)), undefined as never, {});
  const shown = CRITERIA.filter((_, at) => report.rows[at]?.headline !== null);
  expect(shown.map(({ phase }) => phase)).toEqual([1, 1, 2, 2, 3, 3, 4, 4]);
  const order = [...new Set(report.missing.map(({ job }) => job.experiment))];
  expect(order.slice(0, shown.length)).toEqual(shown.map(({ experiment }) => experiment.id));
});
