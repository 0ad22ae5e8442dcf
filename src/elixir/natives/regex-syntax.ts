/** Translates a PCRE pattern to JavaScript's syntax. What JavaScript cannot express is refused. */

export interface RegexOptions {
  readonly unicode: boolean;
  readonly ucp: boolean;
  readonly dotall: boolean;
  readonly multiline: boolean;
  readonly extended: boolean;
  readonly ungreedy: boolean;
}

export class UnsupportedPattern extends Error {}

const POSIX: Readonly<Record<string, readonly [ascii: string, unicode?: string]>> = {
  alpha: ["a-zA-Z", "\\p{L}"],
  digit: ["0-9", "\\p{Nd}"],
  alnum: ["a-zA-Z0-9", "\\p{L}\\p{N}"],
  word: ["a-zA-Z0-9_", "\\p{L}\\p{N}\\p{Mn}_"],
  lower: ["a-z", "\\p{Ll}"],
  upper: ["A-Z", "\\p{Lu}"],
  space: ["\\t-\\r ", "\\p{White_Space}"],
  blank: ["\\t ", "\\t\\p{Zs}"],
  punct: ["!-\\/:-@\\[-`\\{-~"],
  xdigit: ["0-9a-fA-F"],
  cntrl: ["\\0-\\x1f\\x7f"],
  graph: ["!-~"],
  print: [" -~"],
  ascii: ["\\0-\\x7f"],
};
const CLASS_ESCAPES: Readonly<Record<string, string>> = { d: "digit", w: "word", s: "space", h: "blank" };
const CONTROL_ESCAPES: Readonly<Record<string, string>> = {
  a: "\x07",
  e: "\x1b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  0: "\0",
};
const END = "(?![^])";
const ANCHORS: Readonly<Record<string, string>> = {
  A: "(?<![^])",
  z: END,
  Z: `(?=\\n?${END})`,
  R: "(?:\\r\\n|[\\n-\\r])",
  N: "[^\\n]",
  v: "[\\n-\\r\\x85]",
};

const ESCAPE = String.raw`\\(?:[pP]\{[^}]*\}|[pP]\w|x\{[\da-fA-F]+\}|x[\da-fA-F]{1,2}|k[<{]\w+[>}]|g\{?\d+\}?|[0-7]{3}|[1-9]\d?|Q[^]*?(?:\\E|$)|[^])`;
const CLASS = String.raw`\[\^?\]?(?:\[:\^?\w+:\]|\\[^]|[^\]])*\]`;
const QUANTIFIER = String.raw`(?:[*+?]|\{\d+(?:,\d*)?\}|\{,\d+\})[?+]?`;
const TOKEN = new RegExp(
  String.raw`${ESCAPE}|${CLASS}|${QUANTIFIER}|\(\?#[^)]*\)|\(\?(?:P?<\w+>|<?[=!]|[^])|[^]`,
  "gu",
);
const OCTAL = /^\\[0-7]{3}$/;
const CLASS_ITEM = new RegExp(String.raw`\[:\^?\w+:\]|${ESCAPE}|[^]`, "gu");

const literal = (text: string): string =>
  text.replace(/[^\da-zA-Z]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

function refuse(token: string): never {
  throw new UnsupportedPattern(token);
}

/** The contents of a character class and whether it is negated, for an escape or POSIX name that stands for one. */
function setOf(token: string, { ucp }: RegexOptions): readonly [string, boolean] | undefined {
  const [, caret, posix] = /^\[:(\^?)(\w+):\]$/.exec(token) ?? [];
  const letter = token.length === 2 && token.startsWith("\\") ? token.charAt(1) : "";
  const name = posix ?? CLASS_ESCAPES[letter.toLowerCase()] ?? "";
  const [ascii, unicode] = (Object.hasOwn(POSIX, name) ? POSIX[name] : undefined) ?? [];
  if (ascii !== undefined)
    return [(ucp && unicode) || ascii, caret === "^" || letter !== letter.toLowerCase()];
  const [, kind, negation, property] = /^\\([pP])\{?(\^?)(\w+)\}?$/.exec(token) ?? [];
  if (property === undefined) return posix === undefined ? undefined : refuse(token);
  return [`\\p{${property.length > 2 ? "Script=" : ""}${property}}`, (kind === "P") !== (negation === "^")];
}

function characterOf(token: string): string {
  if (!token.startsWith("\\")) return literal(token);
  if (token.startsWith("\\x")) return `\\u{${token.replace(/[\\x{}]/g, "") || "0"}}`;
  if (OCTAL.test(token)) return literal(String.fromCharCode(Number.parseInt(token.slice(1), 8)));
  if (token.startsWith("\\Q")) return literal(token.slice(2).replace(/\\E$/, ""));
  const name = token.slice(1);
  return literal(CONTROL_ESCAPES[name] ?? (/^[\da-zA-Z]/.test(name) ? refuse(token) : name));
}

function classOf(token: string, options: RegexOptions): string {
  const isNegated = token.startsWith("[^");
  const items = token.slice(isNegated ? 2 : 1, -1).match(CLASS_ITEM) ?? [];
  const sets = items.map((item) => setOf(item, options));
  const others: string[] = [];
  const parts = items.map((item, index) => {
    const set = sets[index];
    if (set?.[1] === true) others.push(`[^${set[0]}]`);
    if (set !== undefined) return set[1] ? "" : set[0];
    const isRange =
      item === "-" &&
      index > 0 &&
      index < items.length - 1 &&
      !sets[index - 1] &&
      !sets[index + 1] &&
      items[index - 2] !== "-";
    return isRange ? item : characterOf(item === "\\b" ? "\b" : item);
  });
  if (others.length === 0) return `[${isNegated ? "^" : ""}${parts.join("")}]`;
  const any = [`[${parts.join("")}]`, ...others].join("|");
  return isNegated ? `(?:(?!${any})[^])` : `(?:${any})`;
}

function escapeOf(token: string, options: RegexOptions): string {
  const set = setOf(token, options);
  if (set !== undefined) return `[${set[1] ? "^" : ""}${set[0]}]`;
  if (token === "\\b" || token === "\\B") {
    const word = escapeOf("\\w", options);
    const boundary = `(?<=${word})(?!${word})|(?<!${word})(?=${word})`;
    return token === "\\b" ? `(?:${boundary})` : `(?!${boundary})`;
  }
  if (/^\\(g\{?)?[1-9]/.test(token) && !OCTAL.test(token)) return `(?:\\${token.replace(/\D/g, "")})`;
  return token.startsWith("\\k")
    ? `\\k<${token.slice(3, -1)}>`
    : (ANCHORS[token.slice(1)] ?? characterOf(token));
}

function translateToken(token: string, options: RegexOptions): string {
  if (token.startsWith("\\")) return escapeOf(token, options);
  if (token.startsWith("[") && token.length > 1) return classOf(token, options);
  if (token.startsWith("(?#")) return "";
  if (token.startsWith("(?"))
    return /^\(\?(P?<|[:=!])/.test(token) ? token.replace("?P<", "?<") : refuse(token);
  if (/^([*+?]|\{[\d,])/.test(token)) {
    const [, count, mode] = /^(.|\{.*\})([?+]?)$/.exec(token) ?? [];
    return mode === "+"
      ? refuse(token)
      : `${count?.replace("{,", "{0,")}${(mode === "?") !== options.ungreedy ? "?" : ""}`;
  }
  if (token === ".") return options.dotall ? "[^]" : "[^\\n]";
  if (token === "^") return options.multiline ? `(?:(?<![^])|(?<=\\n)(?=[^]))` : (ANCHORS["A"] as string);
  if (token === "$") return options.multiline ? "(?![^\\n])" : (ANCHORS["Z"] as string);
  return "()|[".includes(token) ? token : literal(token);
}

/** The source for the flag `u`, and the names of the groups by number. */
export function translate(pattern: string, options: RegexOptions): readonly [string, (string | undefined)[]] {
  const names: (string | undefined)[] = [undefined];
  let [source, isComment] = ["", false];
  for (const token of pattern.match(TOKEN) ?? []) {
    isComment = options.extended && (isComment ? !token.includes("\n") : token === "#");
    if (isComment || (options.extended && /^\s$/.test(token))) continue;
    const name = /^\(\?P?<(\w+)>/.exec(token)?.[1];
    if (token === "(" || name !== undefined) names.push(name);
    source += translateToken(token, options);
  }
  return [source, names];
}
