/** Fetches the site's `course.txt` and the chapters that it names, and keeps a copy for when the site cannot be reached. */

import { decodeText } from "../../../engine/base/index.ts";
import { isText, storedRecord, validEntries } from "../../../web/storage/stored-record.ts";
import { LIST_FILE } from "../model/chapter-file.ts";
import { addressOf } from "../model/hosted-files.ts";
import { filesInList } from "../model/own-course.ts";
import { STORAGE_KEYS } from "./course-chapters.ts";

const TIMEOUT_MS = 10_000;
/** Some hosts answer 403 for a file that does not exist. */
const ABSENT = [403, 404, 410];

/** Texts by path. */
const record = storedRecord(STORAGE_KEYS.site, (json) => validEntries<string>(json, isText));

export const siteFile = (path: string): string | undefined => record.read()?.[path];

async function fetchText(path: string): Promise<string | undefined> {
  try {
    const response = await fetch(addressOf(path), {
      cache: "no-cache",
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (!response.ok) return ABSENT.includes(response.status) ? undefined : siteFile(path);
    const text = decodeText(new Uint8Array(await response.arrayBuffer()));
    // Other hosts answer with the page.
    return /^\s*<(!doctype|html)/i.test(text) ? undefined : text;
  } catch {
    return siteFile(path);
  }
}

export async function refreshSiteFiles(): Promise<void> {
  const list = (await fetchText(LIST_FILE)) ?? "";
  if (list.replace(/#.*/g, "").trim() === "") return record.remove();
  const files = await Promise.all(filesInList(list).map(async (path) => [path, await fetchText(path)]));
  record.write({ ...Object.fromEntries(files), [LIST_FILE]: list });
}
