/** The course, in the place of the dashboard, whose run stays paused behind it. */

import { type ReactNode, useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { useCode } from "#dashboard/parts/loading/use-code.ts";
import { isStartKey } from "#dashboard/parts/presenter/use-remote-keys.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { useTabTitle } from "#dashboard/shell/use-tab-title.ts";
import { compareStore } from "#dashboard/state/compare-store.ts";
import { type CoursePlace, writeCoursePlace } from "#dashboard/state/course-place.ts";
import { experimentStore } from "#dashboard/state/experiment-store.ts";
import { uiStore, useUi } from "#dashboard/state/hooks.ts";
import { LAB_LIST, writeLabPlace } from "#dashboard/state/lab-place.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { toggleTeach } from "#dashboard/state/ui-store.ts";
import { reportLinkRefusal, useLinkRefusal } from "#dashboard/state/use-link-refusal.ts";
import { usePausedRun } from "#dashboard/state/use-paused-run.ts";
import { releaseWorker } from "#worker/program/program-client.ts";
import { findLesson } from "../../migrations/model/migrate-lessons.ts";
import { migrateLinkedTalk, migrateStoredTalk } from "../../migrations/ui/migrate-talks.ts";
import { readChapterView, writeSlideSection } from "../model/chapter-views.ts";
import { draftsStore } from "./chapter-drafts.ts";
import { ChapterEditor } from "./chapter-editor.tsx";
import { loadCourse } from "./chapter-library.ts";
import { readLinkedChapter } from "./chapter-link.ts";
import { ChapterOffer } from "./chapter-offer.tsx";
import { ChapterPage } from "./chapter-page.tsx";
import { useStandings } from "./chapter-progress.ts";
import {
  type CourseChapter,
  chaptersStore,
  findChapter,
  useChapters,
  useStudiedChapters,
} from "./course-chapters.ts";
import { CourseHome } from "./course-home.tsx";
import { withMaths } from "./maths-view.tsx";
import { takeOverStaticPage } from "./static-page.ts";
import "./course.css";
import "./chapter.css";

const HOME: CoursePlace = {};

/** What the menus and the search can open in the dashboard. */
const DASHBOARD_PARTS = [
  ...["lens", "selection", "display", "labs"],
  ...["breakOpen", "teachOpen", "editorOpen", "consoleOpen", "demoOpen"],
] as const;

function closeWhenDashboardIsWanted(): () => void {
  const close = (): void => uiStore.setState({ course: null });
  const stops = [
    uiStore.subscribe((now, before) => {
      const isWanted = DASHBOARD_PARTS.some((part) => now[part] && now[part] !== before[part]);
      if (isWanted && now.course === before.course) close();
    }),
    compareStore.subscribe((now, before) => now.isOpen && !before.isOpen && close()),
    experimentStore.subscribe((now, before) => now.isOpen && !before.isOpen && close()),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

/** A lesson's link leads to its section, and to the built-in chapter if a teacher's version lacks that section. */
function usePlace(): { readonly place: CoursePlace; readonly entry: CourseChapter | undefined } {
  const given = useUi((state) => state.course) ?? HOME;
  const lesson = given.lesson && findLesson(given.lesson.id);
  const place = useMemo(
    () => (lesson ? { ...given, chapter: lesson.chapter, section: lesson.section } : given),
    [given, lesson],
  );
  const chapters = useChapters().filter((chapter) => !lesson || hasSection(chapter, lesson.section));
  // An embed shows a figure of the chapter in its link, and does not add that chapter to the course.
  const file = readChapterView(place.section)?.kind === "embed" ? place.file : undefined;
  const linked = useMemo(() => (file === undefined ? undefined : readLinkedChapter(file)), [file]);
  return { place, entry: place.file === undefined ? findChapter(chapters, place.chapter) : linked };
}

function hasSection({ sections }: CourseChapter, wanted: string): boolean {
  return sections.some(({ id, formerIds = [] }) => [id, ...formerIds].includes(wanted));
}

function useTalkMigration({ talk }: CoursePlace): void {
  useEffect(migrateStoredTalk, []);
  useEffect(() => {
    const course = talk && migrateLinkedTalk(talk);
    if (course) uiStore.setState({ course });
    else if (talk) reportLinkRefusal();
  }, [talk]);
}

/** A clicker's start button presents the chapter that is being read. */
function useStartKey(chapter: string | undefined): void {
  useEffect(() => {
    if (chapter === undefined) return undefined;
    const onKey = (event: KeyboardEvent): void => {
      if (!isStartKey(event)) return;
      event.preventDefault();
      openCourse({ chapter, section: writeSlideSection(1) });
    };
    window.addEventListener("keydown", onKey, true);
    return () => window.removeEventListener("keydown", onKey, true);
  }, [chapter]);
}

export function CourseScreen(): ReactNode {
  const { place, entry } = usePlace();
  const [section, onSection] = useState<string>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a chapter opens above its first section
  useEffect(() => onSection(undefined), [place.chapter]);
  const namesChapter = place.file === undefined && place.chapter !== undefined;
  const isView = readChapterView(place.section) !== undefined;
  const lacksSection = !!place.section && !isView && !(entry && hasSection(entry, place.section));
  // A link may name what the teacher has published since the course was cached.
  const awaitsSite = useStore(
    chaptersStore,
    ({ isRefreshing }) => isRefreshing && namesChapter && (entry === undefined || lacksSection),
  );
  const isLoaded = useCode(loadCourse).code === true && !awaitsSite;
  useLinkRefusal(isLoaded && (namesChapter || !!place.lesson) && entry === undefined && place);
  usePausedRun();
  useTalkMigration(place);
  const draft = useStore(draftsStore, (drafts) =>
    namesChapter && !isView ? drafts.get(place.chapter ?? "") : undefined,
  );
  useStartKey(isView || draft ? undefined : entry?.id);
  // Back and links leave Teach open behind the course, where its button would only close it.
  useEffect(() => uiStore.setState({ teachOpen: false }), []);
  useEffect(closeWhenDashboardIsWanted, []);
  useEffect(() => releaseWorker, []);
  useEffect(() => () => void takeOverStaticPage(), []);
  useTabTitle(entry?.title ?? "Course");
  const isHome = place.file === undefined && (isLoaded ? entry === undefined : !namesChapter);
  const page = (): ReactNode => {
    if (!isLoaded) return <p className="page-waiting">Loading the course…</p>;
    // It stays open if another tab changes or removes the chapter.
    if (draft && place.chapter) return <ChapterEditor id={place.chapter} draft={draft} />;
    if (place.file !== undefined && entry === undefined) return <ChapterOffer place={place} />;
    return entry ? (
      <ChapterPage entry={entry} place={place} onSection={onSection} />
    ) : (
      <CourseHome place={place} />
    );
  };
  const fillsWindow = isView && (!isLoaded || entry !== undefined);
  const outline = isLoaded ? (
    <Outline place={place} section={section} isHome={isHome} />
  ) : (
    <div className="course-outline dark-frame" />
  );
  return (
    <div className="course" data-home={isHome} data-fills-window={fillsWindow}>
      {fillsWindow ? null : outline}
      <main id="page" key={entry?.id} className="course-page" aria-label="Course" tabIndex={-1}>
        {page()}
      </main>
    </div>
  );
}

// The course's outline: the chapters with the reader's progress, and the sections of the open one.

interface LinkProps {
  readonly place: CoursePlace;
  readonly current?: "page" | "location" | false;
  readonly isDone?: boolean;
  readonly children: ReactNode;
}

function PlaceLink({ place, current, isDone, children }: LinkProps): ReactNode {
  const href = writeCoursePlace(place);
  // The browser reports no navigation to the address that it shows.
  const goAgain = (): void => void (location.hash === href && uiStore.setState({ course: place }));
  return (
    <a href={href} aria-current={current || undefined} onClick={goAgain}>
      {children}
      {isDone && (
        <span className="course-done" role="img" aria-label="done">
          <Icon name="check" size={16} />
        </span>
      )}
    </a>
  );
}

interface OutlineProps {
  readonly place: CoursePlace;
  readonly section: string | undefined;
  /** The first page lists the chapters itself, so there the outline is only a bar with the progress and the links. */
  readonly isHome: boolean;
}

function Outline({ place, section, isHome }: OutlineProps): ReactNode {
  const standingIn = useStandings();
  // On a phone the list is folded, and folds again at each new place.
  const [unfoldedAt, setUnfoldedAt] = useState<CoursePlace>();
  const isUnfolded = unfoldedAt === place;
  const chapters = useStudiedChapters().map((chapter) => ({ ...chapter, ...standingIn(chapter) }));
  return (
    <nav
      className="course-outline dark-frame"
      aria-label="Course outline"
      data-unfolded={isHome ? undefined : isUnfolded}
    >
      <div className="control-row course-outline-head">
        <PlaceLink place={{}} current={place.chapter === undefined && "page"}>
          Course
        </PlaceLink>
        <span className="hint">{`${chapters.filter(({ isDone }) => isDone).length} of ${chapters.length} chapters done`}</span>
        {!isHome && (
          <button
            type="button"
            className="button"
            aria-expanded={isUnfolded}
            onClick={() => setUnfoldedAt(isUnfolded ? undefined : place)}
          >
            Contents <Icon name={isUnfolded ? "chevronUp" : "chevronDown"} size={14} />
          </button>
        )}
        <div className="course-bar" aria-hidden="true">
          {chapters.map(({ id, isDone, doneSections, sections }) => (
            <span key={id} data-done={isDone}>
              <i style={{ width: `${isDone ? 100 : (100 * doneSections.length) / sections.length}%` }} />
            </span>
          ))}
        </div>
      </div>
      {!isHome && <Chapters place={place} section={section} />}
      <MoreLinks />
    </nav>
  );
}

function Chapters({ place, section }: Omit<OutlineProps, "isHome">): ReactNode {
  const standingIn = useStandings();
  const chapters = useChapters().map((chapter) => ({ ...chapter, ...standingIn(chapter) }));
  return (
    <ol className="course-chapters">
      {chapters.map(({ id, number, title, isDone, doneSections, sectionsWithGoalsMet, sections }) => (
        <li key={id}>
          <PlaceLink place={{ chapter: id }} current={id === place.chapter && "page"} isDone={isDone}>
            <span className="course-number" data-done={isDone}>
              {number}
            </span>
            <bdi>{withMaths(title)}</bdi>
          </PlaceLink>
          {id === place.chapter && (
            <ol className="course-sections">
              {sections.map((one) => (
                <li key={one.id}>
                  <PlaceLink
                    place={{ chapter: id, section: one.id }}
                    current={one.id === section && "location"}
                    isDone={doneSections.includes(one.id)}
                  >
                    <span>
                      <bdi>{withMaths(one.title)}</bdi>
                      {one.isOptional && <span className="course-goal hint">Optional</span>}
                      {one.goals && (
                        <span className="course-goal hint">
                          {sectionsWithGoalsMet.includes(one.id) ? "Goal met" : "Goal to meet"}
                        </span>
                      )}
                    </span>
                  </PlaceLink>
                </li>
              ))}
            </ol>
          )}
        </li>
      ))}
    </ol>
  );
}

function MoreLinks(): ReactNode {
  return (
    <div className="course-more">
      <a href={writeLabPlace(LAB_LIST)}>Labs</a>
      <button type="button" className="link-button" onClick={() => toggleTeach(uiStore)}>
        Teach
      </button>
      <a href="./manual/index.html" target="_blank" rel="noreferrer">
        Manual
      </a>
    </div>
  );
}
