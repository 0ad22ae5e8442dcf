/**
 * Splits one line of a plan into tokens, and reads them in order. Letter case, spacing, the style of quotes and arrows,
 * comments and closing punctuation end here: the readers above see one spelling. Only the name of a process or module keeps its
 * case, which `resolveTarget` matches against the scenario.
 */

import { err, ok, type Result } from "../../base/index.ts";
import { NAME_LETTERS } from "./targets.ts";

export type TokenKind = "text" | "process" | "module" | "node" | "number" | "word" | "symbol";

export interface Token {
  readonly kind: TokenKind;
  /** The canonical spelling; of a quoted text, its content. */
  readonly value: string;
  /** As typed, for error messages. */
  readonly raw: string;
}

const LINE_LENGTH_MAX = 100_000;
const QUOTED_LENGTH_MAX = 40;

/** White space, and the invisible characters that come along when text is pasted. */
const BLANKS = /[\s\u00ad\u200b-\u200f\u2060]*/y;
const NAME = String.raw`(?!\d)[${NAME_LETTERS}](?:[${NAME_LETTERS}.@/-]*[${NAME_LETTERS}@/-])?`;
const lower = (raw: string): string => raw.toLowerCase();
/** `N01 : Blog.Repo` is `n1:Blog.Repo`. */
const nameOf = (raw: string): string =>
  raw
    .replace(/[\s<>]/g, "")
    .replace("：", ":")
    .replace(/^n0*(?=\d)/i, "n");

type Rule = readonly [kind: TokenKind, pattern: RegExp, canonical: (raw: string) => string];

/** The first rule that matches wins; the last one matches any character. */
const RULES: readonly Rule[] = [
  ["text", /"[^"\\]*(?:\\.[^"\\]*)*"/y, unquote],
  ["text", /["“”„][^"“”]*["“”]|['‘’‚][^'‘’]*['‘’]|[«»][^«»]*[«»]|`[^`]*`/y, (raw) => raw.slice(1, -1)],
  ["symbol", /["“”„'‘’‚«»`].*/y, lower],
  ["process", /<\s*n\d+\.\d+\s*>|n\d+\.\d+/iy, (raw) => `<${nameOf(raw)}>`],
  ["process", new RegExp(String.raw`[nN]\d+\s*[:：]\s*${NAME}`, "uy"), nameOf],
  ["module", new RegExp(String.raw`[nN]\d+\s*/\s*${NAME}`, "uy"), nameOf],
  ["node", /n\d+\b/iy, nameOf],
  ["number", /[-+−]?(?:\d+(?:[.,]\d+)*|\.\d+)(?:e[-+]?\d+)?/iy, (raw) => lower(raw).replace("−", "-")],
  ["word", /[\p{L}_][\p{L}\p{M}\d_@]*(?:\.[\p{L}_][\p{L}\p{M}\d_]*)*/uy, lower],
  ["symbol", /<-+>|[↔⇄]/y, () => "-"],
  ["symbol", /(?:--?|[–—=])?>|[→⇒]/y, () => ">"],
  ["symbol", /[-‐‑–—−]/y, () => "-"],
  ["symbol", /./suy, lower],
];

const CLOSING: ReadonlySet<string> = new Set([".", ",", ";", "!", "…"]);

export function tokenise(line: string): Result<readonly Token[]> {
  const text = line.slice(0, LINE_LENGTH_MAX);
  const tokens: Token[] = [];
  let at = afterBlanks(text, 0);
  while (at < text.length && text[at] !== "#" && !text.startsWith("//", at)) {
    const token = tokenAt(text, at);
    tokens.push(token);
    at = afterBlanks(text, at + token.raw.length);
  }
  if (at === text.length && text.length < line.length)
    return err(`the line is longer than the limit of ${LINE_LENGTH_MAX} characters`);
  while (CLOSING.has(tokens.at(-1)?.raw ?? "")) tokens.pop();
  return ok(tokens);
}

function afterBlanks(text: string, at: number): number {
  BLANKS.lastIndex = at;
  BLANKS.test(text);
  return BLANKS.lastIndex;
}

function tokenAt(text: string, at: number): Token {
  for (const [kind, pattern, canonical] of RULES) {
    pattern.lastIndex = at;
    const raw = pattern.exec(text)?.[0];
    if (raw !== undefined) return { kind, value: canonical(raw), raw };
  }
  return { kind: "symbol", value: text.charAt(at), raw: text.charAt(at) };
}

/** JSON escapes where they are valid; otherwise a backslash is just a character. */
function unquote(raw: string): string {
  try {
    return JSON.parse(raw) as string;
  } catch {
    return raw.slice(1, -1);
  }
}

/** User text in quotes, shortened, with control characters made visible. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text);
}

/** A position in a line. It remembers the furthest token that any attempt failed at: that is the wrong word. */
export class Cursor {
  at = 0;
  failedAt = -1;
  readonly #tokens: readonly Token[];
  #expected: string[] = [];

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  peek(ahead = 0): Token | undefined {
    return this.#tokens[this.at + ahead];
  }

  /** Consumes the next token if it is of this kind; its value. */
  take(kind: TokenKind): string | undefined {
    const token = this.peek();
    if (token?.kind !== kind) return undefined;
    this.at++;
    return token.value;
  }

  /** Consumes the next token if it is one of these words or symbols. */
  skip(...values: readonly string[]): boolean {
    const token = this.peek();
    if (token === undefined || token.kind === "text" || !values.includes(token.value)) return false;
    this.at++;
    return true;
  }

  /** Records that `what` should have come next. */
  fail(what: string): undefined {
    if (this.at > this.failedAt) [this.failedAt, this.#expected] = [this.at, []];
    if (this.at === this.failedAt) this.#expected.push(what);
    return undefined;
  }

  /** `expected a node, found "leader"`. */
  problem(): string {
    const token = this.#tokens[this.failedAt];
    const found = token === undefined ? "the end of the line" : quoted(token.raw);
    return `expected ${[...new Set(this.#expected)].join(" or ")}, found ${found}`;
  }
}
