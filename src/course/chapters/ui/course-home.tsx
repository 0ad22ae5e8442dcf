/** The course's first page: where to go on, each chapter with its goals and labs, and the progress record. */

import { type ReactNode, useMemo, useRef } from "react";
import { useStore } from "zustand";
import type { ChapterEntry } from "#catalog/chapter-entry.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { GALLERY } from "#catalog/gallery.ts";
import { LABS } from "#catalog/labs.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { PersistenceText } from "#dashboard/shell/saved/persistence-text.tsx";
import { type CoursePlace, writeCoursePlace } from "#dashboard/state/course-place.ts";
import { writeLabPlace } from "#dashboard/state/lab-place.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { keptStore, progressOf } from "#dashboard/state/saved/lab-storage.ts";
import { publishedVersion } from "#worker/published.ts";
import { draftsStore, otherDraftsStore, takeOverDraft } from "./chapter-drafts.ts";
import { OpenChapterButton } from "./chapter-files.tsx";
import { swapAddedChapters } from "./chapter-library.ts";
import { Mistakes } from "./chapter-offer.tsx";
import { lengthOf } from "./chapter-page.tsx";
import { FULL_MARKS, useStandings } from "./chapter-progress.ts";
import { type CourseChapter, chaptersStore, useStudiedChapters } from "./course-chapters.ts";
import { withMaths } from "./maths-view.tsx";
import { ProgressActions } from "./progress-actions.tsx";
import { PublishButton } from "./publish-button.tsx";
import { useTeachOnCourseHome } from "./teach-figure.ts";
import { useReadingPosition } from "./use-reading-position.ts";

function Practice({ chapter }: { readonly chapter: ChapterEntry }): ReactNode {
  const kept = useStore(keptStore);
  const { sectionsWithGoalsMet } = useStandings()(chapter);
  const withGoals = chapter.sections.filter(({ goals }) => goals !== undefined);
  if (chapter.labs.length + withGoals.length === 0) return null;
  return (
    <ul className="course-practice">
      {withGoals.map(({ id, title, goalTitle = title }) => (
        <li key={id}>
          {sectionsWithGoalsMet.includes(id) ? (
            <b className="course-done">Goal met:</b>
          ) : (
            <span>Goal to meet:</span>
          )}{" "}
          <a href={writeCoursePlace({ chapter: chapter.id, section: id })}>{withMaths(goalTitle)}</a>
        </li>
      ))}
      {LABS.filter(({ id }) => chapter.labs.includes(id)).map(({ id, title }) => {
        const { best } = progressOf(kept, id);
        return (
          <li key={id}>
            Lab: <a href={writeLabPlace({ id })}>{title}</a>
            {best !== null && ` · ${best} of ${FULL_MARKS}`}
          </li>
        );
      })}
    </ul>
  );
}

/** The gallery's picture of the chapter's first scenario. A teacher's own chapter has none. */
function Thumbnail({ chapter }: { readonly chapter: ChapterEntry }): ReactNode {
  const first = GALLERY.find(({ id }) => id === chapter.id)?.entries[0];
  return first && <img src={`./thumbnails/${first.scenario.id}.webp`} alt="" loading="lazy" />;
}

/** An added chapter that takes the place of a built-in one keeps that place. */
function MoveEarlier({
  chapter,
  previous,
}: {
  readonly chapter: CourseChapter;
  readonly previous: CourseChapter | undefined;
}): ReactNode {
  const isMovable = ({ id, isAdded }: CourseChapter): boolean =>
    !!isAdded && !CHAPTERS.some((one) => one.id === id);
  if (previous === undefined || ![chapter, previous].every(isMovable)) return null;
  return (
    <Button
      onPress={() => swapAddedChapters(chapter.id, previous.id)}
    >{`Move before chapter ${previous.number}`}</Button>
  );
}

/** The first open section of the furthest chapter with a finished section or a met goal, or else the first chapter that is not done. */
function GoOn(): ReactNode {
  const standingIn = useStandings();
  const open = useStudiedChapters().filter((chapter) => !standingIn(chapter).isDone);
  const begun = open.findLast((chapter) => {
    const { doneSections, sectionsWithGoalsMet } = standingIn(chapter);
    return doneSections.length + sectionsWithGoalsMet.length > 0;
  });
  const next = begun ?? open[0];
  if (next === undefined) return <p className="course-done">You have finished the course.</p>;
  const { doneSections } = standingIn(next);
  const isBegun = begun !== undefined;
  const section = isBegun
    ? next.sections.find(({ id, isOptional }) => !(isOptional || doneSections.includes(id)))?.id
    : undefined;
  return (
    <a className="button button-primary" href={writeCoursePlace({ chapter: next.id, section })}>
      {`${isBegun ? "Continue" : "Start"} chapter ${next.number}: ${next.title}`}
    </a>
  );
}

/** A draft whose chapter was removed can be reached only from here. */
function DraftsWithoutChapter({ chapters }: { readonly chapters: readonly CourseChapter[] }): ReactNode {
  const isRemoved = (id: string): boolean => !chapters.some((one) => one.id === id && one.isAdded);
  const own = [...useStore(draftsStore)].flatMap(([id, draft]) =>
    draft ? { id, key: id, draft, open: () => openCourse({ chapter: id }) } : [],
  );
  const others = useStore(otherDraftsStore).map((one) => ({ ...one, open: () => takeOverDraft(one) }));
  return [...own, ...others]
    .filter(({ id }) => isRemoved(id))
    .map(({ key, draft, open }) => (
      <Button key={key} onPress={open}>{`Continue editing ${draft.base.file}`}</Button>
    ));
}

export function CourseHome({ place }: { readonly place: CoursePlace }): ReactNode {
  const unknown = place.lesson
    ? `lesson “${place.lesson.id}”`
    : place.chapter && `chapter “${place.chapter}”`;
  const standingIn = useStandings();
  const { chapters, mistakes } = useStore(chaptersStore);
  const added = useMemo(
    () => chapters.flatMap(({ isAdded, source }) => (isAdded && source) || []),
    [chapters],
  );
  const article = useRef<HTMLElement>(null);
  useReadingPosition(article, place, () => article.current?.querySelector("h1")?.focus());
  useTeachOnCourseHome();
  return (
    <article className="reading-frame chapter" ref={article}>
      <h1 tabIndex={-1}>Course</h1>
      {unknown && (
        <p
          className="chapter-mistake"
          role="alert"
        >{`There is no ${unknown}. Choose a chapter below, or open your teacher’s file or link.`}</p>
      )}
      {mistakes.length > 0 && <Mistakes mistakes={mistakes} />}
      {publishedVersion() === undefined && (
        <p className="chapter-prose">
          How to build systems that keep working when their parts fail, from one process to a cluster that
          learns. Every figure is a simulation that you can run, break and rewind.
        </p>
      )}
      <div className="control-row course-actions">
        <GoOn />
      </div>
      <ol className="course-overview">
        {chapters.map((chapter, index) => (
          <li key={chapter.id} className="card">
            <span className="course-number" data-done={standingIn(chapter).isDone}>
              {chapter.number}
            </span>
            <h2>
              <a href={writeCoursePlace({ chapter: chapter.id })}>{withMaths(chapter.title)}</a>
            </h2>
            <p>{withMaths(chapter.summary)}</p>
            <span className="hint">{standingIn(chapter).isDone ? "Done" : lengthOf(chapter)}</span>
            <Practice chapter={chapter} />
            <Thumbnail chapter={chapter} />
            <MoveEarlier chapter={chapter} previous={chapters[index - 1]} />
          </li>
        ))}
      </ol>
      <div className="control-row course-actions">
        <OpenChapterButton />
        <DraftsWithoutChapter chapters={chapters} />
        <PublishButton sources={added} label="Publish my chapters" />
      </div>
      <section className="card chapter-card">
        <h2>Your progress</h2>
        <p>
          It is saved in this browser. <PersistenceText /> To keep a copy or go on elsewhere, save it as a
          file, which has what you have read, your answers, scores and code. Loading adds to what is there.
        </p>
        <ProgressActions />
      </section>
    </article>
  );
}
