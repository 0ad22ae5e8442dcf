/** A chapter that has come in a link, until the user adds it; or the mistakes of one that cannot be read. */

import { type ReactNode, useEffect, useMemo, useRef } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import type { CoursePlace } from "#dashboard/state/course-place.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { useLinkRefusal } from "#dashboard/state/use-link-refusal.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { writePublicText } from "../model/public-text.ts";
import { addChapter, OpenChapterButton } from "./chapter-files.tsx";
import { placeInCourse } from "./chapter-library.ts";
import { unpackChapter } from "./chapter-link.ts";
import { findChapter, useChapters } from "./course-chapters.ts";
import { withMaths } from "./maths-view.tsx";

const DAMAGED = "The chapter in this link is damaged. Ask for the whole link, or for the file.";

export function Mistakes({ mistakes }: { readonly mistakes: readonly string[] }): ReactNode {
  return (
    <div className="chapter-mistake" role="alert">
      {[...new Set(mistakes)].map((mistake) => (
        <p key={mistake}>{mistake}</p>
      ))}
    </div>
  );
}

export function WritingGuideLink(): ReactNode {
  return (
    <a href="./manual/writing-chapters.html" target="_blank" rel="noreferrer">
      How to write a chapter
    </a>
  );
}

export function ChapterOffer({ place: { file = "", section } }: { readonly place: CoursePlace }): ReactNode {
  const source = useMemo(() => unpackChapter(file), [file]);
  const read = useMemo(() => source && readOwnChapter(source), [source]);
  const chapter = read?.ok ? read.value : undefined;
  const chapters = useChapters();
  const placed = source && chapter && placeInCourse(source, chapter.title, chapters);
  const id = placed && chapterIdOf(placed);
  const present = findChapter(chapters, id);
  const isPresent =
    !!placed && !!present?.source && writePublicText(present.source.text) === writePublicText(placed.text);
  useLinkRefusal(chapter === undefined && file);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (isPresent) openCourse({ chapter: id, section });
    else heading.current?.focus();
  }, [isPresent, id, section]);
  if (isPresent) return null;
  return (
    <article className="reading-frame chapter">
      <h1 ref={heading} tabIndex={-1}>
        {chapter ? "Add this chapter?" : "The chapter was not opened"}
      </h1>
      {chapter === undefined ? (
        <>
          <Mistakes mistakes={read?.ok === false ? read.error.split("\n") : [DAMAGED]} />
          <div className="control-row course-actions">
            <OpenChapterButton />
            <WritingGuideLink />
          </div>
        </>
      ) : (
        <>
          <section className="card chapter-card">
            <h2>{withMaths(chapter.title)}</h2>
            <p>{withMaths(chapter.summary)}</p>
          </section>
          <p>
            {`This link brings ${chapter.file}, which is not part of this site. It would stay in this browser`}
            {present && `, in place of “${present.title}”,`} until you remove it. You are asked before any of
            its code runs.
          </p>
          <div className="control-row course-actions">
            <Button variant="primary" onPress={() => placed && addChapter(placed, section)}>
              Add this chapter
            </Button>
            <Button onPress={() => openCourse()}>Cancel</Button>
          </div>
        </>
      )}
    </article>
  );
}
