// A broken constraint is never green: in the health, the summary and on the Overview.

import { expect, test } from "vitest";
import { incidentCards } from "#analysis/incident/cards.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { readCurrentGoals, readGoalLevels, readStatus } from "#mabeam/platform/index.ts";
import { openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { createOverviewView } from "../view/overview-view.ts";
import { healthLineOf } from "./overview-words.ts";

/** A job takes 20 ms at first, 100 ms with a size of 40, and 650 ms with 90. */
const open = (faults: readonly string[], tuning?: string) =>
  openTuned([workFeature({ constraints: [{ metric: "work.ms", atMost: 50 }] })], {
    parameters: { nodes: 3, ...(tuning && { tuning }) },
    faults,
    isSampled: true,
  });

test("a value that breaks a constraint is told with its level until it is taken back", async () => {
  // The guard would take the value back.
  const { run, at } = await open(
    ["at 5 s: configure work.size = 40", "at 12 s: configure work.size = 10"],
    "off",
  );
  const { nodes } = run.world;
  const summary = (moment: object): string => briefLines(run, moment).join("\n");
  expect(summary(at(4.9))).toMatch(/constraints kept: mean time of a job (19|20)\S* \(limit: at most 50\)/);
  expect(readStatus(run.world).word).toBe("Healthy");

  expect(summary(at(11.9))).toMatch(/constraints BROKEN: mean time of a job \S+ \(above the limit of 50\)/);
  expect(readStatus(run.world)).toMatchObject({ word: "Degraded", causeKind: "constraint" });
  expect(incidentCards(readIncident(run)).at(-1)).toMatchObject({
    tone: "warning",
    title: expect.stringMatching(/^The mean time of a job is \S+, above the limit of 50\.$/),
  });
  const { data } = createOverviewView().render(run, undefined, { variable: "size" });
  expect(healthLineOf(data)).toMatchObject({ tone: "warning", detail: "constraint broken" });
  expect(data.variable.goals.map(({ level }) => Math.round(level / 10))).toEqual([10, 10]);

  expect(summary(at(24))).toMatch(/constraints broken earlier: .* from 5 to 1[23] s/);
  expect(readStatus(run.world).word).toBe("Healthy");
  expect(readCurrentGoals(nodes)[1]).toMatchObject({ level: expect.closeTo(10, 0), breaches: [] });
  expect(readGoalLevels(nodes, { fromUs: 1e6, toUs: 5e6 })[1].breaches).toEqual([]);
  // The mean of the whole run is within the limit, and must not hide the breach.
  const whole = readGoalLevels(nodes);
  expect(whole[1].level).toBeLessThan(50);
  expect(whole[1].breaches).toMatchObject([{ level: expect.closeTo(100, -1.3) }]);
});

test("the guard takes such a value back by itself", async () => {
  const { run, at } = await open(["at 5 s: configure work.size = 40"]);
  expect(briefLines(run, at(10)).join("\n")).toContain(
    "size = 40 was undone, because a constraint was broken",
  );
});

test("a harmful candidate on the nodes of its trial breaks no constraint of the agreed values", async () => {
  const { run, at } = await open(["at 4 s: propose size = 90"]);
  expect(at(14).states).toEqual(["rejected"]);
  const span = { fromUs: 4e6, toUs: 14e6 };
  const levelIn = (hasTrials: boolean) => readGoalLevels(run.world.nodes, { ...span, hasTrials })[1];
  expect(levelIn(false)).toMatchObject({ level: expect.closeTo(20, 0), breaches: [] });
  expect(levelIn(true).level).toBeGreaterThan(30);
});
