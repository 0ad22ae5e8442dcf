/**
 * The tallies of each live class, kept in this browser after the class and its tab have gone. They name nobody.
 *
 * Invariants: only the teacher deletes a class; storage that cannot be read whole is set aside.
 */

import * as v from "valibot";
import { createStore, type StoreApi } from "zustand/vanilla";
import { storedRecord, validItems } from "#dashboard/state/storage/stored-record.ts";
import type { Tally } from "./tally.ts";

/**
 * The local storage key `mabeam.tallies` has a JSON list of live classes, the newest first, and `mabeam.teach` has the
 * teacher's drafts. If either cannot be read, it is [set aside](docs/reference/formats.md#unreadable-records).
 *
 * @format Saved answers
 */
export interface PastClass {
  /** The code with which students joined. */
  readonly code: string;
  /** When its first tally was kept, in milliseconds since 1970. */
  readonly timeMs: number;
  /** A `class_tally` input for each question, as in a journal. */
  readonly tallies: readonly Tally[];
}

const PAST_CLASS = v.object({
  code: v.string(),
  timeMs: v.number(),
  tallies: v.array(v.object({ question: v.string(), counts: v.string() })),
});

const record = storedRecord("mabeam.tallies", (json) =>
  validItems<PastClass>(json, (one) => v.is(PAST_CLASS, one)),
);

/** The newest first. */
export const historyStore: StoreApi<readonly PastClass[]> = createStore(() => record.read() ?? []);

export function keepTallies(code: string, tallies: readonly Tally[]): void {
  const classes = currentHistory();
  const timeMs = classes.find((one) => one.code === code)?.timeMs ?? Date.now();
  write([{ code, timeMs, tallies }, ...classes.filter((one) => one.code !== code)]);
}

export function deleteTallies(code: string): void {
  write(currentHistory().filter((one) => one.code !== code));
}

/** Another tab may have written meanwhile. */
function currentHistory(): readonly PastClass[] {
  return record.read() ?? historyStore.getState();
}

function write(classes: readonly PastClass[]): void {
  historyStore.setState(classes, true);
  record.write(classes);
}
