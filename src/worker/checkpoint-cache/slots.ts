/**
 * How the tabs of one origin share the cache. There are 16 *slots*, each a file of limited size and a Web Lock, so the
 * total is bounded whatever a tab does. The browser releases the locks of a tab that closes or crashes.
 *
 * Invariant: a slot's file is opened or removed only under its lock. `tools/build/service-worker.js` follows the same rule.
 */

import { CACHE_BYTES_MAX, PAGE_BYTES } from "./cache-file.ts";

const FOLDER = "checkpoints";
export const CHANNEL = "mabeam.checkpoints";
export const SLOTS = Array.from({ length: 16 }, (_, slot) => String(slot));
export const SLOT_BYTES = PAGE_BYTES * Math.floor(CACHE_BYTES_MAX / SLOTS.length / PAGE_BYTES);
/** A tab that has not answered by then is hung. */
const YIELD_WAIT_MS = 10_000;

export type SlotMessage =
  /** The sender needs a slot, and holds this many. */
  | { readonly kind: "share"; readonly held: number }
  /** Saved work needs the space. */
  | { readonly kind: "yield" };

export const lockOf = (slot: string): string => `${CHANNEL}.${slot}`;

export async function openFolder(create: boolean): Promise<FileSystemDirectoryHandle> {
  return (await navigator.storage.getDirectory()).getDirectoryHandle(FOLDER, { create });
}

/** Removes the files of closed and crashed tabs. */
export async function removeOrphans(): Promise<void> {
  await removeFiles({ ifAvailable: true });
}

/** For the page. Its worker ends with it, so the service worker removes the files. */
export function removeFilesOnLeaving(): void {
  addEventListener("pagehide", () => navigator.serviceWorker?.controller?.postMessage("closed"));
}

/** Makes every tab give up its checkpoints on disk, and removes their files. False if there were none. It never rejects. */
export async function freeCheckpointFiles(): Promise<boolean> {
  const channel = new BroadcastChannel(CHANNEL);
  const askTabs = (): void => channel.postMessage({ kind: "yield" } satisfies SlotMessage);
  const found = await removeFiles({ signal: AbortSignal.timeout(YIELD_WAIT_MS) }, askTabs);
  channel.close();
  return found > 0;
}

/** Resolves to the number of files that it has found. */
async function removeFiles(options: LockOptions, onListed?: () => void): Promise<number> {
  try {
    const folder = await openFolder(false);
    const slots: string[] = [];
    for await (const slot of folder.keys()) slots.push(slot);
    onListed?.();
    const remove = (slot: string): Promise<unknown> =>
      navigator.locks.request(lockOf(slot), options, (lock) => lock && folder.removeEntry(slot));
    await Promise.allSettled(slots.map(remove));
    return slots.length;
  } catch {
    // There is no folder, or storage is refused.
    return 0;
  }
}
