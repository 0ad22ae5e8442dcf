// The Variables tab of a user's service: its metric over the whole run, and its trials.

import { expect, test } from "vitest";
import { openTuned, workFeature } from "../../../dev/testkit/sim/tuned-platform.ts";
import { createVariablesView } from "../../../host/views/variables-view.ts";
import { readObjectiveSeries } from "../../../platform/cluster/index.ts";
import { createVariablesExtension } from "./variables-extension.ts";

test("a live metric reaches back to the first trials, also after the nodes have dropped their windows", async () => {
  const { run } = await openTuned([workFeature({})], {
    faults: "at 3 s: propose size = 10",
    parameters: { nodes: 3 },
  });
  run.advance(50_000_000, Number.POSITIVE_INFINITY);
  const assigns = createVariablesView().render(run, { playing: false }, {});
  const { metrics, tuning } = createVariablesExtension()(run, {}, { assigns, telemetry: [] });
  const [{ judged, timeS, lines, dots }] = metrics;
  const [first] = tuning.size.trials;
  expect(judged).toEqual(["size"]);
  expect(readObjectiveSeries(run.world.nodes, "size").current[0][0]).toBeGreaterThan(first.span[1]);
  expect([timeS[0], dots[0].atS]).toEqual(first.span);
  // Nothing is known of the time between two trials, so no line is drawn there.
  expect(lines[0].values.slice(0, 3)).toEqual([expect.any(Number), lines[0].values[0], null]);
  expect(timeS).toEqual(timeS.toSorted((a, b) => a - b));
  expect(lines[0].values.at(-1)).toBeLessThan(lines[0].values[0]);
}, 120_000);
