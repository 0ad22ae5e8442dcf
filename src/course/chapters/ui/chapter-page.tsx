/** One chapter: its sections, and the way to the chapters before and after it. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import type { ChapterEntry } from "#catalog/chapter-entry.ts";
import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { LoadFailure } from "#dashboard/parts/loading/load-failure.tsx";
import { useCode } from "#dashboard/parts/loading/use-code.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { type CoursePlace, writeCoursePlace } from "#dashboard/state/course-place.ts";
import type { LessonLink } from "#dashboard/state/migrations/lesson-link.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { useLinkRefusal } from "#dashboard/state/use-link-refusal.ts";
import { FORMER_LESSONS, type FormerLesson } from "../../migrations/model/former-lessons.ts";
import { lessonStore } from "../../migrations/ui/lesson-record.ts";
import { readGuess } from "../../questions/model/guess.ts";
import { describeAnswer } from "../../questions/model/question.ts";
import type { Chapter, Section } from "../model/chapter.ts";
import { readChapterView, writeSlideSection } from "../model/chapter-views.ts";
import { directionOf } from "../model/prose.ts";
import { readChapter } from "../model/read-chapter.ts";
import { Blocks } from "./block-view.tsx";
import { ChapterContext, type OpenChapter, useChapter } from "./chapter-context.ts";
import { AddedNote, downloadChapter, Warnings } from "./chapter-files.tsx";
import { mark } from "./chapter-progress.ts";
import { type CourseChapter, useChapters } from "./course-chapters.ts";
import { withMaths } from "./maths-view.tsx";
import { Footnotes, Listing, Words } from "./prose-view.tsx";
import { useTeachOnFigure } from "./teach-figure.ts";
import { useIsPrinting, useStills } from "./use-printing.ts";
import { useReadingPosition } from "./use-reading-position.ts";

const SlideShow = lazyComponent(async () => (await import("./slides/slide-show.tsx")).SlideShow, {
  subject: "The slides",
});
const EmbeddedGoal = lazyComponent(async () => (await import("./slides/embedded-goal.tsx")).EmbeddedGoal, {
  subject: "This figure",
});

interface ChapterPageProps {
  readonly entry: CourseChapter;
  /** Each new object moves the reader there. */
  readonly place: CoursePlace;
  /** Called with the section that the reader has scrolled to. */
  readonly onSection: (id: string) => void;
}

export function ChapterPage(props: ChapterPageProps): ReactNode {
  const { file, id, number, text: load } = props.entry;
  const hasFormerSlides = props.entry.source?.hasFormerSlides;
  const { code: text, failure } = useCode(load);
  const chapter = useMemo(
    () => (text === undefined ? undefined : readChapter(file, text, { id, number, hasFormerSlides })),
    [file, text, id, number, hasFormerSlides],
  );
  if (failure !== undefined) return <LoadFailure subject="This chapter" failure={failure} />;
  if (text === undefined || chapter === undefined)
    return <p className="page-waiting">Loading the chapter…</p>;
  if (!chapter.ok) return <Listing text={chapter.error} />;
  const view = readChapterView(props.place.section);
  const shown = { chapter: chapter.value, ownText: props.entry.source?.text };
  if (view?.kind === "slide")
    return <SlideShow key={`${hasFormerSlides} ${text}`} {...shown} text={text} number={view.number} />;
  if (view?.kind === "embed") return <EmbeddedGoal key={text} {...shown} figure={view.figure} />;
  // The key keeps the code in a teacher's editors from passing to the built-in chapter that takes its place.
  return <Article key={props.entry.source?.text} {...props} chapter={chapter.value} />;
}

/** The section that crosses this band, near the top of the window, is the current one. */
const READING_BAND = "-25% 0px -74% 0px";

function SectionView(props: ChapterPageProps & { readonly section: Section }): ReactNode {
  const { entry, place, section, onSection } = props;
  const [whole, end] = [useRef<HTMLElement>(null), useRef<HTMLDivElement>(null)];
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const watch = (element: Element | null, rootMargin: string, onChange: (isInView: boolean) => void) => {
      const observer = new IntersectionObserver((all) => onChange(all.at(-1)?.isIntersecting === true), {
        rootMargin,
      });
      if (element !== null) observer.observe(element);
      return observer;
    };
    // The end also comes into view on the way back up, and above the heading that a link leads to.
    let [hasSeenHeading, isEndInView] = [false, false];
    const markIfRead = (): void => {
      if (hasSeenHeading && isEndInView) mark(entry.id, "read", section.id);
    };
    const observers = [
      watch(whole.current, READING_BAND, (isInView) => isInView && onSection(section.id)),
      watch(end.current, "0px", (isInView) => {
        isEndInView = isInView;
        markIfRead();
      }),
      watch(heading.current, "0px", (isInView) => {
        hasSeenHeading ||= isInView;
        markIfRead();
      }),
    ];
    return () => {
      for (const observer of observers) observer.disconnect();
    };
  }, [entry.id, section, onSection, whole, end]);
  return (
    <section ref={whole} className="chapter-section">
      <h2 ref={heading} tabIndex={-1} data-section={section.id} dir={directionOf(section.title)}>
        {section.heading.parts.length > 0 ? (
          <Words parts={section.heading.parts} />
        ) : (
          <span className="visually-hidden">{section.title}</span>
        )}
      </h2>
      {entry.sections.some(({ id, isOptional }) => isOptional && id === section.id) && (
        <p className="hint">Optional reading</p>
      )}
      <LessonWork section={section.id} link={place.lesson} />
      <Blocks blocks={section.blocks} />
      <div ref={end} className="chapter-section-end" />
    </section>
  );
}

export function lengthOf({ minutes, labs }: ChapterEntry): string {
  const practice = labs.length === 0 ? "" : labs.length === 1 ? ", then a lab" : `, then ${labs.length} labs`;
  return `${pluralize(minutes, "minute")}${practice}`;
}

function Article({
  entry,
  chapter,
  place,
  onSection,
}: ChapterPageProps & { readonly chapter: Chapter }): ReactNode {
  const [figures] = useState((): OpenChapter["figures"] => new Map());
  const ownText = entry.source?.text;
  const isListed = useChapters().some(({ id }) => id === entry.id);
  const isPrinting = useIsPrinting();
  const { stills, isDrawing, print } = useStills(chapter, ownText);
  const [printsAnswers, setPrintsAnswers] = useState(true);
  const hidesAnswers = isPrinting && !printsAnswers;
  const context = useMemo(
    () => ({ chapter, ownText, figures, isPrinting, hidesAnswers, stills }),
    [chapter, ownText, figures, isPrinting, hidesAnswers, stills],
  );
  const article = useRef<HTMLElement>(null);
  useTeachOnFigure(chapter, article);
  const isKnown = (id: string): boolean =>
    chapter.moved.has(id) || chapter.sections.some((one) => one.id === id);
  useLinkRefusal(!!place.section && !isKnown(place.section) && place);
  useReadingPosition(article, place, () => {
    const headings = [...(article.current?.querySelectorAll<HTMLElement>("h1, h2") ?? [])];
    const section = chapter.moved.get(place.section ?? "") ?? place.section;
    const heading = headings.find(({ dataset }) => dataset["section"] === section) ?? headings[0];
    heading?.focus({ preventScroll: true });
    (heading === headings[0] ? article.current : heading)?.scrollIntoView();
  });
  return (
    <article className="reading-frame chapter" ref={article}>
      <header className="chapter-header">
        <p className="hint">{`${isListed ? `Chapter ${chapter.number}` : "Not part of this course"} · ${lengthOf(entry)}`}</p>
        <div className="control-row course-actions">
          <PresentButton chapter={chapter.id} />
          <Button hint="The chapter as a Markdown file, to edit" onPress={() => void downloadChapter(entry)}>
            Download
          </Button>
          <Button disabled={stills === undefined} onPress={() => void print()}>
            {isDrawing ? "Drawing…" : "Print"}
          </Button>
          <label className="hint">
            <input
              type="checkbox"
              aria-label="Print with answers"
              checked={printsAnswers}
              onChange={(event) => setPrintsAnswers(event.currentTarget.checked)}
            />
            with answers
          </label>
        </div>
        <h1 tabIndex={-1} dir={directionOf(chapter.title)}>
          {withMaths(chapter.title)}
        </h1>
      </header>
      {entry.isAdded && entry.source && <AddedNote id={entry.id} source={entry.source} />}
      {entry.isAdded && <Warnings warnings={chapter.warnings} />}
      <ChapterContext value={context}>
        <Blocks blocks={chapter.lead} />
        {chapter.sections.map((section) => (
          <SectionView key={section.id} entry={entry} place={place} section={section} onSection={onSection} />
        ))}
        <Footnotes />
      </ChapterContext>
      <Neighbours entry={entry} />
    </article>
  );
}

function PresentButton({ chapter }: { readonly chapter: string }): ReactNode {
  const present = (): void => openCourse({ chapter, section: writeSlideSection(1) });
  return (
    <Button hint="The chapter as slides, for a clicker" onPress={present}>
      Present
    </Button>
  );
}

function Neighbours({ entry }: Pick<ChapterPageProps, "entry">): ReactNode {
  const chapters = useChapters();
  const index = chapters.findIndex(({ id }) => id === entry.id);
  const [previous, next] = index < 0 ? [] : [chapters[index - 1], chapters[index + 1]];
  return (
    <nav className="chapter-neighbours" aria-label="Previous and next chapter">
      {previous && (
        <a rel="prev" href={writeCoursePlace({ chapter: previous.id })}>
          {`← ${previous.number} `}
          <bdi>{withMaths(previous.title)}</bdi>
        </a>
      )}
      <a rel="next" href={writeCoursePlace({ chapter: next?.id })}>
        {next && `${next.number} `}
        <bdi>{withMaths(next?.title ?? "Course overview")}</bdi>
        {" →"}
      </a>
    </nav>
  );
}

// What a reader did in the lessons of earlier releases, shown in the section that took each lesson's place.

interface LessonWorkProps {
  readonly section: string;
  /** The link that has led here, whose guesses may be another person's. */
  readonly link: LessonLink | undefined;
}

function LessonWork({ section, link }: LessonWorkProps): ReactNode {
  const { chapter, isPrinting } = useChapter();
  const { taken, guesses } = useStore(lessonStore);
  const lesson = FORMER_LESSONS.find(
    (one) => one.chapter === chapter.id && (chapter.moved.get(one.section) ?? one.section) === section,
  );
  if (lesson === undefined || isPrinting) return null;
  const score = taken[lesson.id];
  const { guesses: given = {}, run } = link?.id === lesson.id ? link : {};
  const own = listGuesses(lesson, guesses[lesson.id] ?? {});
  const linked = listGuesses(lesson, given);
  if (!(score || run || own.length || linked.length)) return null;
  const title = `From the lesson “${lesson.title}”`;
  return (
    <section className="card chapter-card" aria-label={title}>
      <p className="chapter-card-kind">
        {title}
        {score && (
          <span className="course-done">{`${score.right} of ${pluralize(score.of, "prediction")} right`}</span>
        )}
      </p>
      <Guesses title="Your predictions" guesses={own} />
      <Guesses title="The predictions in this link" guesses={linked} />
      {run && <a href={run}>Open the run of this link</a>}
    </section>
  );
}

type Guess = readonly [question: string, answer: string];

/** A guess outside its question's scale is shown as it was typed. */
function listGuesses({ questions }: FormerLesson, guesses: LessonLink["guesses"]): readonly Guess[] {
  return questions.flatMap((question): readonly Guess[] => {
    const guess = guesses[question.id];
    const answer = describeAnswer(question, readGuess(question, guess)) ?? guess;
    return answer ? [[question.text, answer]] : [];
  });
}

function Guesses({
  title,
  guesses,
}: {
  readonly title: string;
  readonly guesses: readonly Guess[];
}): ReactNode {
  if (guesses.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul aria-label={title}>
        {guesses.map(([question, answer]) => (
          <li key={question}>
            {question} <b>{answer}</b>
          </li>
        ))}
      </ul>
    </>
  );
}
