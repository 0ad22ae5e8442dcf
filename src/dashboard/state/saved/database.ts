/**
 * The IndexedDB database of saved work. Every function rejects where the browser refuses storage.
 *
 * Invariants
 * - An item and its files are written in one transaction, so a full disk leaves the earlier version whole.
 * - A file is stored once, under its hash, and is deleted with the last record that names it.
 */

import { type IDBPDatabase, type IDBPTransaction, openDB } from "idb";
import { contentHashOf } from "#beam/world/attachments.ts";
import type { Attachment } from "#worker/attachments/reference.ts";
import { hashOfBytes, type Item } from "./items.ts";

/**
 * Saved work is in the IndexedDB database `mabeam`, version 1, which users' code cannot reach. The store `items` has
 * the items under `[key, tab]`. The store `files` has each file's bytes under its hash; a file whose bytes do not
 * match is discarded.
 *
 * A tab that opens another tab's item copies it, or moves it if that tab is closed. Session storage has the tab's id
 * (`mabeam.tab`) and the keys of its open items (`mabeam.open.…`).
 *
 * @format Saved work
 */
const NAME = "mabeam";
const VERSION = 1;
const STORES = ["items", "files"];

/** The store guarantees these fields, and nothing else. */
export interface ItemId {
  readonly key: string;
  readonly tab: string;
}

type Writing = IDBPTransaction<unknown, string[], "readwrite">;

let opening: Promise<IDBPDatabase> | undefined;

async function database(): Promise<IDBPDatabase> {
  const forget = (): void => {
    opening = undefined;
  };
  opening ??= openDB(NAME, VERSION, {
    upgrade(created) {
      created.createObjectStore("items", { keyPath: ["key", "tab"] });
      created.createObjectStore("files");
    },
    // Another tab has a newer version of the app, or the user clears the site's data.
    blocking(_version, _wanted, { target }) {
      (target as IDBDatabase).close();
      forget();
    },
    terminated: forget,
  });
  opening.catch(forget);
  return opening;
}

async function transact(work: (transaction: Writing) => Promise<void>): Promise<void> {
  const transaction = (await database()).transaction(STORES, "readwrite");
  const { done } = transaction;
  done.catch(() => undefined);
  try {
    await work(transaction);
  } catch (error) {
    // The transaction knows the cause. Its requests only report that they were aborted.
    if (transaction.error !== null) throw transaction.error;
    transaction.abort();
    throw error;
  }
  await done;
}

/** All records, or those of one key. They are not validated. */
export async function getRecords(key?: string): Promise<readonly ItemId[]> {
  return (await database()).getAll("items", key === undefined ? null : IDBKeyRange.bound([key], [key, []]));
}

/** The records whose key begins with `prefix`. They are not validated. */
export async function getRecordsUnder(prefix: string): Promise<readonly ItemId[]> {
  return (await database()).getAll("items", IDBKeyRange.bound([prefix], [`${prefix}\uffff`]));
}

export interface Write {
  readonly item: Item;
  readonly files: readonly Attachment[];
  /** Leaves an item deleted if it has been deleted. */
  readonly isUpdateOnly?: boolean;
  /** The record of a closed tab, whose place the item takes. */
  readonly replaces?: ItemId | undefined;
}

export function putItem({ item, files, isUpdateOnly, replaces }: Write): Promise<void> {
  return transact(async (transaction) => {
    const [itemStore, fileStore] = [transaction.objectStore("items"), transaction.objectStore("files")];
    if (isUpdateOnly && (await itemStore.count([item.key, item.tab])) === 0) return;
    for (const { reference, bytes } of files) {
      const hash = contentHashOf(reference);
      if ((await fileStore.count(hash)) === 0) await fileStore.put(bytes, hash);
    }
    if (replaces !== undefined) await itemStore.delete([replaces.key, replaces.tab]);
    await itemStore.put(item);
  });
}

export function deleteRecords(ids: readonly ItemId[]): Promise<void> {
  return transact(async (transaction) => {
    const [itemStore, fileStore] = [transaction.objectStore("items"), transaction.objectStore("files")];
    for (const { key, tab } of ids) await itemStore.delete([key, tab]);
    // Records that this version cannot read keep their files too.
    const named = (await itemStore.getAll()).flatMap(({ files }) => files);
    const kept = new Set(named.map((reference) => contentHashOf(String(reference))));
    for (const hash of await fileStore.getAllKeys())
      if (!kept.has(String(hash))) await fileStore.delete(hash);
  });
}

export async function hasFile(reference: string): Promise<boolean> {
  return (await (await database()).count("files", contentHashOf(reference))) > 0;
}

/** Code is approved by its hash, so bytes with another hash are never returned. They are deleted, so that the file can be saved again. */
export async function getFile(reference: string): Promise<Uint8Array | undefined> {
  const hash = contentHashOf(reference);
  const bytes: unknown = await (await database()).get("files", hash);
  if (bytes instanceof Uint8Array && (await hashOfBytes(bytes)) === hash) return bytes;
  if (bytes !== undefined) await (await database()).delete("files", hash);
  return undefined;
}
