// The page runs with every checker on, so an unexpected violation would stop a run before the moment that it is to show.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { RECORDED } from "./ui/recorded.ts";
import { createRoadmapView } from "./view/roadmap-view.ts";

const { report } = createRoadmapView("roadmap").render(
  new Run(optionsFor("platform", 1)),
  undefined as never,
  {},
);
const shown = [
  ...report.rows.map(({ id, shown: run }) => ({ ...run, id })),
  // "Open this run" plays on through the fault.
  ...Object.entries(RECORDED.steps).flatMap(([step, sides]) =>
    sides.map(({ run, stage }) => ({ ...run, id: `the step ${step} at stage ${stage}`, atUs: 15_000_000 })),
  ),
];

/** Of the moments of one run, only the latest. */
const runs = new Map(
  shown
    .toSorted((a, b) => a.atUs - b.atUs)
    .map((run) => [JSON.stringify([run.scenario, run.parameters, run.inputs]), run]),
);

test.each([...runs.values()])(
  "$id reaches its moment",
  { timeout: 180_000 },
  ({ scenario, parameters, inputs, atUs }) => {
    const run = new Run({ ...optionsFor(scenario, 1, parameters), inputs, isLean: true });
    run.advance(atUs, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(run.world.nowUs).toBe(atUs);
  },
);
