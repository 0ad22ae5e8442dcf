/** KaTeX with its style sheet and fonts, as one optional part of the page. */

import "katex/dist/katex.min.css";
import { keepParts } from "#worker/keep-offline.ts";
import type { Chapter } from "../model/chapter.ts";
import { formulasOf } from "../model/contents.ts";
import { createTypesetter, type Typesetter } from "../model/typeset.ts";

keepParts("maths");

const typesetters = new WeakMap<Chapter, Typesetter>();

export function typesetterOf(chapter: Chapter | undefined): Typesetter {
  if (chapter === undefined) return createTypesetter([]);
  const typesetter = typesetters.get(chapter) ?? createTypesetter(formulasOf(chapter));
  typesetters.set(chapter, typesetter);
  return typesetter;
}
