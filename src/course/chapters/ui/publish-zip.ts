/** Downloads the chapters that were added to this browser as a published site in a zip file. */

import { zipSync } from "fflate";
import { type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { ok, type Result } from "#beam/base/index.ts";
import { saveFile } from "#dashboard/shell/save-file.ts";
import { loadBytes } from "#worker/load-code.ts";
import { assembleSite } from "../host/assemble-site.ts";
import { collectCourse } from "../host/collect-course.ts";
import { CODE_ENDING } from "../model/figure-code.ts";
import { addressOf, findByName } from "../model/hosted-files.ts";
import { chapterIdOf, writeCourseList } from "../model/own-course.ts";
import { listFigureMistakes } from "./figure-options.ts";
import { fetchSiteFile } from "./site-course.ts";

export interface ZipRequest {
  readonly sources: readonly ChapterFile[];
  /** Images and linked files from the user's disk. They come before those of the site. */
  readonly chosen: readonly File[];
  readonly withNotes: boolean;
}

/** Returns the mistakes and warnings. With a mistake, nothing is downloaded. */
export async function downloadSite({ sources, chosen, withNotes }: ZipRequest): Promise<readonly string[]> {
  const open = async (path: string): Promise<Result<Uint8Array> | undefined> => {
    const source = sources.find(({ file }) => file === path);
    if (source !== undefined) return ok(new TextEncoder().encode(source.text));
    const file = findByName(chosen, path);
    if (file !== undefined) return ok(new Uint8Array(await file.arrayBuffer()));
    // The chapter has the code that its figures show, and the site may have another file of that name.
    const bytes = CODE_ENDING.test(path) ? undefined : await fetchSiteFile(path).catch(() => undefined);
    return bytes && ok(bytes);
  };
  const list = { file: LIST_FILE, text: writeCourseList(sources.map(({ file }) => file)) };
  const course = await collectCourse({ list, open, withNotes, review: listFigureMistakes });
  if (course.mistakes.length > 0) return [...course.mistakes, ...course.warnings];
  const site = await assembleSite(course, (path) => loadBytes(addressOf(path)));
  // The lowest level of compression blocks the page for the shortest time.
  const zip = new Uint8Array(zipSync(Object.fromEntries(site), { level: 1 }));
  const name = sources.length === 1 && sources[0] ? chapterIdOf(sources[0]) : "course";
  saveFile(`${name}-site.zip`, new Blob([zip], { type: "application/zip" }));
  return course.warnings;
}
