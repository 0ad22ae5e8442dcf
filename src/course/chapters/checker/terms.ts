/** Finds the glossary terms that the course uses before it has explained them. A term is explained where it is bold. */

import { createFinder } from "#analysis/glossary/find-terms.ts";
import type { GlossaryTerm } from "#analysis/glossary/term.ts";
import type { Chapter, Inline } from "../model/chapter.ts";
import { blocksOf, passagesOf } from "../model/contents.ts";

export interface EarlyUse {
  readonly chapter: Chapter;
  readonly line: number;
  readonly word: string;
}

interface Words {
  readonly text: string;
  readonly line: number;
  readonly isBold: boolean;
}

function wordsIn(parts: readonly Inline[], isBold: boolean): readonly Words[] {
  return parts.flatMap((part) => {
    if ("parts" in part) return wordsIn(part.parts, isBold || part.kind === "strong");
    return part.kind === "text" || isBold ? [{ text: part.text, line: part.line, isBold }] : [];
  });
}

/** At most one use for each term and chapter. The chapters come in the order of the course. */
export function earlyUses(
  chapters: readonly Chapter[],
  glossary: readonly GlossaryTerm[],
): readonly EarlyUse[] {
  const finder = createFinder(glossary);
  const termsIn = (text: string): readonly string[] => finder.find(text).flatMap(({ term }) => term ?? []);
  const explained = new Set<string>();
  return chapters.flatMap((chapter) => {
    const ignored = new Set(chapter.everyday.flatMap(termsIn));
    const uses: EarlyUse[] = [];
    for (const { text, line, isBold } of wordsIn(blocksOf(chapter).flatMap(passagesOf).flat(), false)) {
      let at = line;
      for (const { text: word, term } of finder.find(text)) {
        if (term !== undefined && isBold) explained.add(term);
        else if (term !== undefined && !explained.has(term) && !ignored.has(term)) {
          uses.push({ chapter, line: at, word });
          ignored.add(term);
        }
        at += word.split("\n").length - 1;
      }
    }
    return uses;
  });
}
