/** The course, in the place of the dashboard, whose run stays paused behind it. */

import { type ReactNode, useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { useCode } from "../../../web/loading/use-code.ts";
import { usePausedRun } from "../../../web/shell/use-paused-run.ts";
import { useTabTitle } from "../../../web/shell/use-tab-title.ts";
import { compareStore } from "../../../web/state/compare-store.ts";
import type { CoursePlace } from "../../../web/state/course-place.ts";
import { experimentStore } from "../../../web/state/experiment-store.ts";
import { uiStore, useUi } from "../../../web/state/hooks.ts";
import { reportLinkRefusal, useLinkRefusal } from "../../../web/state/use-link-refusal.ts";
import { releaseWorker } from "../host/program-client.ts";
import { readChapterView } from "../model/chapter-views.ts";
import { findLesson } from "../model/migrate-lessons.ts";
import { draftsStore } from "./chapter-drafts.ts";
import { ChapterEditor } from "./chapter-editor.tsx";
import { loadCourse } from "./chapter-library.ts";
import { readLinkedChapter } from "./chapter-link.ts";
import { ChapterOffer } from "./chapter-offer.tsx";
import { ChapterPage } from "./chapter-page.tsx";
import { type CourseChapter, chaptersStore, findChapter, useChapters } from "./course-chapters.ts";
import { CourseHome } from "./course-home.tsx";
import { migrateLinkedTalk, migrateStoredTalk } from "./migrate-talks.ts";
import { Outline } from "./outline.tsx";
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
    return entry ? <ChapterPage {...{ entry, place, onSection }} /> : <CourseHome place={place} />;
  };
  const fillsWindow = isView && (!isLoaded || entry !== undefined);
  const outline = isLoaded ? (
    <Outline {...{ place, section, isHome }} />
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
