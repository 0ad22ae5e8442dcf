/**
 * Removes an author's comments from a chapter's text, before anything else reads or shares it. Code keeps its comments.
 *
 * Invariant: every block stays on its line, so that messages name the lines of the author's file.
 */

import { Lexer, type Token, type TokenizerExtension, walkTokens } from "marked";
import type { Report } from "./chapter.ts";
import { hasProseFields } from "./directives.ts";
import { inlineTokensOf, markdownOptions } from "./markdown.ts";

/** The comments of HTML, Obsidian, Liquid and kramdown, unused link definitions, and Pandoc's speaker notes. */
const SYNTAXES: readonly (readonly [open: RegExp, close: RegExp])[] = [
  [/<!(?=--|[–—])/, /(--!?|[–—])>/g],
  [/%%/, /%%/g],
  [/\{%-? *comment *-?%\}/, /\{%-? *endcomment *-?%\}/g],
  [/\{::comment\}/, /\{:\/(comment)?\}/g],
  [/\[(?!\^)[^[\]\n]{1,40}\]: *(?:#|<>) *\(/, /\)$/gm],
  [/\[(?!\^)[^[\]\n]{1,40}\]: *(?:#|<>) *["']/, /["']$/gm],
  [/^:{3,} *(?:notes|\{ *\.(?:notes|content-hidden) *\})$/, /^:{3,}$/gm],
];
const OPENING = new RegExp(
  String.raw`(?<!\\)(?:${SYNTAXES.map(([open]) => `(${open.source})`).join("|")})`,
  "gm",
);

/** The lexer gives no positions, so each opening is tagged with its own, between two noncharacters. */
const TAG = /\uFDD0(\d+)\uFDD1/g;

/** A backtick or a fence inside a comment begins no code. */
const OPTIONS = markdownOptions(
  ...(["block", "inline"] as const).map(
    (level): TokenizerExtension => ({
      name: "comment",
      level,
      tokenizer(source) {
        const raw = /^ {0,3}(?:<!\uFDD0[\s\S]*?(?:[-!–—]>|$)|%%\uFDD0[\s\S]*?%%)/.exec(source)?.[0];
        return raw === undefined ? undefined : { type: "comment", raw };
      },
    }),
  ),
);

function openingsInCode(text: string): ReadonlySet<number> {
  const positions = new Set<number>();
  const visit = (token: Token): void => {
    if (token.type === "code" && hasProseFields(token.lang ?? ""))
      void walkTokens([...inlineTokensOf(token.text, OPTIONS)], visit);
    else if (token.type === "code" || token.type === "codespan")
      for (const [, position] of token.raw.matchAll(TAG)) positions.add(Number(position));
  };
  const tagged = text.replace(
    OPENING,
    (opening, ...rest: unknown[]) => `${opening}\uFDD0${rest.at(-2)}\uFDD1`,
  );
  void walkTokens(Lexer.lex(tagged, { ...OPTIONS }), visit);
  return positions;
}

/** It stands for the part of a line that a comment took. */
const GAP = "\uFDD2";
const LINE_START = /(?<=^[^\S\n]*)/my;

function withGaps(text: string, report: Report): string {
  const inCode = openingsInCode(text);
  let [kept, end, line, counted] = ["", 0, 1, 0];
  // A pattern that has no further match is not searched for again.
  const exhausted = new Set<RegExp>();
  const endOf = (pattern: RegExp, from: number): number | undefined => {
    pattern.lastIndex = from;
    if (!exhausted.has(pattern) && pattern.test(text)) return pattern.lastIndex;
    exhausted.add(pattern);
    return undefined;
  };
  for (const match of text.matchAll(OPENING)) {
    const { index, 0: opening } = match;
    const close = SYNTAXES.find((_, i) => match[i + 1] !== undefined)?.[1];
    if (index < end || inCode.has(index) || close === undefined) continue;
    LINE_START.lastIndex = index;
    const beginsLine = LINE_START.test(text);
    const closed = endOf(close, index + opening.length);
    // A lone "%%" is an operator, or a command of Jupyter.
    const isLone = closed === undefined || inCode.has(closed - opening.length);
    if (opening === "%%" && isLone && !(beginsLine && /\s/.test(text[index + 2] ?? ""))) continue;
    for (; counted < index; counted++) if (text[counted] === "\n") line++;
    kept += text.slice(end, index);
    end = closed ?? (beginsLine ? undefined : endOf(/(?=\n\n|\n```)/g, index)) ?? text.length;
    if (closed === undefined) {
      const cause = `this comment is not closed, so it hides the rest of the ${beginsLine ? "file" : "paragraph"}`;
      report(line, cause, "warning");
    } else if (opening === "%%" && !beginsLine && text.slice(index, end).includes("\n\n"))
      report(line, "this %% begins a comment of several paragraphs", "warning");
    kept += text.slice(index, end).split("\n").fill(GAP).join("\n");
  }
  return kept + text.slice(end);
}

/** An empty line would split a paragraph or a table, so the lines that comments leave are moved to its end. */
function closeGaps(text: string): string {
  const rows: string[] = [];
  let owed = 0;
  for (const row of text.split("\n")) {
    const hasGap = row.includes(GAP);
    const rest = hasGap ? row.replace(/(^|(?<= ))(\uFDD2 *)+|\uFDD2/g, "").trimEnd() : row;
    if (hasGap && /^[\s>]*$/.test(rest)) {
      owed++;
      continue;
    }
    if (!rows.at(-1) || /^($|#+ |---|\s*(```|~~~))/.test(rest)) for (; owed > 0; owed--) rows.push("");
    rows.push(rest);
  }
  return rows.join("\n");
}

export function withoutComments(text: string, report: Report): string {
  const strip = (given: string): string =>
    given.search(OPENING) < 0 ? given : closeGaps(withGaps(given, report));
  const stripped = strip(text);
  // A stray fence in a comment that begins inside a paragraph makes the later comments look like code at first.
  return stripped === text ? text : strip(stripped);
}
