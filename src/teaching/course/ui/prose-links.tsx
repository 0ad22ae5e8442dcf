/** The parts of a chapter's prose that point elsewhere: images, files, headings and footnotes. */

import { type ReactNode, use, useState } from "react";
import { writeCoursePlace } from "../../../web/state/course-place.ts";
import { openCourse } from "../../../web/state/open-course.ts";
import { hostedPath, isRelative } from "../model/hosted-files.ts";
import { sectionAt } from "../model/section-ids.ts";
import { ChapterContext, useChapter } from "./chapter-context.ts";
import { useChapters } from "./course-chapters.ts";
import { addressInCourse } from "./published-course.ts";

interface LinkProps {
  readonly href: string;
  readonly children: ReactNode;
}

/** The files of a built-in chapter lie beside the page. */
function useHostedPath(href: string): string | undefined {
  const { chapter, ownText } = useChapter();
  return hostedPath(ownText === undefined ? "" : chapter.file, href);
}

export function HostedImage({ href, text }: { readonly href: string; readonly text: string }): ReactNode {
  const path = useHostedPath(href);
  const [hasFailed, setHasFailed] = useState(false);
  const source = isRelative(href) ? path && addressInCourse(path) : href;
  if (source && !hasFailed)
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: a failed load is no interaction
    return <img className="prose-image" src={source} alt={text} onError={() => setHasFailed(true)} />;
  const name = isRelative(href) ? ` ${path ?? href}` : "";
  return <span className="prose-missing">{`The image${name} could not be loaded. ${text}`}</span>;
}

/** A link to the file of another chapter opens that chapter. */
export function FileLink({ href, children }: LinkProps): ReactNode {
  const path = useHostedPath(href);
  const chapter = useChapters().find(({ source }) => source && hostedPath("", source.file) === path);
  if (path === undefined) return children;
  if (chapter !== undefined) return <a href={writeCoursePlace({ chapter: chapter.id })}>{children}</a>;
  return (
    <a href={addressInCourse(path) + (/[?#].*/.exec(href)?.[0] ?? "")} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

export function AnchorLink({ href, children }: LinkProps): ReactNode {
  const { chapter } = useChapter();
  const place = { chapter: chapter.id, section: sectionAt(chapter, href) };
  if (place.section === undefined) return children;
  const address = writeCoursePlace(place);
  // The browser reports no navigation to the address that it shows.
  return (
    <a href={address} onClick={() => location.hash === address && openCourse(place)}>
      {children}
    </a>
  );
}

/** It moves the focus between a footnote and its mark. A link cannot, because the address's fragment is the page's route. */
export function FootnoteButton({
  number,
  isMark,
}: {
  readonly number: number;
  readonly isMark: boolean;
}): ReactNode {
  const other = `[data-footnote="${number}"][data-mark="${!isMark}"]`;
  return (
    <button
      type="button"
      className="link-button"
      data-footnote={number}
      data-mark={isMark}
      aria-label={isMark ? `Footnote ${number}` : `Back from footnote ${number}`}
      onClick={() => document.querySelector<HTMLElement>(other)?.focus()}
    >
      {/* A bare number after a formula would read as an exponent. */}
      {`[${number}]`}
    </button>
  );
}

export function FootnoteMark({ label }: { readonly label: string }): ReactNode {
  const index = use(ChapterContext)?.chapter.footnotes.findIndex((note) => note.label === label) ?? -1;
  return index < 0 ? `[^${label}]` : <FootnoteButton number={index + 1} isMark />;
}
