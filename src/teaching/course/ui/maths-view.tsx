/** A formula. It is shown as TeX until the library has arrived, and if that cannot typeset it. */

import { type ReactNode, use, useMemo } from "react";
import { type Loader, useCode } from "../../../web/loading/use-code.ts";
import { splitMaths } from "../model/maths.ts";
import { ChapterContext } from "./chapter-context.ts";

const loadLibrary: Loader<typeof import("./maths-library.ts")> = () => import("./maths-library.ts");

export function Maths({ tex, isDisplay }: { readonly tex: string; readonly isDisplay: boolean }): ReactNode {
  const chapter = use(ChapterContext)?.chapter;
  const library = useCode(loadLibrary).code;
  const html = useMemo(
    () => library?.typesetterOf(chapter)(tex, isDisplay),
    [library, chapter, tex, isDisplay],
  );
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

/** Titles and questions are plain text, in which formulas keep their dollar signs. */
export function withMaths(text: string): ReactNode {
  const parts = splitMaths(text);
  if (parts.length === 1) return text;
  return (
    <span>
      {parts.map((part, index) =>
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
        typeof part === "string" ? part : <Maths key={index} tex={part.tex} isDisplay={false} />,
      )}
    </span>
  );
}
