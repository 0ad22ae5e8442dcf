/** What is different on a published site: where the author's files lie, which chapters are trusted, and how it updates. */

import { normaliseText } from "#beam/base/index.ts";
import { updateOnce } from "#dashboard/shell/app/update.ts";
import { fieldsOf, isText } from "#dashboard/state/storage/stored-record.ts";
import { hashText } from "#worker/attachments/reference.ts";
import { isPublishedHash, publishedVersion } from "#worker/published.ts";
import { addressOf } from "../model/hosted-files.ts";
import { pathInSite, SITE_RECORD_FILE } from "../model/published-site.ts";

/** `path` leads from the course's folder. */
export function addressInCourse(path: string): string {
  return addressOf(publishedVersion() === undefined ? path : pathInSite(path));
}

/** The text decides, and never the chapter's id or where it came from. Git may have changed its line ends. */
export function isPublishedChapter(text: string): boolean {
  return publishedVersion() !== undefined && isPublishedHash(hashText(normaliseText(text)));
}

/** The service worker answers with the cached version, so a visit to a republished site reloads into the new one. */
export async function followRepublishing(): Promise<void> {
  const own = publishedVersion();
  if (own === undefined) return;
  const record: unknown = await fetch(addressOf(SITE_RECORD_FILE), { cache: "no-store" })
    .then((response) => response.json())
    .catch(() => undefined);
  const { version } = fieldsOf(record);
  if (isText(version) && version !== own) await updateOnce(`${own}>${version}`);
}
