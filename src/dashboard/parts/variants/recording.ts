/** The recorded variants of the day, so that its band is there at once. `npm run generate -- day` writes them. */

import { isSameSetup } from "#analysis/variants/band-runs.ts";
import type { BandSubject } from "#analysis/variants/band-subject.ts";
import { DAY } from "#analysis/variants/day.ts";
import type { VariantSecond } from "#analysis/variants/recorder.ts";
import type { RunSpec } from "#analysis/variants/variation.ts";
import { loadCode } from "#worker/load-code.ts";
import type { BandRecording } from "./band-store.ts";

export interface RecordedDay {
  readonly subject: BandSubject;
  /** By the id of the variant, the JSON of its `PackedSecond`s. */
  readonly runs: Readonly<Record<string, string>>;
}

export type PackedSecond = readonly [
  sent: number,
  lost: number,
  VariantSecond["outcomes"],
  VariantSecond["levels"],
  VariantSecond["breached"],
];

export const DAY_RUN: RunSpec = { scenario: DAY.scenario, seed: DAY.seed, inputs: [] };

/** Undefined unless `run` is the day. It may have inputs of its own, from which on the recording is not true of it. */
export async function loadRecording(run: RunSpec): Promise<BandRecording | undefined> {
  if (!isSameSetup(run, DAY_RUN)) return undefined;
  const { subject, runs } = (await loadCode(() => import("./recorded-day.ts"))).RECORDED_DAY;
  const unpack = ([sent, lost, outcomes, levels, breached]: PackedSecond): VariantSecond => ({
    sent,
    lost,
    outcomes,
    levels,
    breached,
  });
  const records = Object.entries(runs).map(([id, text]) => [id, { seconds: JSON.parse(text).map(unpack) }]);
  return { run: DAY_RUN, subject, records: Object.fromEntries(records) };
}
