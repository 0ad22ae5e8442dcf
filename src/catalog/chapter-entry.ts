/** A chapter of the course in the catalog. */

import type { ChapterOutline } from "#course/chapters/model/chapter.ts";

export interface ChapterEntry extends ChapterOutline {
  readonly text: () => Promise<string>;
}
