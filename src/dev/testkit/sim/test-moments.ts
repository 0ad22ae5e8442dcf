/**
 * Runs each named moment of a feature and checks its claim. When a change to the simulation shifts a moment, find the
 * new instant in the event log and correct `atUs`.
 */

import { test } from "vitest";
import type { NamedMoment } from "../../../analysis/moment.ts";
import { Run } from "../../../analysis/run/run.ts";
import { optionsFor } from "./open-run.ts";

/** `claims`, by moment id, get the run paused at the moment. */
export function testMoments(
  moments: readonly NamedMoment[],
  claims: Readonly<Record<string, (run: Run) => void>>,
): void {
  test.each(moments)("$id", ({ id, scenario, seed, atUs }) => {
    const claim = claims[id];
    if (claim === undefined) throw new Error(`the moment ${id} has no claim to check`);
    const run = new Run(optionsFor(scenario, seed, {}));
    run.advance(atUs, Number.POSITIVE_INFINITY);
    claim(run);
  });
}

/** Events of this name shortly before the moment, by the numbers of their nodes. */
export function justBefore(run: Run, name: string, withinUs: number): readonly number[] {
  const { nowUs } = run.world;
  return run.domain
    .since(0)
    .filter((event) => event.name === name && event.atUs > nowUs - withinUs)
    .map((event) => event.node + 1);
}
