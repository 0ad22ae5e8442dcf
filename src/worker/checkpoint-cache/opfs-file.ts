/**
 * A `CacheFile` in the origin private file system: the files of the slots that this worker holds, end to end.
 * A tab that needs a slot gets one from each tab that holds at least two more.
 */

import type { CacheFile, FileOwner } from "./cache-file.ts";
import { CHANNEL, hasRoomFor, lockOf, openFolder, SLOT_BYTES, SLOTS, type SlotMessage } from "./slots.ts";

/** Pauses before the next request for a slot. A tab that has given one up leaves it to the tab that asked. */
const PAUSE_MS = { afterRefusal: 1_000, afterSharing: 5_000 };

interface Slot {
  readonly handle: FileSystemSyncAccessHandle;
  /** Closes and removes the file, and then releases the lock. */
  readonly release: () => void;
}

export class OpfsFile implements CacheFile {
  readonly #owner: FileOwner;
  readonly #clock: () => number;
  readonly #channel = new BroadcastChannel(CHANNEL);
  readonly #slots: Slot[] = [];
  #isGrowing = false;
  #isClosed = false;
  #pausedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(owner: FileOwner, clock: () => number) {
    this.#owner = owner;
    this.#clock = clock;
    this.#channel.onmessage = ({ data }: MessageEvent<SlotMessage>) => {
      if (data.kind === "yield") owner.fail("yielded");
      else if (this.#slots.length > data.held + 1) this.#share();
    };
  }

  get limitBytes(): number {
    return this.#slots.length * SLOT_BYTES;
  }

  reserve(bytes: number): void {
    const isAtLimit = this.#slots.length === SLOTS.length;
    if (bytes <= this.limitBytes || isAtLimit || this.#isGrowing || this.#clock() < this.#pausedUntilMs)
      return;
    this.#isGrowing = true;
    this.#grow().then(
      (hasGrown) => {
        this.#isGrowing = false;
        if (!hasGrown) this.#pausedUntilMs = this.#clock() + PAUSE_MS.afterRefusal;
      },
      (error: Error) => this.#owner.fail(error.name === "QuotaExceededError" ? "full" : "refused"),
    );
  }

  read(into: Uint8Array, at: number): number {
    return this.#slots[Math.floor(at / SLOT_BYTES)]?.handle.read(into, { at: at % SLOT_BYTES }) ?? 0;
  }

  write(bytes: Uint8Array, at: number): number {
    return this.#slots[Math.floor(at / SLOT_BYTES)]?.handle.write(bytes, { at: at % SLOT_BYTES }) ?? 0;
  }

  close(): void {
    this.#isClosed = true;
    this.#channel.close();
    for (const slot of this.#slots.splice(0)) slot.release();
  }

  #share(): void {
    this.#pausedUntilMs = this.#clock() + PAUSE_MS.afterSharing;
    this.#owner.shrink(this.limitBytes - SLOT_BYTES);
    this.#slots.pop()?.release();
  }

  async #grow(): Promise<boolean> {
    const folder = await openFolder(true);
    if (!(await hasRoomFor(SLOT_BYTES))) {
      if (this.#slots.length === 0) this.#owner.fail("full");
      return false;
    }
    for (const name of SLOTS) {
      const slot = await takeSlot(folder, name);
      if (slot === undefined) continue;
      if (this.#isClosed) slot.release();
      else this.#slots.push(slot);
      return true;
    }
    if (!this.#isClosed)
      this.#channel.postMessage({ kind: "share", held: this.#slots.length } satisfies SlotMessage);
    return false;
  }
}

/** Undefined if the slot is taken. */
function takeSlot(folder: FileSystemDirectoryHandle, name: string): Promise<Slot | undefined> {
  return new Promise((resolve, reject) => {
    const hold = async (lock: Lock | null): Promise<void> => {
      const handle = lock === null ? undefined : await openHandle(folder, name);
      if (handle === undefined) return resolve(undefined);
      await new Promise<void>((release) => resolve({ handle, release }));
      handle.close();
      await folder.removeEntry(name);
    };
    navigator.locks.request(lockOf(name), { ifAvailable: true }, hold).catch(reject);
  });
}

/** Undefined while the browser has not yet closed the handle of a tab that is gone. */
async function openHandle(
  folder: FileSystemDirectoryHandle,
  name: string,
): Promise<FileSystemSyncAccessHandle | undefined> {
  const file = await folder.getFileHandle(name, { create: true });
  try {
    const handle = await file.createSyncAccessHandle();
    handle.truncate(0);
    return handle;
  } catch (error) {
    // WebKit uses the second name.
    if (["NoModificationAllowedError", "InvalidStateError"].includes((error as Error).name)) return undefined;
    throw error;
  }
}
