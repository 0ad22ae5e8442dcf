/** Fetches the site's `course.txt` and the chapters that it names, and keeps a copy for when the site cannot be reached. */

import { LIST_FILE } from "#analysis/chapter-file.ts";
import { decodeBytes, decodeText, ok } from "#beam/base/index.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { isText, storedRecord, validEntries } from "#dashboard/state/storage/stored-record.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { publishedVersion } from "#worker/published.ts";
import { withCodeFiles } from "../host/code-files.ts";
import { filesInList } from "../model/own-course.ts";
import { STORAGE_KEYS } from "./course-chapters.ts";
import { addressInCourse } from "./published-course.ts";

const TIMEOUT_MS = 10_000;
/** Some hosts answer 403 for a file that does not exist. */
const ABSENT = [403, 404, 410];
const HEAD_BYTES = 1_000;

/** Texts by path. */
const salvage = (json: unknown): Readonly<Record<string, string>> => validEntries(json, isText);
const record = storedRecord(STORAGE_KEYS.site, salvage);
/** It does not say which folder it is from, so it serves only until this folder's list has been fetched. */
const legacyRecord = storedRecord(STORAGE_KEYS.legacySite, salvage);

export const siteFile = (path: string): string | undefined => (record.read() ?? legacyRecord.read())?.[path];

export const hasSiteCopy = (): boolean => record.read() !== undefined;

/** Undefined if the site has no such file. Rejects if the site cannot be reached. */
export async function fetchSiteFile(path: string): Promise<Uint8Array | undefined> {
  const response = await fetch(addressInCourse(path), {
    cache: "no-cache",
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  if (ABSENT.includes(response.status)) return undefined;
  if (!response.ok) throw new Error(`${path}: HTTP status ${response.status}`);
  const bytes = new Uint8Array(await response.arrayBuffer());
  // Other hosts answer with the page.
  return /^\s*<(!doctype html|html)/i.test(decodeBytes(bytes.subarray(0, HEAD_BYTES))) ? undefined : bytes;
}

/** It also rejects if the file is not text, which a notice then says. */
async function fetchText(path: string): Promise<string | undefined> {
  const bytes = await fetchSiteFile(path);
  if (bytes === undefined) return undefined;
  const text = decodeText(bytes);
  if (!text.ok) {
    addNotice(uiStore, "problem", `This site's ${path} was not opened: ${text.error}.`);
    throw new Error(`${path}: ${text.error}`);
  }
  return text.value;
}

/** A published chapter already has its code. On any other site, a figure says so if its file is missing. */
async function fetchChapter(file: string): Promise<string | undefined> {
  const text = await fetchText(file);
  if (text === undefined || publishedVersion() !== undefined) return text;
  const { source } = await withCodeFiles({ file, text }, async (path) => {
    const code = path && (await fetchText(path));
    return code ? ok(code) : undefined;
  });
  return source.text;
}

export async function refreshSiteFiles(): Promise<void> {
  const list = await fetchText(LIST_FILE).catch(() => null);
  if (list === null) return;
  if (list === undefined || list.replace(/#.*/g, "").trim() === "")
    return legacyRecord.read() === undefined ? record.remove() : record.write({});
  const files = await Promise.all(
    filesInList(list).map(async (path) => [path, await fetchChapter(path).catch(() => siteFile(path))]),
  );
  const copy = { ...Object.fromEntries(files), [LIST_FILE]: list };
  if (JSON.stringify(copy) === JSON.stringify(legacyRecord.read())) legacyRecord.remove();
  record.write(copy);
}
