// The demo's last screen runs four fixed batch sizes. Their best has to be the best of all sizes, on the inputs that the demo gave.
// @vitest-environment happy-dom

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readTrafficSeconds } from "../../../analysis/cluster/traffic.ts";
import { TrafficRuns } from "../../../host/traffic-runs.ts";
import { FIXED_SIZES, findBestRun, listBaselines, measureCost } from "../../shared/view/baselines.ts";
import { openDemo } from "./testkit/open-demo.ts";

const ALL_SIZES = Array.from({ length: 32 }, (_, at) => at + 1);

const loadDigits = async () => new Uint8Array(readFileSync("src/platform/mabeam/learning/data/digits.bin"));

test.for(["left alone", "skipped through"])(
  "no other fixed batch size beats the one that is shown, in a demo that is %s",
  { timeout: 600_000 },
  async (pace) => {
    const { session, director, tick, run } = await openDemo(2);
    for (let [[scene], pressedIn] = [await tick(), ""]; scene.id !== "end"; [scene] = await tick()) {
      if (pace === "skipped through" && pressedIn !== scene.id) director.turn(1);
      pressedIn = scene.id;
    }
    const { client } = session;
    const spec = { scenario: "platform", seed: 42, ...client.settings(), inputs: client.inputs() };
    const own = readTrafficSeconds(run());
    const agents = measureCost(own, spec);
    const specs = listBaselines(spec, ALL_SIZES);
    const { value } = await new TrafficRuns(loadDigits).measure(specs, own.at(-1).atS * 1e6, () => true);
    const [untuned, ...fixed] = value.runs.map((seconds) => measureCost(seconds, spec));
    const best = findBestRun(fixed);
    expect(FIXED_SIZES).toContain(ALL_SIZES[best]);

    // The speaker notes say who wins what.
    expect(fixed[best].failed).toBeLessThan(agents.failed);
    expect(agents.failed).toBeLessThan(untuned.failed);
    expect(agents.normalMs).toBeLessThan(fixed[best].normalMs);
  },
);
