/** Text in local storage. Private windows may refuse storage; values then last in memory until the page closes. */

import { prefetchCode } from "../../host/load-code.ts";

/** The newest text of each key that waits for space. */
const waiting = new Map<string, string>();

/** Returns null if nothing is stored. */
export function readKept(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

export function writeKept(key: string, text: string): void {
  waiting.delete(key);
  try {
    localStorage.setItem(key, text);
  } catch (error) {
    // Otherwise storage is unavailable, as in some private windows.
    if ((error as Error).name === "QuotaExceededError") writeWhenFreed(key, text).catch(() => undefined);
  }
}

/** In Firefox, local storage shares its quota with the checkpoints on disk. */
async function writeWhenFreed(key: string, text: string): Promise<void> {
  waiting.set(key, text);
  await (await prefetchCode(() => import("../../host/checkpoint-cache/slots.ts")))?.freeCheckpointFiles();
  if (waiting.get(key) === text) localStorage.setItem(key, text);
}
