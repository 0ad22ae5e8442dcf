/**
 * The tallies of each live class, kept in this browser after the class and its tab have gone. They name nobody.
 *
 * Invariants: only the teacher deletes a class; storage that cannot be read whole is set aside.
 */

import * as v from "valibot";
import { createStore, type StoreApi } from "zustand/vanilla";
import { readKept } from "../../../../web/state/kept-text.ts";
import { benchStore } from "../teach/bench-store.ts";
import { discardUnreadable, setAside, writeAfterCopies } from "../teach/unreadable.ts";
import type { Tally } from "./tally.ts";

/**
 * The local storage key `mabeam.tallies` has a JSON list of live classes, the newest first, and `mabeam.teach` has the
 * teacher's drafts. If either cannot be read, its text is copied to `mabeam.teach.unreadable`, and Teach offers it as a file.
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

const STORAGE_KEY = "mabeam.tallies";

const LIST = v.pipe(v.string(), v.parseJson(), v.array(v.unknown()));
const PAST_CLASS = v.object({
  code: v.string(),
  timeMs: v.number(),
  tallies: v.array(v.object({ question: v.string(), counts: v.string() })),
});

/** The newest first. */
export const historyStore: StoreApi<readonly PastClass[]> = createStore(() =>
  parseHistory(readKept(STORAGE_KEY)),
);

export function keepTallies(code: string, tallies: readonly Tally[]): void {
  const classes = currentHistory();
  const timeMs = classes.find((one) => one.code === code)?.timeMs ?? Date.now();
  write([{ code, timeMs, tallies }, ...classes.filter((one) => one.code !== code)]);
}

export function deleteTallies(code: string): void {
  write(currentHistory().filter((one) => one.code !== code));
}

/** Drops what cannot be read, copies and originals, so that it is not reported again. */
export function discardDamage(): void {
  const classes = currentHistory();
  discardUnreadable();
  write(classes);
  benchStore.setState({});
}

/** Another tab may have written meanwhile. Without storage, the store has all there is. */
function currentHistory(): readonly PastClass[] {
  const text = readKept(STORAGE_KEY);
  return text === null ? historyStore.getState() : parseHistory(text);
}

function write(classes: readonly PastClass[]): void {
  historyStore.setState(classes, true);
  writeAfterCopies(STORAGE_KEY, JSON.stringify(classes));
}

function parseHistory(text: string | null): readonly PastClass[] {
  if (text === null) return [];
  const list = v.safeParse(LIST, text);
  const classes = list.success ? list.output.filter((one) => v.is(PAST_CLASS, one)) : [];
  if (!list.success || classes.length < list.output.length) setAside(STORAGE_KEY, text);
  return classes as unknown as readonly PastClass[];
}
