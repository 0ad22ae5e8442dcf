/**
 * Turns the talks of releases up to 0.7.0 into chapters: the one in local storage, and those in links. Each slide becomes a
 * figure with its caption and its link.
 *
 * Invariants
 * - A chapter is named after its slides, so the same talk never comes twice, and never replaces the user's edits of it.
 * - The stored talk is deleted only once all of it is stored as chapters.
 */

import { pluralize } from "#beam/base/index.ts";
import { describeOtherVersion } from "#beam/world/engine.ts";
import type { CoursePlace } from "#dashboard/state/course-place.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { withoutLesson } from "#dashboard/state/migrations/lesson-link.ts";
import { CATALOG_IDS, resolveLink } from "#dashboard/state/session-address.ts";
import { unsavedStore } from "#dashboard/state/storage/stored-text.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { hashText } from "#worker/attachments/reference.ts";
import { publishedVersion } from "#worker/published.ts";
import { writeSlideSection } from "../../chapters/model/chapter-views.ts";
import { appendFigure } from "../../chapters/model/edit-chapter.ts";
import { readOwnChapter } from "../../chapters/model/own-course.ts";
import { whyUnreadable } from "../../chapters/model/read-chapter.ts";
import { findAddedChapter, setAddedChapter } from "../../chapters/ui/chapter-library.ts";
import { chooseTarget, describeLinkedFigure } from "../../chapters/ui/my-chapter.ts";
import { isChapterUnsaved } from "../../chapters/ui/stored-chapters.ts";
import { benchStore } from "../../class/ui/teach/bench-store.ts";
import { readDeck, type Slide } from "./deck.ts";

interface Part {
  readonly text: string;
  /** The indexes of its slides in the talk. */
  readonly slides: readonly number[];
}

const beginPart = (number: number): Part => ({
  text: number === 1 ? "# Talk" : `# Talk, part ${number}`,
  slides: [],
});

/** A talk with much code may be longer than a chapter can be. A slide that alone is too long goes without its files. */
function writeParts(talk: readonly (Slide | null)[]): {
  readonly parts: readonly Part[];
  readonly isWhole: boolean;
} {
  const parts: Part[] = [];
  let isWhole = true;
  for (const [index, slide] of talk.entries()) {
    if (slide === null) continue;
    const title = slide.caption.trim() || `Slide ${index + 1}`;
    const extend = ({ text, slides }: Part, link: string): Part | undefined => {
      const longer = appendFigure(text, describeLinkedFigure(title, link || "#/"));
      return whyUnreadable(longer) === undefined ? { text: longer, slides: [...slides, index] } : undefined;
    };
    const last = parts.at(-1);
    const extended = last && extend(last, slide.hash);
    if (extended !== undefined) parts[parts.length - 1] = extended;
    else {
      const fresh = beginPart(parts.length + 1);
      const next = extend(fresh, slide.hash);
      isWhole &&= next !== undefined;
      parts.push(...[next ?? extend(fresh, slide.hash.replace(/&file=[^&]*/, "")) ?? []].flat());
    }
  }
  return { parts, isWhole };
}

function announce(talk: readonly (Slide | null)[], title: string): void {
  const earlier = talk
    .flatMap((slide) => (slide ? resolveLink(withoutLesson(slide.hash), CATALOG_IDS).address : []))
    .filter(({ otherVersionOf }) => otherVersionOf !== undefined);
  const note = describeOtherVersion({ inputs: earlier.flatMap(({ inputs }) => inputs) });
  const text = `${title} is now a chapter of the course in this browser.`;
  addNotice(
    uiStore,
    "info",
    earlier.length === 0 ? text : `${text} ${note.replace(/^This run/, "Each run")}`,
  );
}

function addChapters(talk: readonly (Slide | null)[], title: string) {
  const { parts, isWhole } = writeParts(talk);
  const chapters = parts.map((part) => {
    const id = `talk-${hashText(part.text).slice(0, 6)}`;
    return {
      id,
      slides: part.slides,
      source: { file: `${id}.md`, text: part.text, isAuthored: true as const },
    };
  });
  const readable = chapters.filter(({ source }) => readOwnChapter(source).ok);
  const fresh = readable.filter(({ id }) => findAddedChapter(id) === undefined);
  for (const { id, source } of fresh) setAddedChapter(id, source);
  if (fresh.length > 0) announce(talk, title);
  return { chapters: readable, isWhole: isWhole && readable.length === chapters.length };
}

/** A published site shares the storage of its host, and leaves the talk to the whole product. */
export function migrateStoredTalk(): void {
  const { talk } = benchStore.getState();
  if (talk.length === 0 || publishedVersion() !== undefined) return;
  const { chapters, isWhole } = addChapters(talk, "Your talk");
  if (!isWhole || chapters.some(({ id }) => isChapterUnsaved(unsavedStore.getState(), id))) return;
  chooseTarget(chapters.at(-1)?.id ?? "");
  benchStore.setState({ talk: [] });
}

/** Returns the place of the link's slide, or undefined if no slide can be read. A notice then says why. */
export function migrateLinkedTalk({
  deck,
  slide,
}: NonNullable<CoursePlace["talk"]>): CoursePlace | undefined {
  const talk = readDeck(deck);
  if (!talk.ok) return void addNotice(uiStore, "problem", talk.error);
  const { chapters } = addChapters(talk.value, "This talk");
  const lost = talk.value.length - chapters.flatMap(({ slides }) => slides).length;
  if (lost > 0)
    addNotice(
      uiStore,
      "problem",
      `${lost} of ${pluralize(talk.value.length, "slide")} in the link could not be read. It may have been cut off.`,
    );
  const chapter = chapters.find(({ slides }) => slides.includes(slide - 1)) ?? chapters[0];
  // The title is the first slide.
  return (
    chapter && { chapter: chapter.id, section: writeSlideSection(chapter.slides.indexOf(slide - 1) + 2) }
  );
}
