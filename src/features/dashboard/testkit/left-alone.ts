/** The landing run without any input: when its decisions begin and end, and its alerts. */

import { expect } from "vitest";
import { Run } from "../../../analysis/run/run.ts";
import { DEFAULT_SCENARIO } from "../../../catalog/provided.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { readAlertHistory, readTuning } from "../../../platform/cluster/index.ts";

/** A whole decision reaches from the start of the winning trial to the end of its probation. */
export function expectAliveWhenLeftAlone(seed: number, untilS: number): void {
  const options = optionsFor(DEFAULT_SCENARIO.id, seed, DEFAULT_SCENARIO.preset);
  const run = new Run({ ...options, checks: false, isLean: true });
  run.advance(untilS * 1_000_000, Number.POSITIVE_INFINITY);
  const { trials } = readTuning(run.world.nodes);
  const decisions = trials.flatMap(({ purpose, source, proposal, endedUs }) => {
    const startedUs = trials.find((one) => one.proposal === proposal)?.startedUs ?? 0;
    const isWhole = purpose === "probation" && source === "live" && endedUs !== null;
    return isWhole ? { fromS: startedUs / 1_000_000, untilS: endedUs / 1_000_000 } : [];
  });
  const said = JSON.stringify(decisions);
  expect(decisions.filter((one) => one.fromS >= 8 && one.untilS <= 40).length, said).toBeGreaterThan(0);
  const endsS = [...decisions.map((one) => one.untilS), untilS];
  expect(Math.max(...endsS.map((endS, at) => endS - (endsS[at - 1] ?? 0))), said).toBeLessThanOrEqual(60);
  expect(readAlertHistory(run.world.nodes)).toEqual([]);
  expect(run.notes).toEqual([]);
}
