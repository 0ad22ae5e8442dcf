/** The Markdown of chapters as tokens with their lines: GitHub's, with TeX maths and footnotes, and without HTML. */

import { Lexer, Marked, type MarkedToken, type Token, type TokenizerExtension } from "marked";
import { DISPLAY_START, displayMathsAt, mathsAt, splitMaths } from "./maths.ts";

type AddedToken = { readonly raw: string } & (
  | { readonly type: "maths"; readonly tex: string; readonly isDisplay: boolean }
  | { readonly type: "unparsed" }
  | { readonly type: "footnoteMark"; readonly label: string }
  | { readonly type: "footnote"; readonly label: string; readonly tokens: Token[] }
);

export interface Located {
  readonly token: MarkedToken | AddedToken;
  readonly line: number;
}

/** A definition runs on over the rest of its paragraph, and over indented paragraphs. */
const FOOTNOTE =
  /^ {0,3}\[\^([^\]\s]{1,100})\]:[ \t]*(.*(?:\n(?! {0,3}(?:\[\^|#+ |```|~~~|---|[-*>] )).+|\n+(?: {2}|\t).+)*)/;
/** The search stops where the paragraph ends anyway, so that no text is searched twice. */
const PARAGRAPH_END = String.raw`#{1,6}\s|\x60{3}|~~~|>|(?:=+|-+|(?:[-*_] *){3,})(?:\n|$)`;
const INTERRUPTION = new RegExp(
  String.raw`\n(?:\n| {0,3}(?:${PARAGRAPH_END}|\[\^[^\]\s]+\]:|${DISPLAY_START}))`,
);

/** Where a formula or a footnote begins in the first paragraph of `source`. */
function interruptionIn(source: string): number | undefined {
  const start = source.search(INTERRUPTION) + 1;
  const rest = source.slice(start);
  return start > 0 && (FOOTNOTE.test(rest) || displayMathsAt(rest)) ? start : undefined;
}

const BLOCKS: TokenizerExtension = {
  name: "blocks",
  level: "block",
  start: interruptionIn,
  tokenizer(source) {
    const maths = displayMathsAt(source);
    if (maths !== undefined) return { type: "maths", ...maths };
    const [raw, label, text = ""] = FOOTNOTE.exec(source) ?? [];
    if (raw === undefined) return undefined;
    return {
      type: "footnote",
      raw,
      label,
      tokens: this.lexer.blockTokens(text.replace(/^( {1,4}|\t)/gm, "")),
    };
  },
};

/** CommonMark wants a space between bold punctuation and the next word, but Chinese, Japanese and Korean have none there. */
const BOLD_WITHOUT_SPACES =
  /^\*\*(?=[^*`\n]{0,200}[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}])(?!\s)([^*`\n]{1,200})(?<![\s\\])\*\*(?!\*)/u;

const INLINES: TokenizerExtension = {
  name: "inlines",
  level: "inline",
  // Text ends at the other marks anyway, and stopping there keeps the search short.
  start: (source) => source.search(/[$\\[*`]/),
  tokenizer(source, before) {
    const maths = mathsAt(source, () => before.at(-1)?.raw.at(-1));
    if (maths !== undefined) return { type: "maths", ...maths };
    const [mark, label] = /^\[\^([^\]\s]{1,100})\](?!\()/.exec(source) ?? [];
    if (mark !== undefined) return { type: "footnoteMark", raw: mark, label };
    const [bold, text = ""] = BOLD_WITHOUT_SPACES.exec(source) ?? [];
    if (bold !== undefined) return { type: "strong", raw: bold, text, tokens: this.lexer.inlineTokens(text) };
    // Obsidian embeds an image as ![[file|width]].
    const [raw, href] = /^!\[\[([^[\]|\n]+\.\w{3,4})(?:\|[^[\]\n]*)?\]\]/.exec(source) ?? [];
    return raw === undefined ? undefined : { type: "image", raw, href, text: "", tokens: [] };
  },
};

const noMatch = (): undefined => undefined;

/** Pids look like HTML tags. Section ids are made with these options, so they must not change. */
export const PLAIN_OPTIONS = new Marked({ tokenizer: { html: noMatch, tag: noMatch, del: noMatch } })
  .defaults;

export function markdownOptions(...extensions: readonly TokenizerExtension[]): Marked["defaults"] {
  return new Marked({
    extensions: [BLOCKS, INLINES, ...extensions],
    // A tokenizer that returns false leaves the decision to the standard one.
    tokenizer: {
      html: noMatch,
      tag: noMatch,
      // A single tilde is more often "about" than a strikethrough.
      del: (source) => (source.startsWith("~~") ? false : undefined),
      // A line with only "=" in a formula underlines no heading.
      lheading: (source) => (interruptionIn(source) === undefined ? false : undefined),
    },
    hooks: {
      emStrongMask: (source) =>
        splitMaths(source)
          .map((part) => (typeof part === "string" ? part : part.raw.replace(/[*_]/g, "a")))
          .join(""),
    },
  }).defaults;
}

const OPTIONS = markdownOptions();

const MARKS = /[$*_~`[\\]/g;
/** The marks of a paragraph times its length. Notes reach it only with some twenty pages and no empty line. */
const SCANNED_MAX = 200_000_000;

/** For each mark, the lexer may scan the whole paragraph. One with too many is left as it is. */
class BoundedLexer extends Lexer {
  override inlineTokens(source: string, tokens: Token[] = []): Token[] {
    const marks = source.match(MARKS)?.length ?? 0;
    if (marks * source.length <= SCANNED_MAX) return super.inlineTokens(source, tokens);
    tokens.push({ type: "unparsed", raw: source });
    return tokens;
  }
}

export function tokensOf(text: string, options: Marked["defaults"]): Token[] {
  return new BoundedLexer({ ...options }).lex(text);
}

/** Gives each token its line in the file. `source` begins at `line`. */
export function locate(tokens: readonly Token[], source: string, line: number): readonly Located[] {
  let [searched, counted, current] = [0, 0, line];
  return tokens.map((token) => {
    // A token in a list or quote has lost the indentation of its further lines, so it is found line by line.
    const starts = token.raw.split("\n").map((part) => {
      const at = source.indexOf(part, searched);
      if (at >= 0) searched = at + part.length;
      return at;
    });
    for (; counted < (starts[0] ?? 0); counted++) if (source[counted] === "\n") current++;
    return { token: token as MarkedToken, line: current };
  });
}

export function blockTokensOf(text: string, line: number, options = OPTIONS): readonly Located[] {
  return locate(tokensOf(text, options), text, line);
}

export function inlineTokensOf(text: string, options = OPTIONS): readonly Token[] {
  return new BoundedLexer({ ...options }).inlineTokens(text);
}
