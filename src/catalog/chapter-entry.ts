/** A chapter of the course in the catalog. */

import type { ChapterOutline } from "../teaching/course/model/chapter.ts";

export interface ChapterEntry extends ChapterOutline {
  readonly text: () => Promise<string>;
}
