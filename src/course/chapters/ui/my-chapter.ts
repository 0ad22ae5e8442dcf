/** The chapters that the user writes in this browser: which one gets the next figure, and adding that figure. */

import { createStore, type StoreApi } from "zustand/vanilla";
import { findCatalogId } from "#catalog/folders.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { SPAN_US } from "#dashboard/parts/figures/spec.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { withoutLesson } from "#dashboard/state/migrations/lesson-link.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { randomId } from "#dashboard/state/saved/tab.ts";
import { CATALOG_IDS, resolveLink } from "#dashboard/state/session-address.ts";
import { followOtherTabs, readText, writeText } from "#dashboard/state/storage/stored-text.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { figuresOf } from "../model/contents.ts";
import { appendFigure, type LinkedFigure } from "../model/edit-chapter.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { findAddedChapter, setAddedChapter } from "./chapter-library.ts";
import { showChapterNotice } from "./chapter-notice.ts";
import { type ChapterSource, STORAGE_KEYS } from "./course-chapters.ts";

const readTarget = (): string => readText(STORAGE_KEYS.target) ?? "";

/** The id of the chapter that gets the next figure. If no added chapter has it, that figure begins a new one. */
export const targetStore: StoreApi<string> = createStore(readTarget);
followOtherTabs(STORAGE_KEYS.target, () => targetStore.setState(readTarget(), true));

export function chooseTarget(id: string): void {
  writeText(STORAGE_KEYS.target, id);
  targetStore.setState(id, true);
}

/** The name is random, so that neither another tab's chapter nor a colleague's file is taken for a new version of it. */
export function createChapter(text: string): ChapterSource {
  return { file: `my-chapter-${randomId().slice(0, 5)}.md`, text, isAuthored: true };
}

/** It opens at the link's moment. Unless the link has an end, it plays for ten seconds, and for less at a low speed. */
export function describeLinkedFigure(title: string, link: string): LinkedFigure {
  const { address } = resolveLink(withoutLesson(link), CATALOG_IDS);
  const given =
    address.speed ?? SCENARIO_OUTLINES.find(({ id }) => id === findCatalogId(address))?.defaultSpeed ?? 1;
  const speed = Number.isFinite(given) ? given : 1;
  const [fromUs, endUs] = [address.atUs ?? 0, address.untilUs ?? 0];
  const untilUs = endUs > fromUs ? endUs : fromUs + Math.round(SPAN_US * Math.min(1, speed));
  return { title, link, fromUs, untilUs, speed };
}

export function addToMyChapter(title: string, link: string): void {
  const earlier = findAddedChapter(readTarget()) ?? createChapter("# My chapter");
  const source = { ...earlier, text: appendFigure(earlier.text, describeLinkedFigure(title, link)) };
  const chapter = readOwnChapter(source);
  const figures = chapter.ok ? figuresOf(chapter.value) : [];
  if (!chapter.ok || figures.at(-1)?.link !== link) {
    const cause = chapter.ok ? `${source.file} ends in a comment that is not closed` : chapter.error;
    addNotice(
      uiStore,
      "problem",
      `The figure was not added: ${cause}. Choose another chapter under Teach → Present.`,
    );
    return;
  }
  const id = chapterIdOf(source);
  setAddedChapter(id, source);
  chooseTarget(id);
  const press = (): void => openCourse({ chapter: id });
  showChapterNotice(id, `Added figure ${figures.length} to “${chapter.value.title}”.`, {
    label: "Open the chapter",
    press,
  });
}
