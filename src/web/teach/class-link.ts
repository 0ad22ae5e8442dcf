/** The link for a class: the run that is open, from its beginning to the first question, with what is locked and hidden. */

import { WHOLE_PAGE } from "../state/display.ts";
import { withEndCheck } from "../state/link-fields.ts";
import { changedHash } from "../state/run-spec.ts";
import type { RunStore } from "../state/run-store.ts";
import { type Sheet, writeSheet } from "../state/teach/sheet.ts";
import type { Bench } from "./bench-store.ts";

/** Fragment of the page's address; null while no run is open. `hash` is that of the run as it stands. */
export function classHash(
  hash: string,
  sheet: Sheet,
  { lock, hide }: Pick<Bench, "lock" | "hide">,
  runStore: RunStore,
): string | null {
  const firstUs = sheet.questions[0]?.atUs ?? 0;
  const display = { ...WHOLE_PAGE, lock, hide };
  // What is asked before anything happens is asked of a run that rests.
  const moment = firstUs === 0 ? { atUs: 0, untilUs: null } : { atUs: null, untilUs: firstUs };
  const carried = { ask: writeSheet(sheet) };
  const link = changedHash(hash, { ...moment, selection: null, display, carried }, runStore);
  return link === null ? null : withEndCheck(link);
}
