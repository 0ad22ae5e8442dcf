/** The course as a link: `#/course`, `#/course/CHAPTER` and `#/course/CHAPTER/SECTION`. */

export interface CoursePlace {
  readonly chapter?: string | undefined;
  readonly section?: string | undefined;
}

export function writeCoursePlace({ chapter, section }: CoursePlace): string {
  return ["#/course", chapter, section].filter(Boolean).join("/");
}

/** Undefined for any other path. */
export function parseCoursePlace(path: string): CoursePlace | undefined {
  const [root, first, chapter, section] = path.toLowerCase().split("/");
  return root === "" && first === "course" ? { chapter: chapter || undefined, section } : undefined;
}
