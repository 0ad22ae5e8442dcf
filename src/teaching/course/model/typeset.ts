/** Typesets formulas with KaTeX. The library is large, so the page imports this module only on first use. */

import katex, { type KatexOptions } from "katex";
import { err, ok, type Result } from "../../../engine/base/index.ts";
import { withoutTexComments } from "./maths.ts";

/** Without trust, KaTeX makes no link, image or attribute of the author's. */
const OPTIONS: KatexOptions = { trust: false, strict: "ignore", maxSize: 20, globalGroup: true };
const UNTRUSTED = /\\(href|url|includegraphics|html[A-Z][a-z]+)\b/;
const DEFINITION = /\\((re)?newcommand|providecommand|g?def|DeclareMathOperator)\b/;

/** Most editors preview with MathJax, which accepts these forms and lets a macro be defined twice. */
function forKatex(tex: string): string {
  return withoutTexComments(tex)
    .replace(/\\label\{[^{}]*\}/g, "")
    .replace(/\\mbox\b/g, "\\text")
    .replace(/(?<!\\)#(?![\da-f#])/gi, "\\#")
    .replace(/newcommand\{(?=\w)/g, "$&\\")
    .replaceAll("{eqnarray", "{align")
    .replace(/\\DeclareMathOperator(\*?)\{(\\\w+)\}(\{[^{}]*\})/g, "\\def$2{\\operatorname$1$3}")
    .replace(/\\(?:re)?newcommand\*?(\{\\\w+\}|\\\w+)/g, "\\providecommand$1{}\\renewcommand$1");
}

/** Gives a formula's HTML, or why it has none. */
export type Typesetter = (tex: string, isDisplay: boolean) => Result<string>;

function render(tex: string, options: KatexOptions): Result<string> {
  const untrusted = UNTRUSTED.exec(tex)?.[0];
  if (untrusted !== undefined) return err(`${untrusted} is not allowed`);
  try {
    return ok(katex.renderToString(forKatex(tex), { ...OPTIONS, ...options }));
  } catch (error) {
    return err(error instanceof katex.ParseError ? error.rawMessage : String(error));
  }
}

/** A macro that one of a chapter's `formulas` defines holds in all of them. */
export function createTypesetter(formulas: readonly { readonly tex: string }[]): Typesetter {
  const macros = {};
  for (const { tex } of formulas) if (DEFINITION.test(tex)) render(tex, { macros, displayMode: true });
  return (tex, displayMode) => render(tex, { macros: { ...macros }, displayMode });
}
