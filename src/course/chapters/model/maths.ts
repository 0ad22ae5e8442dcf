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
const FUNCTIONS = /\b(log|ln|lg|exp|min|max|mod|sin|cos|tan|sqrt)\b/g;
const OPERATOR = /[+×·]|\s[-−*/<>≤≥]\s/;

/** A doubtful text may be a formula or not. It stays text, and its author is warned. */
type Reading = "maths" | "text" | "doubtful";

/** Formulas have letters, abbreviations such as RTT and the names of functions, but no other words. */
function hasWords(tex: string): boolean {
  return /\p{Ll}{2}|\p{Lo}|\b(USD|EUR|GBP|CAD|AUD)\b/u.test(tex.replace(FUNCTIONS, ""));
}

/** Editors also escape ordinary brackets, as in "node\(s\)", "\(see below\)" and "\(CPU + GPU\)". */
function readInBrackets(tex: string, isRound: boolean, before: string): Reading {
  if (TEX_SYNTAX.test(tex)) return "maths";
  if (isRound && /\w/.test(before)) return "text";
  if (isRound && !/\p{L}{3}|^\d{4}$/u.test(tex)) return "maths";
  if (!OPERATOR.test(tex) && tex.search(FUNCTIONS) < 0)
    return isRound && /^\S*\p{L}\S*$/u.test(tex) ? "doubtful" : "text";
  const hasVariableOrBrackets = /\b[a-z]\b|(?<!\\)\(/.test(tex);
  return hasVariableOrBrackets && !hasWords(tex) ? "maths" : "doubtful";
}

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
function readInDollars(tex: string, before: string, after: string): Reading {
  if (/\d/.test(after) || tex.includes("](")) return "text";
  if (/^\s|\s$/.test(tex)) {
    const isPadded = /^ [\s\S]* $/.test(tex);
    if (isPadded && (TEX_SYNTAX.test(tex) || /^ [a-z](\(.*\))? $/i.test(tex))) return "maths";
    // The second sign begins a name or a formula, as in "$HOME $PATH", or the first ends a price, as in "5$ / 1k$".
    if (!isPadded && (/[\w{(\\]/.test(after) || /\w/.test(before))) return "text";
    return /[a-z]/i.test(tex) && !hasWords(tex) ? "doubtful" : "text";
  }
  if (/^[_^]|\\[a-z]/i.test(tex)) return "maths";
  const isVariable = /[/:,._(-]$/.test(tex) && /[a-z{]/i.test(after);
  if (isVariable || /^[\d.,]+[kM]?\**\s*\($/.test(tex)) return "text";
  // As in "US$5 in US$" and "5$/10$".
  if (/[\dA-Z]/.test(before)) return "doubtful";
  const mayBePrice = /^[\d.,]+[kM]?\**\s+\p{L}{2,}\s/u.test(tex);
  return mayBePrice && (hasWords(tex) || !/[\p{L}\d)}]$/u.test(tex)) ? "doubtful" : "maths";
}

function readAt(
  source: string,
  characterBefore: () => string | undefined,
): Formula | Exclude<Reading, "maths"> {
  const [raw, double, quoted, single, round, square] = INLINE.exec(source) ?? [];
  if (raw === undefined) return "text";
  const tex = double ?? quoted ?? single ?? round ?? square ?? "";
  const before = characterBefore() ?? "";
  let reading: Reading = "maths";
  if (single !== undefined) reading = readInDollars(tex, before, source[raw.length] ?? "");
  if ((round ?? square) !== undefined) reading = readInBrackets(tex, round !== undefined, before);
  if (reading !== "maths") return reading;
  // Jekyll writes inline maths between double signs too.
  const isDisplay = square !== undefined || (double !== undefined && /^\n|\\(begin|tag)\b/.test(tex));
  return { raw, tex: tex.trim(), isDisplay };
}

/** The formula with which `source` begins, inside a paragraph. */
export function mathsAt(source: string, characterBefore: () => string | undefined): Formula | undefined {
  const found = readAt(source, characterBefore);
  return typeof found === "string" ? undefined : found;
}

/** Whether `source` begins with text that its author may have meant as a formula. */
export function isDoubtfulAt(source: string, characterBefore: () => string | undefined): boolean {
  return readAt(source, characterBefore) === "doubtful";
}

/** Two backslashes end a row, and escape nothing. */
export function withoutTexComments(tex: string): string {
  return tex.replace(/(\\.)|%.*/g, "$1");
}

/** A phantom only takes up room, so others of about the same width replace its letters and digits. */
export function maskPhantoms(tex: string): string {
  let depth = 0;
  const parts =
    /\\[hv]?phantom\s*\{|\\begin\{(?:\w*array|align\w*at\*?)\}\{.*?\}|\\(?:begin|end)\{.*?\}|\\(?:[a-z]+|.)|[\d.]+(?:e[mx]|pt|mu|[cm]m)\b|[{}\p{L}\d]/giu;
  return tex.replace(parts, (part) => {
    if (/phantom\s*\{$/.test(part) || (depth > 0 && part === "{")) depth++;
    else if (depth > 0 && part === "}") depth--;
    else if (depth > 0 && /^[\p{L}\d]$/u.test(part)) return /\d/.test(part) ? "0" : "x";
    return part;
  });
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
