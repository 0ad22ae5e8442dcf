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
export const RESUME_DATABASE = "mabeam.checkpoints";
/** Checkpoints never take the last of the origin's quota. */
const QUOTA_LEFT_BYTES = 2 * SLOT_BYTES;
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

export async function hasRoomFor(bytes: number): Promise<boolean> {
  // Safari 16 has no estimate.
  const { quota = Number.POSITIVE_INFINITY, usage = 0 } = (await navigator.storage.estimate?.()) ?? {};
  return quota - usage >= bytes + QUOTA_LEFT_BYTES;
}

/** Removes the files of closed and crashed tabs. */
export async function removeOrphans(): Promise<void> {
  await removeFiles({ ifAvailable: true });
}

/** For the page. Its worker ends with it, so the service worker removes the files. */
export function removeFilesOnLeaving(): void {
  addEventListener("pagehide", () => navigator.serviceWorker?.controller?.postMessage("closed"));
}

/** Makes every tab give up its checkpoints on disk, and removes their files and their database. False if there were none. It never rejects. */
export async function freeCheckpointFiles(): Promise<boolean> {
  const channel = new BroadcastChannel(CHANNEL);
  const askTabs = (): void => channel.postMessage({ kind: "yield" } satisfies SlotMessage);
  const [found, hadDatabase] = await Promise.all([
    removeFiles({ signal: AbortSignal.timeout(YIELD_WAIT_MS) }, askTabs),
    deleteResumeDatabase(),
  ]);
  channel.close();
  return found > 0 || hadDatabase;
}

/** Deletes the checkpoints that survive a reload. The runs that are open save no more. False if there was no database. */
export function deleteResumeDatabase(): Promise<boolean> {
  return new Promise<boolean>((resolve, reject) => {
    const request = indexedDB.deleteDatabase(RESUME_DATABASE);
    request.onsuccess = (event) => resolve((event as IDBVersionChangeEvent).oldVersion > 0);
    request.onerror = reject;
    AbortSignal.timeout(YIELD_WAIT_MS).onabort = reject;
  }).catch(() => false);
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
