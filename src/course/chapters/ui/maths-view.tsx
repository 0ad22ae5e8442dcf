/** A formula. It is shown as TeX until the library has arrived, and if that cannot typeset it. */

import { type Context, createContext, type ReactNode, use, useMemo } from "react";
import { type Loader, useCode } from "#dashboard/parts/loading/use-code.ts";
import type { PlacedFormula } from "../model/contents.ts";
import { splitMaths } from "../model/maths.ts";
import { ChapterContext } from "./chapter-context.ts";

const loadLibrary: Loader<typeof import("./maths-library.ts")> = () => import("./maths-library.ts");

/** The first line of the block around a plain text. It decides which definition of a macro holds there. */
export const BlockLine: Context<number> = createContext(0);

export function Maths({ formula }: { readonly formula: PlacedFormula }): ReactNode {
  const { tex, isDisplay } = formula;
  const chapter = use(ChapterContext)?.chapter;
  const library = useCode(loadLibrary).code;
  const html = useMemo(() => library?.typesetterOf(chapter)(formula), [library, chapter, formula]);
  // A wide formula scrolls, and must then be reached by keys.
  const shared = {
    dir: "ltr",
    translate: "no" as const,
    ...(isDisplay && { className: "prose-formula", tabIndex: 0 }),
  };
  if (!html?.ok)
    return (
      <code {...shared} title={html?.error}>
        {tex}
      </code>
    );
  // biome-ignore lint/security/noDangerouslySetInnerHtml: KaTeX escapes the author's text, and runs without trust
  return <span {...shared} dangerouslySetInnerHTML={{ __html: html.value }} />;
}

function PlainTextMaths({ tex }: { readonly tex: string }): ReactNode {
  const line = use(BlockLine);
  return <Maths formula={useMemo(() => ({ tex, isDisplay: false, line }), [tex, line])} />;
}

/** Titles and questions are plain text, in which formulas keep their dollar signs. */
export function withMaths(text: string): ReactNode {
  const parts = splitMaths(text);
  if (parts.length === 1) return text;
  return (
    <span>
      {parts.map((part, index) =>
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
        typeof part === "string" ? part : <PlainTextMaths key={index} tex={part.tex} />,
      )}
    </span>
  );
}
