/** Downloads the chapters that were added to this browser as a published site in a zip file. */

import { zipSync } from "fflate";
import { type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { normaliseText, ok, type Result } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { loadBytes } from "#worker/load-code.ts";
import { assembleSite } from "../host/assemble-site.ts";
import { collectCourse } from "../host/collect-course.ts";
import { detachCode } from "../model/attached-code.ts";
import { CODE_ENDING } from "../model/figure-code.ts";
import { addressOf, hostedPath } from "../model/hosted-files.ts";
import { chapterIdOf, readOwnChapter, writeCourseList } from "../model/own-course.ts";
import { slugOf } from "../model/section-ids.ts";
import type { ChapterSource } from "./course-chapters.ts";
import { listFigureMistakes } from "./figure-options.ts";
import { fetchSiteFile } from "./site-course.ts";

export interface ZipRequest {
  readonly sources: readonly ChapterSource[];
  /** Images and linked files from the user's disk, by their paths in the course. They come before those of the site. */
  readonly chosen: ReadonlyMap<string, File>;
  readonly withNotes: boolean;
}

export interface ZipOutcome {
  /** The mistakes and warnings. With a mistake, nothing is downloaded. */
  readonly problems: readonly string[];
  /** The paths for which the user can choose a file. */
  readonly missing: readonly string[];
}

/**
 * A file's name is the chapter's address on the site. One that was written in the page is named after its title, unless a
 * chapter links to it. Two files of one name came from different folders, so the second gets a folder for its own images.
 */
function nameForSite(sources: readonly ChapterSource[]): readonly ChapterFile[] {
  const named: ChapterFile[] = [];
  for (const source of sources) {
    const id = chapterIdOf(source);
    const { id: _given, ...rest } = source;
    const chapter = readOwnChapter(source);
    const isRenamed = source.isAuthored && chapter.ok && !sources.some(({ text }) => text.includes(id));
    const titled = { ...rest, file: `${(isRenamed && slugOf(chapter.value.title)) || id}.md` };
    const others = [...CHAPTERS.map((one) => one.id), ...[...sources, ...named].map(chapterIdOf)];
    if (isRenamed && !others.includes(chapterIdOf(titled))) named.push(titled);
    else if (named.some(({ file }) => file === source.file))
      named.push({ ...source, file: `${id}/${id}.md` });
    else named.push(source);
  }
  return named;
}

export async function downloadSite({ sources: given, chosen, withNotes }: ZipRequest): Promise<ZipOutcome> {
  const sources = nameForSite(given);
  const carried = sources.flatMap(({ file, text }) =>
    [...detachCode(normaliseText(text)).code.keys()].map((name) => hostedPath(file, name)),
  );
  const missing = new Set<string>();
  const open = async (path: string): Promise<Result<Uint8Array> | undefined> => {
    const source = sources.find(({ file }) => file === path);
    if (source !== undefined) return ok(new TextEncoder().encode(source.text));
    const file = chosen.get(path);
    if (file !== undefined) return ok(new Uint8Array(await file.arrayBuffer()));
    // The chapter has the code that its figures show, and the site may have another file of that name.
    const bytes = CODE_ENDING.test(path) ? undefined : await fetchSiteFile(path).catch(() => undefined);
    if (bytes === undefined && !carried.includes(path)) missing.add(path);
    return bytes && ok(bytes);
  };
  const list = { file: LIST_FILE, text: writeCourseList(sources.map(({ file }) => file)) };
  const course = await collectCourse({
    list,
    builtIn: CHAPTERS,
    open,
    withNotes,
    review: listFigureMistakes,
  });
  const outcome = { problems: [...course.mistakes, ...course.warnings], missing: [...missing] };
  if (course.mistakes.length > 0) return outcome;
  const site = await assembleSite(course, (path) => loadBytes(addressOf(path)));
  // The lowest level of compression blocks the page for the shortest time.
  const zip = new Uint8Array(zipSync(Object.fromEntries(site), { level: 1 }));
  const name = sources.length === 1 && sources[0] ? chapterIdOf(sources[0]) : "course";
  saveFile(`${name}-site.zip`, new Blob([zip], { type: "application/zip" }));
  const advice = `Unzip ${name}-site.zip, and copy the folder to any web server, such as GitHub Pages. To try it first, run “npx serve” in it.`;
  addNotice(uiStore, "info", advice);
  return outcome;
}
