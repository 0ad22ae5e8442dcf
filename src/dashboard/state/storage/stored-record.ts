/**
 * JSON records in local storage. A module says which parts of its record it can use, and this file protects the rest.
 *
 * Invariants
 * - A text that cannot be read whole is listed as unreadable until the user deletes it.
 * - A copy that this version reads whole, which a tab of an older version has made, is kept but not listed.
 * - It stays under its key, where a newer version of the app finds it, until that key is written. It is then copied first.
 * - While the storage refuses the copy, nothing is overwritten.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import {
  keysWith,
  readStoredText,
  readText,
  removeText,
  retryUnsaved,
  unsavedStore,
  writeText,
} from "./stored-text.ts";

/**
 * A record in local storage that is damaged or from a newer version is read as far as possible, and listed under
 * **Share → Saved work**, where it can be downloaded. Before its key is written again, its text is copied to
 * `mabeam.unreadable.N.KEY`, with the first free number N. The copies that earlier releases kept in
 * `mabeam.labs.unreadable.…` and `mabeam.teach.unreadable` are listed too. A copy that the page can read whole is not listed,
 * and any other is announced once; `mabeam.copies` remembers both.
 *
 * @format Unreadable records
 */
const COPY_PREFIX = "mabeam.unreadable.";
const COPY_KEY = /^mabeam\.(unreadable\.|labs\.unreadable\.|teach\.unreadable$)/;
const ORIGINAL_KEY = /^mabeam\.unreadable\.\d+\.(.+)/s;
/** Holds a word `VERDICT:HASH` for each verdict on a text. */
const VERDICTS_KEY = "mabeam.copies";
const VERDICTS_MAX = 200;

type Verdict = "whole" | "announced";

export interface Unreadable {
  /** Where the text is now. */
  readonly key: string;
  readonly text: string;
  /** The readable part as JSON, if the text is still under the record's own key and has such a part. */
  readonly rest?: string | undefined;
  /** Marks a copy that may be whole: the module that reads its record has not been loaded yet. */
  readonly isUnchecked?: boolean;
}

/** By the key of each record that a module has opened, whether it reads a text whole. */
const wholeChecks = new Map<string, (text: string) => boolean>();

export const unreadableStore: StoreApi<readonly Unreadable[]> = createStore((): readonly Unreadable[] => []);

export interface StoredRecord<T> {
  /** Undefined if nothing is stored, or nothing of it can be read. */
  read(): T | undefined;
  /** `prepare` runs before each attempt to store it, and prevents that by throwing. */
  write(value: T, prepare?: () => void): void;
  remove(): void;
}

/**
 * `salvage` returns the parts of the parsed JSON that the module can use, in the record's own shape, and may add defaults.
 * Whatever it leaves out or changes makes the text unreadable, so no module has to detect or report damage.
 * An earlier release's shape is therefore converted by `upgrade`, which runs first and keeps whatever it does not know.
 */
export function storedRecord<T>(
  key: string,
  salvage: (json: unknown) => T | undefined,
  upgrade = (json: unknown): unknown => json,
): StoredRecord<T> {
  const parse = (text: string): { readonly value?: T | undefined; readonly isWhole: boolean } => {
    try {
      const json = upgrade(JSON.parse(text));
      const value = salvage(json);
      return { value, isWhole: isContained(json, value) };
    } catch {
      return { isWhole: false };
    }
  };
  wholeChecks.set(key, (text) => parse(text).isWhole);
  // It reads the key again, because another tab may have written it.
  const setAside = (): void => {
    const text = localStorage.getItem(key);
    const parsed = text === null ? undefined : parse(text);
    if (text === null || parsed?.isWhole) return;
    list({ key, text, rest: JSON.stringify(parsed?.value) });
    copy(key, text);
  };
  return {
    read() {
      if (unreadableStore.getState().some((one) => one.isUnchecked && originalKeyOf(one.key) === key))
        refreshUnreadable();
      const text = readText(key);
      if (text === null) return undefined;
      const { value, isWhole } = parse(text);
      if (!isWhole) list({ key, text, rest: JSON.stringify(value) });
      return value;
    },
    write(value, prepare) {
      writeText(key, JSON.stringify(value), () => {
        setAside();
        prepare?.();
      });
      if (unreadableStore.getState().length > 0) refreshUnreadable();
    },
    remove() {
      removeText(key, setAside);
      if (unreadableStore.getState().length > 0) refreshUnreadable();
    },
  };
}

/** Whether `whole` has every field and item of `part`, unchanged. */
function isContained(part: unknown, whole: unknown): boolean {
  if (part === whole) return true;
  if (typeof part !== "object" || typeof whole !== "object" || part === null || whole === null) return false;
  return (
    Array.isArray(part) === Array.isArray(whole) &&
    Object.entries(part).every(([name, value]) => isContained(value, (whole as Fields)[name]))
  );
}

/** Throws if the storage refuses. An equal copy counts, so that a write that is tried again adds none. */
function copy(key: string, text: string): void {
  for (let number = 1; ; number++) {
    const copyKey = `${COPY_PREFIX}${number}.${key}`;
    const there = localStorage.getItem(copyKey);
    if (there === null) localStorage.setItem(copyKey, text);
    if (there === null || there === text) return;
  }
}

function list(found: Unreadable): void {
  const listed = unreadableStore.getState();
  if (listed.some(({ key, text }) => key === found.key && text === found.text)) return;
  unreadableStore.setState([...listed.filter(({ key }) => key !== found.key), found], true);
}

export const isCopyKey = (key: string): boolean => COPY_KEY.test(key);

/** Lists the copies in the storage, and drops the entries whose text is no longer under their key. */
export function refreshUnreadable(): void {
  const inPlace = unreadableStore
    .getState()
    .filter(({ key, text }) => !isCopyKey(key) && readStoredText(key) === text);
  const copies = keysWith("mabeam.")
    .filter(isCopyKey)
    .map((key) => ({ key, text: readStoredText(key) ?? "" }))
    // Teach emptied its key instead of removing it.
    .filter(({ key, text }) => text !== "" || key.startsWith(COPY_PREFIX));
  unreadableStore.setState([...inPlace, ...copies.flatMap(checkCopy)], true);
}

const originalKeyOf = (copyKey: string): string | undefined => ORIGINAL_KEY.exec(copyKey)?.[1];

/** Returns the copy, unless it is whole. */
function checkCopy(found: Unreadable): readonly Unreadable[] {
  if (hasVerdict("whole", found.text)) return [];
  const key = originalKeyOf(found.key);
  if (key === undefined) return [found];
  const isWhole = wholeChecks.get(key)?.(found.text);
  if (isWhole === undefined) return [{ ...found, isUnchecked: isJson(found.text) }];
  if (isWhole) keepVerdict("whole", found.text);
  return isWhole ? [] : [found];
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function wordOf(verdict: Verdict, text: string): string {
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = (Math.imul(hash, 31) + text.charCodeAt(at)) >>> 0;
  return `${verdict}:${text.length}.${hash}`;
}

const readVerdicts = (): readonly string[] => readText(VERDICTS_KEY)?.split(" ") ?? [];
const hasVerdict = (verdict: Verdict, text: string): boolean =>
  readVerdicts().includes(wordOf(verdict, text));

function keepVerdict(verdict: Verdict, text: string): void {
  if (!hasVerdict(verdict, text))
    writeText(VERDICTS_KEY, [...readVerdicts(), wordOf(verdict, text)].slice(-VERDICTS_MAX).join(" "));
}

/** Whether to tell the user about it. A text that is still under its own key is told at each load, and a copy only once. */
export function needsNotice({ key, text, isUnchecked }: Unreadable): boolean {
  return !isCopyKey(key) || (!isUnchecked && !hasVerdict("announced", text));
}

export function markAnnounced({ key, text }: Unreadable): void {
  if (isCopyKey(key)) keepVerdict("announced", text);
}

/** Deletes an unreadable text. What could be read of it stays, and so does newer work that was waiting for its key. */
export function deleteUnreadable({ key, text, rest }: Unreadable): void {
  if (readStoredText(key) === text) {
    const kept = unsavedStore.getState()[key]?.text ?? rest;
    removeText(key);
    if (kept !== undefined) writeText(key, kept);
  }
  retryUnsaved();
  refreshUnreadable();
}

type Fields = Readonly<Record<string, unknown>>;

export const isText = (json: unknown): json is string => typeof json === "string";

export function isObject(json: unknown): json is Fields {
  return typeof json === "object" && json !== null && !Array.isArray(json);
}

/** The fields of an object, and none for anything else. */
export const fieldsOf = (json: unknown): Fields => (isObject(json) ? json : {});

/** The valid items of a list, and none for anything else. */
export function validItems<T>(json: unknown, isValid: (item: unknown) => boolean): readonly T[] {
  return Array.isArray(json) ? json.filter(isValid) : [];
}

/** The entries of an object that have a valid value. */
export function validEntries<T>(
  json: unknown,
  isValid: (value: unknown) => boolean,
): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(fieldsOf(json)).filter(([, value]) => isValid(value))) as Record<
    string,
    T
  >;
}
