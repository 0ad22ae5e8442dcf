/** Finds TeX formulas in text, and tells their dollar signs from those of prices and shell variables. */

interface Formula {
  /** With its delimiters. */
  readonly raw: string;
  readonly tex: string;
  readonly isDisplay: boolean;
}

const ENVIRONMENT = String.raw`\\begin\{(?<name>(?:equation|align|alignat|aligned|gather|eqnarray)\*?)\}`;
export const DISPLAY_START = String.raw`\$\$|\\\[|${ENVIRONMENT}`;
/** A formula that is never closed must not swallow a heading or a block of code. */
const BODY = String.raw`(?:(?!\$\$|\n#+ |\n *\x60{3})[\s\S]){1,5000}?`;
const DISPLAY = new RegExp(
  String.raw`^ {0,3}(?:\$\$(?<dollars>${BODY})\$\$|\\\[(?<brackets>(?:(?!\\\]|\n\n|\n#+ |\n *\x60{3})[\s\S]){1,5000})\\\]|${ENVIRONMENT}${BODY}\\end\{\k<name>\})(?: *\{#[\w:-]+\})? *(?:\n|$)`,
);
const INLINE_FORMS = [
  /\$\$(?!\$)((?:\\.|[^\\`]){1,5000}?)\$\$/,
  /\$`([^`]+)`\$/,
  /\$((?:\\.|[^\\$`]){1,1000})\$/,
  /\\\(([^`]{1,1000}?)\\\)/,
  /\\\[([^`]{1,1000}?)\\\]/,
];
const INLINE = new RegExp(`^(?:${INLINE_FORMS.map(({ source }) => source).join("|")})`, "s");
const TEX_SYNTAX = /\\[a-z]|(?<!\\)[_^=]/i;

/** The formula on lines of its own with which `source` begins. */
export function displayMathsAt(source: string): Formula | undefined {
  const match = DISPLAY.exec(source);
  if (match === null) return undefined;
  const { dollars, brackets } = match.groups ?? {};
  // "\[1\]" is Markdown for "[1]".
  if (brackets !== undefined && !/^\s/.test(brackets) && !TEX_SYNTAX.test(brackets)) return undefined;
  return { raw: match[0], tex: (dollars ?? brackets ?? match[0]).trim(), isDisplay: true };
}

/** Pandoc's rule is that no space lies just inside the signs, and no digit follows. */
function isMathsInDollars(tex: string, before: string, after: string): boolean {
  if (/\d/.test(after) || tex.includes("](")) return false;
  if (/^\s|\s$/.test(tex))
    return /^ [\s\S]* $/.test(tex) && (TEX_SYNTAX.test(tex) || /^ [a-z](\(.*\))? $/i.test(tex));
  if (/^[_^]|\\[a-z]/i.test(tex)) return true;
  const isPrice = /[\dA-Z]/.test(before) || /^[\d.,]+[kM]?\**(\s+\p{L}{2,}\s|\s*\($)/u.test(tex);
  const isVariable = /[/:,._(-]$/.test(tex) && /[a-z{]/i.test(after);
  return !isPrice && !isVariable;
}

/** The formula with which `source` begins, inside a paragraph. */
export function mathsAt(source: string, characterBefore: () => string | undefined): Formula | undefined {
  const [raw, double, quoted, single, round, square] = INLINE.exec(source) ?? [];
  if (raw === undefined) return undefined;
  const tex = double ?? quoted ?? single ?? round ?? square ?? "";
  const before = characterBefore() ?? "";
  if (single !== undefined && !isMathsInDollars(tex, before, source[raw.length] ?? "")) return undefined;
  // Editors also escape ordinary brackets, as in "node\(s\)" and "\(see below\)".
  const isEscape =
    square !== undefined || (round !== undefined && (/\w/.test(before) || /\p{L}{3}|^\d{4}$/u.test(tex)));
  if (isEscape && !TEX_SYNTAX.test(tex)) return undefined;
  // Jekyll writes inline maths between double signs too.
  const isDisplay = square !== undefined || (double !== undefined && /^\n|\\(begin|tag)\b/.test(tex));
  return { raw, tex: tex.trim(), isDisplay };
}

/** Two backslashes end a row, and escape nothing. */
export function withoutTexComments(tex: string): string {
  return tex.replace(/(\\.)|%.*/g, "$1");
}

/** Splits plain text at the formulas between dollar signs. */
export function splitMaths(text: string): readonly (string | Formula)[] {
  const parts: (string | Formula)[] = [];
  let end = 0;
  for (const { index } of text.matchAll(/(?<!\\)\$/g)) {
    const formula = index < end ? undefined : mathsAt(text.slice(index), () => text[index - 1]);
    if (formula === undefined) continue;
    parts.push(text.slice(end, index), formula);
    end = index + formula.raw.length;
  }
  return [...parts, text.slice(end)];
}
