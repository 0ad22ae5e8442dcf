/** Typesets formulas with KaTeX. The library is large, so the page imports this module only on first use. */

import katex, { type KatexOptions } from "katex";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { PlacedFormula } from "./contents.ts";
import { withoutTexComments } from "./maths.ts";

/** Without trust, KaTeX makes no link, image or attribute of the author's. */
const OPTIONS: KatexOptions = { trust: false, strict: "ignore", maxSize: 20, globalGroup: true };
const UNTRUSTED = /\\(href|url|includegraphics|html[A-Z][a-z]+)\b/;
const DEFINITION = /\\((re)?newcommand|providecommand|[gex]?def|let|DeclareMathOperator)\b/;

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

/** Gives a formula's HTML, or why it has none. A formula of plain text may give the first line of its block. */
export type Typesetter = (formula: PlacedFormula) => Result<string>;

type Macros = NonNullable<KatexOptions["macros"]>;

function render(tex: string, options: KatexOptions): Result<string> {
  const untrusted = UNTRUSTED.exec(tex)?.[0];
  if (untrusted !== undefined) return err(`${untrusted} is not allowed`);
  try {
    return ok(katex.renderToString(forKatex(tex), { ...OPTIONS, ...options }));
  } catch (error) {
    return err(error instanceof katex.ParseError ? error.rawMessage : String(error));
  }
}

/** The macros before each formula. A macro's first definition also holds above it, unless it renews one of KaTeX's own. */
function scopesOf(formulas: readonly PlacedFormula[]): readonly Macros[] {
  let first: Macros = {};
  let macros: Macros = {};
  const scopes = formulas.map(({ tex }) => {
    const before = macros;
    if (!DEFINITION.test(tex)) return before;
    macros = { ...before };
    render(tex, { macros, displayMode: true });
    const renewed = Array.from(tex.matchAll(/\\renewcommand\*?\{?(\\\w+)/g), ([, name]) => name);
    const added = Object.entries(macros).filter(
      ([name]) => !(name in before) && !(renewed.includes(name) && render(`${name}{x}{x}`, {}).ok),
    );
    first = { ...first, ...Object.fromEntries(added) };
    return before;
  });
  return [...scopes, macros].map((scope) => ({ ...first, ...scope }));
}

/**
 * Typesets a chapter's `formulas` in their order, with the macros and the equation numbers of their places. The page cannot
 * count the numbers by itself, because it leaves out what is folded or follows an open prediction.
 */
export function createTypesetter(formulas: readonly PlacedFormula[]): Typesetter {
  const scopes = scopesOf(formulas);
  const typeset = ({ tex, isDisplay }: PlacedFormula, index: number): Result<string> =>
    render(tex, { macros: { ...scopes[index] }, displayMode: isDisplay });
  const results = new Map<PlacedFormula | undefined, Result<string>>();
  let numbered = 0;
  for (const [index, formula] of formulas.entries()) {
    const html = typeset(formula, index);
    const count = html.ok ? html.value.split('class="eqn-num"').length - 1 : 0;
    const start = `<span style="counter-reset:katexEqnNo ${numbered} mmlEqnNo ${numbered}"`;
    results.set(formula, html.ok && count > 0 ? ok(html.value.replace("<span", start)) : html);
    numbered += count;
  }
  return (formula) => {
    const isSame = ({ tex, isDisplay, line }: PlacedFormula): boolean =>
      line >= formula.line && tex === formula.tex && isDisplay === formula.isDisplay;
    return results.get(formula) ?? results.get(formulas.find(isSame)) ?? typeset(formula, 0);
  };
}
