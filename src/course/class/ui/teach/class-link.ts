/** The quiz link: the run that is open, up to the first question, with what is locked and hidden. */

import { WHOLE_PAGE } from "#dashboard/state/display.ts";
import { withEndCheck } from "#dashboard/state/link-fields.ts";
import { addressOfHash, changedHash } from "#dashboard/state/run-spec.ts";
import type { RunStore } from "#dashboard/state/run-store.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { type Sheet, writeSheet } from "../../results/sheet.ts";
import type { Bench } from "./bench-store.ts";

/** The longest that a student waits for the first question, in real time. */
const LEAD_IN_US = 5_000_000;

export function withoutTallies(inputs: readonly InputRecord[]): readonly InputRecord[] {
  return inputs.filter(({ action }) => action.kind !== "class_tally");
}

/** Returns the quiz link's URL hash, or null while no run is open. `hash` links to the current run. */
export function classHash(
  hash: string,
  sheet: Sheet,
  { lock, hide }: Pick<Bench, "lock" | "hide">,
  runStore: RunStore,
): string | null {
  const firstUs = sheet.questions[0]?.atUs ?? 0;
  const display = { ...WHOLE_PAGE, lock, hide };
  const address = addressOfHash(hash, runStore);
  const startUs = Math.round(firstUs - LEAD_IN_US * (address?.speed ?? 1));
  // If the first question is at time 0, the run opens paused.
  const moment =
    firstUs === 0 ? { atUs: 0, untilUs: null } : { atUs: startUs > 0 ? startUs : null, untilUs: firstUs };
  const carried = { ask: writeSheet(sheet) };
  // Tallies would show students how an earlier class answered. The run is the same without them.
  const inputs = withoutTallies(address?.inputs ?? []);
  const link = changedHash(hash, { ...moment, inputs, selection: null, display, carried }, runStore);
  return link === null ? null : withEndCheck(link);
}
