/**
 * The tallies of each live class, kept in this browser after the class and its tab have gone. They name nobody.
 *
 * Invariants: only the teacher deletes a class; invalid or missing storage gives an empty list.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { readKept, writeKept } from "../../../../web/state/kept-text.ts";
import type { Tally } from "./tally.ts";

export interface PastClass {
  readonly code: string;
  /** When its first tally was kept. */
  readonly timeMs: number;
  readonly tallies: readonly Tally[];
}

const STORAGE_KEY = "mabeam.tallies";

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

/** Another tab may have written meanwhile. Without storage, the store has all there is. */
function currentHistory(): readonly PastClass[] {
  const text = readKept(STORAGE_KEY);
  return text === null ? historyStore.getState() : parseHistory(text);
}

function write(classes: readonly PastClass[]): void {
  historyStore.setState(classes, true);
  writeKept(STORAGE_KEY, JSON.stringify(classes));
}

function parseHistory(text: string | null): readonly PastClass[] {
  try {
    return (JSON.parse(text ?? "[]") as PastClass[]).filter(
      ({ code, timeMs, tallies }) =>
        typeof code === "string" &&
        Number.isFinite(timeMs) &&
        tallies.every(({ counts }) => typeof counts === "string"),
    );
  } catch {
    return [];
  }
}
