/** The link for a class: the run that is open, from its beginning to the first question, with what is locked and hidden. */

import { WHOLE_PAGE } from "../../../../web/state/display.ts";
import { withEndCheck } from "../../../../web/state/link-fields.ts";
import { addressOfHash, changedHash } from "../../../../web/state/run-spec.ts";
import type { RunStore } from "../../../../web/state/run-store.ts";
import { type Sheet, writeSheet } from "../../../../web/state/teach/sheet.ts";
import type { Bench } from "./bench-store.ts";

/** Returns the class link's URL hash, or null while no run is open. `hash` links to the current run. */
export function classHash(
  hash: string,
  sheet: Sheet,
  { lock, hide }: Pick<Bench, "lock" | "hide">,
  runStore: RunStore,
): string | null {
  const firstUs = sheet.questions[0]?.atUs ?? 0;
  const display = { ...WHOLE_PAGE, lock, hide };
  // If the first question is at time 0, the run opens paused.
  const moment = firstUs === 0 ? { atUs: 0, untilUs: null } : { atUs: null, untilUs: firstUs };
  const carried = { ask: writeSheet(sheet) };
  // Tallies would show students how an earlier class answered. The run is the same without them.
  const inputs =
    addressOfHash(hash, runStore)?.inputs.filter(({ action }) => action.kind !== "class_tally") ?? [];
  const link = changedHash(hash, { ...moment, inputs, selection: null, display, carried }, runStore);
  return link === null ? null : withEndCheck(link);
}
