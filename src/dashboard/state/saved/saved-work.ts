/**
 * Saves, finds, lists and deletes the user's work. No function rejects.
 *
 * Invariants
 * - A tab writes only records with its own id, or ones that never change. It copies another tab's item before it goes on with it.
 * - Work that is not in the database stays in memory, is listed as unsaved, and makes the browser warn before leaving.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Attachment } from "#worker/attachments/reference.ts";
import { storeAttachment, storedBytes } from "#worker/attachments/store.ts";
import { deleteResumeDatabase, freeCheckpointFiles } from "#worker/checkpoint-cache/slots.ts";
import { uiStore } from "../hooks.ts";
import { retryUnsaved } from "../storage/stored-text.ts";
import { addNotice } from "../ui-store.ts";
import {
  deleteRecords,
  getFile,
  getRecords,
  getRecordsUnder,
  hasFile,
  type ItemId,
  putItem,
  type Write,
} from "./database.ts";
import { type Item, type ItemContent, itemOf, readItem } from "./items.ts";
import { openSavedWork } from "./open-list.ts";
import { randomId, setAtRisk, tabId } from "./tab.ts";

const FULL = "The browser's storage for this site is full.";
const REFUSED = "The browser refuses storage for this site.";
const NOT_SAVED = "Some of your work is not saved, and is lost when you reload or close this tab.";
/** The browser closes a file, and counts its space as free, some time after it has been told to. */
const FREEING_PAUSES_MS = [200, 1_000, 4_000];

interface PendingWrite extends Write {
  /** Whether work is lost if it fails. */
  readonly isEssential: boolean;
  /** Why the last attempt failed. */
  readonly problem?: string | undefined;
}

const pending = new Map<string, PendingWrite>();
/** This tab's newest version of each item, whether or not it has reached the database. */
const newest = new Map<string, Item>();
let queue: Promise<unknown> = Promise.resolve();

/** Tells other tabs that this one is open. The browser releases the lock when the tab closes or crashes. */
export function announceTab(): void {
  void navigator.locks?.request(lockOf(tabId()), () => new Promise(() => undefined)).catch(() => undefined);
}

const lockOf = (tab: string): string => `mabeam.tab.${tab}`;

/** Without locks, as on plain HTTP, every tab counts as open. */
async function isClosed(tab: string): Promise<boolean> {
  const locks = await navigator.locks?.query().catch(() => undefined);
  return locks?.held?.every(({ name }) => name !== lockOf(tab)) === true;
}

interface SaveOptions extends Partial<Pick<PendingWrite, "files" | "isEssential" | "isUpdateOnly">> {
  /** An item whose key is the hash of its content is shared by all tabs. */
  readonly isImmutable?: boolean;
}

/** Without `files`, the bytes are those that the tab holds for its runs. */
export function saveItem(content: ItemContent, { isImmutable, ...options }: SaveOptions = {}): void {
  const item = itemOf(content, isImmutable ? "" : tabId(), Date.now());
  const files = content.files.flatMap((reference) => {
    const bytes = storedBytes(reference);
    return bytes === undefined ? [] : { reference, bytes };
  });
  enqueue({ item, files, isEssential: options.isUpdateOnly !== true, ...options });
}

/** A newer version replaces one that is still waiting, and takes over its duties. */
function enqueue(next: PendingWrite): void {
  const { key } = next.item;
  const before = pending.get(key);
  const write: PendingWrite = {
    ...before,
    ...next,
    isEssential: next.isEssential || before?.isEssential === true,
    isUpdateOnly: next.isUpdateOnly === true && before?.isUpdateOnly !== false,
  };
  pending.set(key, write);
  newest.set(key, write.item);
  report();
  queue = queue.then(() => (pending.get(key) === write ? attempt(write) : undefined));
}

async function attempt(write: PendingWrite): Promise<void> {
  const { key, checksum } = write.item;
  const put = (): Promise<string | undefined> => putItem(write).then(() => undefined, problemOf);
  let problem = await put();
  // Saved work gets the space before checkpoints do.
  if (problem === FULL && (await freeCheckpointFiles())) {
    problem = await put();
    for (const pauseMs of FREEING_PAUSES_MS) {
      if (problem !== FULL) break;
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      problem = await freeCheckpointFiles().then(put);
    }
  }
  const isLost =
    problem !== undefined &&
    write.isEssential &&
    !(await storedItems(key)).some((stored) => stored.checksum === checksum);
  if (pending.get(key) !== write) return;
  if (isLost) pending.set(key, { ...write, problem });
  else pending.delete(key);
  report();
}

function problemOf(error: unknown): string {
  return (error as Error | null)?.name === "QuotaExceededError" ? FULL : REFUSED;
}

function report(): void {
  const writes = [...pending.values()];
  setAtRisk(
    pending,
    writes.some(({ isEssential }) => isEssential),
  );
  const cause = writes.find(({ problem }) => problem !== undefined)?.problem;
  const text = cause === undefined ? null : `${cause} ${NOT_SAVED}`;
  const { saveProblem, notices } = uiStore.getState();
  if (text === saveProblem) return;
  uiStore.setState({ saveProblem: text, notices: notices.filter((notice) => notice.text !== saveProblem) });
  if (text !== null) addNotice(uiStore, "problem", text, { label: "Saved work", press: openSavedWork });
}

export async function retrySaving(): Promise<void> {
  for (const write of pending.values()) enqueue(write);
  await queue;
  retryUnsaved();
}

async function storedItems(key: string): Promise<readonly Item[]> {
  const records = await getRecords(key).catch(() => []);
  return records.map(readItem).flatMap((item) => (item.ok ? item.value : []));
}

/** This tab's version of an item. A duplicated or restored tab has none yet, and gets a copy of the newest. Null if it is gone. */
export async function findItem(key: string): Promise<Result<Item | null>> {
  const known = newest.get(key);
  if (known !== undefined) return ok(known);
  const records = await getRecords(key).catch(() => undefined);
  if (records === undefined) return err(REFUSED);
  const own = records.filter(({ tab }) => tab === tabId());
  const read = (own.length > 0 ? own : records).map(readItem);
  const [item] = read.flatMap((one) => (one.ok ? one.value : [])).sort((a, b) => b.savedAtMs - a.savedAtMs);
  return item === undefined ? (read[0] ?? ok(null)) : ok(await adoptItem(item));
}

/** The readable items whose key begins with `prefix`, newest first, including those that could not be saved. */
export async function findItemsUnder(prefix: string): Promise<readonly Item[]> {
  await queue;
  const records = await getRecordsUnder(prefix).catch(() => []);
  const unsaved = [...pending.values()].flatMap(({ item }) => (item.key.startsWith(prefix) ? item : []));
  const stored = records.map(readItem).flatMap((item) => (item.ok ? item.value : []));
  return [...unsaved, ...stored].sort((a, b) => b.savedAtMs - a.savedAtMs);
}

/** Makes an item this tab's own: it is moved from a closed tab, and copied from an open one. */
export async function adoptItem(listed: Item): Promise<Item> {
  if (listed.tab === "" || listed.tab === tabId()) {
    newest.set(listed.key, listed);
    return listed;
  }
  const isMoved = await isClosed(listed.tab);
  const stored = await storedItems(listed.key);
  // Its tab may have saved a newer version since it was listed, which the move would delete.
  const source = stored.find((one) => isSameId(one, listed)) ?? listed;
  const isTaken = stored.some(({ tab }) => tab === tabId()) || pending.has(source.key);
  const item = { ...source, tab: tabId(), key: isTaken && source.kind === "run" ? randomId() : source.key };
  enqueue({
    item,
    files: [],
    isEssential: false,
    replaces: isMoved ? source : undefined,
  });
  return item;
}

function waitingFile(reference: string): Attachment | undefined {
  return [...pending.values()].flatMap(({ files }) => files).find((one) => one.reference === reference);
}

/** Whether an item has this file, even one that is not saved yet. */
export async function isFileListed(reference: string): Promise<boolean> {
  return waitingFile(reference) !== undefined || hasFile(reference).catch(() => false);
}

export async function findFile(reference: string): Promise<Attachment | undefined> {
  const bytes = waitingFile(reference)?.bytes ?? (await getFile(reference).catch(() => undefined));
  return bytes && { reference, bytes };
}

/** Makes a saved file available to the runs of this tab. False if neither the tab nor the database has it. */
export async function loadSavedFile(reference: string): Promise<boolean> {
  if (storedBytes(reference) !== undefined) return true;
  const file = await findFile(reference);
  if (file !== undefined) storeAttachment(file);
  return file !== undefined;
}

export interface ListEntry {
  /** More than one where several tabs have saved the same. */
  readonly ids: readonly [ItemId, ...ItemId[]];
  readonly item: Result<Item>;
  readonly isSaved: boolean;
}

export interface WorkList {
  /** Newest first, and unreadable records last. */
  readonly entries: readonly ListEntry[];
  /** Why the database cannot be read. */
  readonly problem: string | null;
}

export async function listWork(): Promise<WorkList> {
  await queue;
  const records = await getRecords().catch(() => undefined);
  const unsaved = [...pending.values()].map(({ item }) => item);
  const stored = (records ?? []).filter((one) => !unsaved.some((item) => isSameId(item, one)));
  const entries = new Map<unknown, ListEntry>();
  for (const record of [...unsaved, ...stored]) {
    const item = readItem(record);
    const identity = item.ok ? `${record.key} ${item.value.checksum}` : record;
    const twin = entries.get(identity);
    const id = { key: record.key, tab: record.tab };
    entries.set(
      identity,
      twin ? { ...twin, ids: [...twin.ids, id] } : { ids: [id], item, isSaved: stored.includes(record) },
    );
  }
  const timeOf = ({ item }: ListEntry): number => (item.ok ? item.value.savedAtMs : 0);
  const sorted = [...entries.values()].sort((a, b) => timeOf(b) - timeOf(a));
  return { entries: sorted, problem: records === undefined ? REFUSED : null };
}

const isSameId = (one: ItemId, other: ItemId): boolean => one.key === other.key && one.tab === other.tab;

/** Unsaved work is then tried again, because there may be room for it now. False if a record could not be deleted. */
export async function deleteWork(entries: readonly ListEntry[]): Promise<boolean> {
  const ids = entries.flatMap((entry) => entry.ids);
  for (const [key, item] of newest) {
    if (!ids.some((id) => isSameId(id, item))) continue;
    newest.delete(key);
    pending.delete(key);
  }
  report();
  // A run's checkpoints may hold rows of its table.
  if (entries.some(({ item }) => !item.ok || item.value.files.length > 0)) void deleteResumeDatabase();
  const deleting = queue
    .then(() => deleteRecords(ids))
    .then(
      () => true,
      () => entries.every(({ isSaved }) => !isSaved),
    );
  queue = deleting;
  await retrySaving();
  return deleting;
}
