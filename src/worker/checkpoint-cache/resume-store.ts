/**
 * The IndexedDB database of the checkpoints that survive a reload. All tabs share it. It is apart from that of saved work,
 * so that it can be deleted as a whole. Every function rejects where the browser refuses storage.
 *
 * Invariants
 * - One transaction writes a checkpoint and deletes those that it displaces, so the bounds hold for any number of tabs.
 * - A state is returned only if it and its entry are as they were written.
 */

import { type IDBPDatabase, openDB } from "idb";
import type { Place } from "#analysis/timeline/checkpoint.ts";
import { assert } from "#beam/base/index.ts";
import type { Packed } from "./portable.ts";
import { hasRoomFor, RESUME_DATABASE } from "./slots.ts";

/**
 * Checkpoints that survive a reload, for all runs and tabs together. The oldest go first.
 * @limit Checkpoints
 */
const RESUME_BYTES_MAX = 128_000_000;
const ENTRIES_MAX = 48;
const STORES = ["entries", "states"];

export interface Entry {
  /** Everything that the state depends on. */
  readonly key: string;
  readonly place: Place;
  /** The run was paused there, so a link may name that moment. */
  readonly isPause: boolean;
}

export interface StoredEntry extends Entry {
  /** Rises with each write. */
  readonly id: number;
  readonly bytes: number;
  readonly checksum: string;
}

export async function openStore(): Promise<IDBPDatabase> {
  return openDB(RESUME_DATABASE, 1, {
    upgrade(created) {
      created.createObjectStore("entries", { keyPath: "id", autoIncrement: true });
      created.createObjectStore("states");
    },
    // Saved work needs the space. The closed connection refuses further writes.
    blocking: (_version, _wanted, { target }) => (target as IDBDatabase).close(),
  });
}

export function listEntries(store: IDBPDatabase): Promise<readonly StoredEntry[]> {
  return store.getAll("entries");
}

/** Rejects if the state is gone or damaged. */
export async function readState(store: IDBPDatabase, entry: StoredEntry): Promise<Packed> {
  const state: Packed = await store.get("states", entry.id);
  assert(entry.checksum === (await computeChecksum(entry, state)), "a stored checkpoint is damaged");
  return state;
}

/** Writes nothing if the state would displace most others, or take the last of the quota. */
export async function writeState(
  store: IDBPDatabase,
  { state, ...entry }: Entry & { readonly state: Packed },
  listSurplus: (earlier: readonly StoredEntry[]) => readonly StoredEntry[],
): Promise<void> {
  const bytes = state.bytes.length + JSON.stringify([entry, state.names]).length;
  if (3 * bytes > RESUME_BYTES_MAX || !(await hasRoomFor(bytes))) return;
  const checksum = await computeChecksum(entry, state);
  await replaceEntries(
    store,
    (earlier) => {
      const surplus = listSurplus(earlier);
      const others = earlier.filter((one) => !surplus.includes(one));
      let total = bytes;
      const lastGone = others.findLastIndex((one, index) => {
        total += one.bytes;
        return !(total <= RESUME_BYTES_MAX && others.length - index < ENTRIES_MAX);
      });
      return [...surplus, ...others.slice(0, lastGone + 1)];
    },
    { entry: { ...entry, bytes, checksum }, state },
  );
}

/** Deletes the chosen checkpoints, and adds the replacement if there is one. */
export async function replaceEntries(
  store: IDBPDatabase,
  choose: (all: readonly StoredEntry[]) => readonly StoredEntry[],
  replacement?: { readonly entry: Omit<StoredEntry, "id">; readonly state: Packed },
): Promise<void> {
  const transaction = store.transaction(STORES, "readwrite");
  const [entries, states] = [transaction.objectStore("entries"), transaction.objectStore("states")];
  const change = async (): Promise<void> => {
    for (const { id } of choose(await entries.getAll()))
      await Promise.all([entries.delete(id), states.delete(id)]);
    if (replacement !== undefined) await states.put(replacement.state, await entries.add(replacement.entry));
  };
  await Promise.all([change(), transaction.done]);
}

async function computeChecksum({ key, place }: Entry, { bytes, names }: Packed): Promise<string> {
  const parts = [new TextEncoder().encode(JSON.stringify([key, place, names])), bytes];
  const digests = await Promise.all(
    parts.map((part) => crypto.subtle.digest("SHA-256", part as BufferSource)),
  );
  return digests.map((digest) => new Uint32Array(digest)).join();
}
