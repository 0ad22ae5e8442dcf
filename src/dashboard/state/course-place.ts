/** The course as a link: `#/course`, `#/course/CHAPTER` and `#/course/CHAPTER/SECTION`. */

import { type LessonLink, writeLessonLink } from "./migrations/lesson-link.ts";

export interface CoursePlace {
  readonly chapter?: string | undefined;
  readonly section?: string | undefined;
  /** A teacher's chapter that comes with the link, packed. It is added to the course once the user agrees. */
  readonly file?: string;
  /** In place of a chapter and a section. */
  readonly lesson?: LessonLink;
  /** The talk of a link from a release up to 0.7.0, until the course has made a chapter of it. */
  readonly talk?: { readonly deck: string; readonly slide: number };
}

export function writeCoursePlace({ chapter, section, file, lesson, talk }: CoursePlace): string {
  if (talk !== undefined) return `#/course?deck=${talk.deck}&slide=${talk.slide}`;
  if (lesson !== undefined) return writeLessonLink(lesson);
  return (
    ["#/course", chapter, section].filter(Boolean).join("/") +
    (file === undefined ? "" : `?check=end&file=${file}&end`)
  );
}

/** The place's plain web page, which the build writes beside index.html. The service worker knows this pattern too. */
export function staticAddressOf({ chapter = "index", section }: CoursePlace): string {
  return `course-${chapter}.html${section ? `#${section}` : ""}`;
}

/** Undefined for any other path. */
export function parseCoursePlace(path: string, file?: string): CoursePlace | undefined {
  const [root, first, chapter, section] = path.toLowerCase().split("/");
  return root === "" && first === "course"
    ? { chapter: chapter || undefined, section, ...(file !== undefined && { file }) }
    : undefined;
}
