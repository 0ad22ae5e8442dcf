// @module-tag slow
// What the map and its sentence show of real runs, and that any regions fit on it.

import { expect, test } from "vitest";
import { playPreset } from "#testing/testkit/sim/play-preset.ts";
import { manifest } from "../manifest.ts";
import { createRegionsView } from "../view/regions-view.ts";
import { layOutMap } from "./map-layout.ts";
import { currentLatencyUs, domainsIn, outcomeOf } from "./regions.ts";

const QUIET = { taskEveryMs: 5_000, trialEveryTasks: 0 };
const outage = (level, name) => ({ kind: "begin_outage", target: "network", level, name });
const play = (seed, more = {}) =>
  playPreset(manifest.scenarios[0], createRegionsView(), seed, { ...QUIET, ...more });

test.each([
  [1, 0.2],
  [2, 4],
])("without Virginia the preset keeps its quorum, over the longer way (seed %i, at %f s)", (seed, pressS) => {
  const { at, act } = play(seed);
  expect(outcomeOf(at(pressS).data).tone).toBe("neutral");
  act(outage("region", "virginia"));
  const { data } = at(pressS + 10);
  expect(data.quorum).toEqual({ voters: 5, reached: 3, hasQuorum: true });
  expect(data.entry).toMatchObject({ region: "ohio", isOpen: true });
  // To Ohio and from there to Oregon, and back.
  expect(currentLatencyUs(data)).toBeGreaterThan(64_000);
  expect(outcomeOf(data).text).toMatch(
    /^Virginia is down, but Ohio and Oregon keep the quorum: a commit takes \d+/,
  );
});

test("one region survives a zone; in a total outage there is no latency from its first moment on", () => {
  const { at, act } = play(1, { placement: "virginia_a/virginia_b/virginia_c" });
  act(outage("zone", "virginia_b"));
  expect(outcomeOf(at(4).data).text).toMatch(
    /^Zone Virginia B is down, but Virginia keeps the quorum: a commit/,
  );
  act(outage("region", "virginia"));
  const { data } = at(4.01);
  expect([currentLatencyUs(data), data.quorum.reached, outcomeOf(data).tone]).toEqual([null, 0, "bad"]);
  expect(at(7).data.seconds.at(-1)).toMatchObject({ latencyUs: null, failed: 5, nodesDown: 5 });
});

test.each([1, 2, 3, 5, 12])(
  "%i regions of a user's table lie within the map, clear of each other",
  (count) => {
    const rows = Array.from({ length: 20 }, (_, i) => ({
      region: `r${i % count}`,
      zone: `r${i % count}_${i % 7}`,
    }));
    for (const [width, isNarrow] of [
      [956, false],
      [356, true],
    ] as const) {
      const map = layOutMap(domainsIn(rows, "region"), { x: 0, y: 0, width, height: 270 }, isNarrow);
      const boxes = [map.client, ...map.regions.map(({ box }) => box)];
      for (const [index, a] of boxes.entries()) {
        expect(Math.min(a.x, a.y, width - a.x - a.width, 270 - a.y - a.height)).toBeGreaterThan(-0.01);
        const meets = (b) =>
          a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
        expect(boxes.slice(index + 1).filter(meets)).toEqual([]);
      }
    }
  },
);
