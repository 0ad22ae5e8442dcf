/**
 * What the labs keep in this browser. Each record has a key of its own, and a tab takes over what other tabs write.
 * Code that it has missed is kept as a spare draft.
 */

import { createStore } from "zustand/vanilla";
import type { LabLanguage, LabResult } from "#analysis/labs/results.ts";
import { decodeBytes, parseJson } from "#beam/base/index.ts";
import { contentHashOf, fileNameOf } from "#beam/world/attachments.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { labIdIn } from "#worker/labs/lab-files.ts";
import { isLabResult } from "#worker/labs/lab-protocol.ts";
import { isCopyKey, type StoredRecord, storedRecord } from "../storage/stored-record.ts";
import {
  followOtherTabs,
  keysWith,
  markSeen,
  readText,
  readUnseenText,
  writeText,
} from "../storage/stored-text.ts";

const PREFIX = "mabeam.labs.";
const VERSION = 1;
/** Holds a word `HASH:ID` for each of the latest texts that were run from the draft of the lab ID. */
const OWN_SOLUTIONS_KEY = "mabeam.own-solutions";
const OWN_SOLUTIONS_MAX = 200;

export interface Progress {
  readonly language: LabLanguage;
  /** How many are open. */
  readonly hints: number;
  readonly best: number | null;
}

/** The last Check in one language. */
export interface Checked {
  /** The solution as it was then, which its failing runs need. */
  readonly code: string;
  /** The content hash of the lab file. */
  readonly lab: string;
  readonly result: LabResult;
}

/** A teacher's lab that the user has approved. */
export interface AddedLab {
  readonly title: string;
  readonly summary: string;
  readonly text: string;
}

/**
 * Each record is a JSON object with `"version": 1`, under a local storage key that begins with `mabeam.labs.` and its
 * kind. `LANGUAGE` is `elixir` or `typescript`. A record that is damaged or has another version is
 * [set aside](docs/reference/formats.md#unreadable-records).
 *
 * @format Labs in the browser
 */
export interface Records {
  /** `draft.ID.LANGUAGE`: the student's code. */
  readonly draft: { readonly text: string };
  /** `spare.ID.LANGUAGE.N`: other code for the same lab, from a progress file or another tab, and its last Check as `checked`, if any. */
  readonly spare: { readonly text: string; readonly checked?: Checked | undefined };
  /** `progress.ID`: the `language`, the number of open `hints`, and the `best` score or null. */
  readonly progress: Progress;
  /** `checked.ID.LANGUAGE`: the `code` and `result` of the last Check, and the hash of its `lab` file. */
  readonly checked: Checked;
  /** `file.ID`: the `title`, `summary` and `text` of an added lab. */
  readonly file: AddedLab;
  /** `offered.ID.N`: the same from a progress file. It runs only once the user has approved it here. */
  readonly offered: AddedLab;
}

type Kind = keyof Records;
type Fields = Readonly<Record<string, unknown>>;

const areTexts = (...values: readonly unknown[]): boolean =>
  values.every((value) => typeof value === "string");

const IS_VALID: Readonly<Record<Kind, (fields: Fields) => boolean>> = {
  draft: ({ text }) => areTexts(text),
  spare: ({ text, checked }) =>
    areTexts(text) && (checked === undefined || IS_VALID.checked(Object(checked))),
  progress: ({ language, hints, best }) =>
    (language === "elixir" || language === "typescript") &&
    Number.isSafeInteger(hints) &&
    (hints as number) >= 0 &&
    (best === null || typeof best === "number"),
  checked: ({ code, lab, result }) => areTexts(code, lab) && isLabResult(result),
  file: ({ title, summary, text }) => areTexts(title, summary, text),
  offered: ({ title, summary, text }) => areTexts(title, summary, text),
};

/** All keys are without the prefix. */
export interface Kept {
  readonly records: Readonly<Record<string, Fields>>;
}

export type NamedRecord = {
  [K in Kind]: { readonly kind: K; readonly name: string; readonly record: Records[K] };
}[Kind];

/** Undefined if it is damaged, or of another version. */
export function readRecord(key: string, given: unknown): NamedRecord | undefined {
  const [kind = "", ...name] = key.split(".");
  const record = (given ?? {}) as Fields;
  const isValid =
    Object.hasOwn(IS_VALID, kind) && record["version"] === VERSION && IS_VALID[kind as Kind](record);
  return isValid ? ({ kind, name: name.join("."), record } as unknown as NamedRecord) : undefined;
}

function storedAt(key: string): StoredRecord<Fields> {
  return storedRecord(PREFIX + key, (json) => readRecord(key, json)?.record as Fields | undefined);
}

export const keptStore = createStore<Kept>(() => ({ records: {} }));

/** Reads the storage again, which another tab may have changed. */
export function readStorage(): void {
  const keys = keysWith(PREFIX).flatMap((key) => (isCopyKey(key) ? [] : key.slice(PREFIX.length)));
  const entries = keys.flatMap((key) => {
    markSeen(PREFIX + key);
    const fields = storedAt(key).read();
    return fields === undefined ? [] : [[key, fields] as const];
  });
  keptStore.setState({ records: Object.fromEntries(entries) });
}

/** `unsaved` has the keys that the storage has refused. */
export function hasUnsavedLabWork(unsaved: object): boolean {
  return Object.keys(unsaved).some((key) => key.startsWith(PREFIX));
}

export function recordOf<K extends Kind>(kept: Kept, kind: K, name: string): Records[K] | undefined {
  return kept.records[`${kind}.${name}`] as Records[K] | undefined;
}

export function namesOf({ records }: Kept, kind: Kind): readonly string[] {
  return Object.keys(records).flatMap((key) =>
    key.startsWith(`${kind}.`) ? key.slice(kind.length + 1) : [],
  );
}

export function keep<K extends Kind>(kind: K, name: string, record: Records[K]): void {
  const key = `${kind}.${name}`;
  const fields: Fields = Object.fromEntries([["version", VERSION], ...Object.entries(record)]);
  storedAt(key).write(fields, kind === "draft" ? () => copyUnseenDraft(name, fields) : undefined);
  show(key, fields);
}

function show(key: string, fields: Fields): void {
  keptStore.setState(({ records }) => ({ records: { ...records, [key]: fields } }));
}

/** Keeps another tab's code as a spare draft. It throws if the storage refuses, so that the original stays. */
function copyUnseenDraft(name: string, own: Fields): void {
  const text = readUnseenText(`${PREFIX}draft.${name}`);
  if (text === null || text === JSON.stringify(own)) return;
  const json = parseJson(text);
  // A damaged record has been set aside already.
  if (!json.ok || readRecord(`draft.${name}`, json.value) === undefined) return;
  let number = 1;
  while ((readText(`${PREFIX}spare.${name}.${number}`) ?? text) !== text) number++;
  localStorage.setItem(`${PREFIX}spare.${name}.${number}`, text);
  show(`spare.${name}.${number}`, json.value as Fields);
}

export function forget(kind: Kind, name: string): void {
  storedAt(`${kind}.${name}`).remove();
  readStorage();
}

const NO_PROGRESS: Progress = { language: "elixir", hints: 0, best: null };

/** A lab that has not been opened yet starts in the language of another. */
export function progressOf(kept: Kept, id: string): Progress {
  const other = recordOf(kept, "progress", namesOf(kept, "progress").at(-1) ?? "");
  return recordOf(kept, "progress", id) ?? { ...NO_PROGRESS, ...(other && { language: other.language }) };
}

export function changeProgress(id: string, change: Partial<Progress>): void {
  keep("progress", id, { ...progressOf(keptStore.getState(), id), ...change });
}

/** Also records the language, so that the lab reopens on this draft whatever is chosen in other labs. */
export function keepDraft(id: string, language: LabLanguage, text: string): void {
  keep("draft", `${id}.${language}`, { text });
  if (recordOf(keptStore.getState(), "progress", id)?.language !== language) changeProgress(id, { language });
}

export function keepResult(id: string, language: LabLanguage, checked: Checked): void {
  const { best } = progressOf(keptStore.getState(), id);
  changeProgress(id, { best: Math.max(best ?? 0, checked.result.score) });
  keep("checked", `${id}.${language}`, checked);
}

/** The code of a run, which is or was the user's draft of a lab. */
export interface OwnSolution {
  readonly id: string;
  readonly language: LabLanguage;
  readonly reference: string;
  readonly text: string;
}

const readOwnSolutions = (): readonly string[] => readText(OWN_SOLUTIONS_KEY)?.split(" ") ?? [];

/** A run of this text will count as the user's own in every tab, also after the draft has changed. */
export function noteOwnSolution(id: string, text: string): void {
  const word = `${contentHashOf(attachmentOf("", text).reference)}:${id}`;
  const known = readOwnSolutions();
  if (!known.includes(word))
    writeText(OWN_SOLUTIONS_KEY, [...known, word].slice(-OWN_SOLUTIONS_MAX).join(" "));
}

/** Undefined for other code, such as someone else's solution, which must not replace the user's draft. */
export function findOwnSolution(reference: string): OwnSolution | undefined {
  const text = decodeBytes(storedBytes(reference) ?? new Uint8Array());
  const language = isElixirFile(fileNameOf(reference)) ? "elixir" : "typescript";
  const noted = readOwnSolutions().findLast((word) => word.startsWith(`${contentHashOf(reference)}:`));
  const id = noted?.split(":")[1] ?? labIdIn(text);
  if (id === undefined) return undefined;
  const [kept, name] = [keptStore.getState(), `${id}.${language}`];
  const texts = [recordOf(kept, "draft", name)?.text, recordOf(kept, "checked", name)?.code];
  return noted !== undefined || texts.includes(text) ? { id, language, reference, text } : undefined;
}

readStorage();
followOtherTabs(PREFIX, readStorage);
