/** The landing run without any input: when its decisions begin and end, and its alerts. */

import { expect } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readAlertHistory, readProposals, readTuning } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

/**
 * A whole decision reaches from the start of the winning trial to its rejection, or else to the end of its probation.
 * `alerts` are all that may fire, each with the whole seconds of its start and end.
 */
export function expectAliveWhenLeftAlone(seed: number, untilS: number, alerts: readonly string[] = []): void {
  const options = optionsFor(DEFAULT_SCENARIO.id, seed, DEFAULT_SCENARIO.preset);
  const run = new Run({ ...options, checks: false, isLean: true });
  run.advance(untilS * 1_000_000, Number.POSITIVE_INFINITY);
  const { trials } = readTuning(run.world.nodes);
  const decisions = readProposals(run.world.nodes)
    .toReversed()
    .flatMap(({ id, source, state, decidedUs, ...votes }) => {
      const own = trials.filter(({ proposal }) => proposal === id);
      const probation = own.find(({ purpose }) => purpose === "probation");
      const endedUs = state === "rejected" ? decidedUs : (probation?.endedUs ?? null);
      if (source !== "live" || endedUs === null) return [];
      return {
        fromS: (own[0]?.startedUs ?? 0) / 1_000_000,
        untilS: endedUs / 1_000_000,
        isContested: votes.for > 0 && votes.against > 0,
        wasAccepted: probation !== undefined,
      };
    });
  const said = JSON.stringify(decisions);
  const watched = decisions.filter((one) => one.isContested && one.fromS >= 8 && one.untilS <= 40);
  expect(watched.length, said).toBeGreaterThan(0);
  expect(decisions.filter((one) => one.wasAccepted).length, said).toBeGreaterThan(0);
  const endsS = [...decisions.map((one) => one.untilS), untilS];
  expect(Math.max(...endsS.map((endS, at) => endS - (endsS[at - 1] ?? 0))), said).toBeLessThanOrEqual(60);
  const fired = readAlertHistory(run.world.nodes).map(
    ({ rule, firedAtUs, resolvedAtUs }) =>
      `${rule} from ${Math.floor(firedAtUs / 1e6)} to ${Math.floor((resolvedAtUs ?? Infinity) / 1e6)} s`,
  );
  expect(fired).toEqual(alerts);
  expect(run.notes).toEqual([]);
}
