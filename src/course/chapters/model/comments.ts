/**
 * Removes an author's comments from a chapter's text, before anything else reads or shares it. Code keeps its comments.
 *
 * Invariant: every block stays on its line, so that messages name the lines of the author's file.
 */

import { type Token, type TokenizerExtension, walkTokens } from "marked";
import type { Report } from "./chapter.ts";
import { hasProseFields } from "./directives.ts";
import { inlineTokensOf, markdownOptions, tokensOf } from "./markdown.ts";

/** A fence of colons. With a name or attributes, it opens a block inside the present one. */
const DIV_FENCE = /^[ \t>]{0,12}:{3,} *([^:\s].*)?$/gm;

/** Pandoc writes a comment of Word as `[Text]{.comment-start}`, and nests the ends of its replies. */
const WORD_COMMENT = /\[(?=(?:\\.|[^[\]\\]|\[(?:\\.|[^[\]\\])*\]){0,5000}\]\{\.comment-(?:start|end)\b)/;

/** Its fence may be indented, or follow the mark of a list or a quote. */
const NOTES_FENCE = String.raw`(?<=^[ \t>]{0,12}(?:[-*+] |\d{1,3}[.)] )?):{3,} *`;
const NOTES_WORD = "(?:[Nn]otes|NOTES)";
const SPEAKER_NOTES = new RegExp(
  String.raw`${NOTES_FENCE}(?:${NOTES_WORD}|\{(?:[^{}\n]* )?\.${NOTES_WORD}(?: [^{}\n]*)?\})(?: *:+)?[ \t]*$`,
);
/** Notes that have no end of their own run into the next ones. */
const FURTHER_NOTES = /^[ \t>]*:{3,} *notes\b|<aside /im;

/** The comments of HTML, Obsidian, Liquid, kramdown, CriticMarkup and Word, unused link definitions, and Pandoc's speaker notes. */
const SYNTAXES: readonly (readonly [open: RegExp, close: RegExp])[] = [
  [/<!(?=--|[–—])/, /(--!?|[–—])>/g],
  [/%%/, /%%/g],
  [/\{>>/, /<<\}/g],
  [WORD_COMMENT, /(\]\{\.comment-(start|end)\b[^{}]*\})+/g],
  // Pandoc wraps HTML in a code span. The opening is empty, so that its tag lies outside that span.
  [/(?=`<!--[^`]*-->`\{=html\})/, /`\{=html\}/g],
  [/\{%-? *comment *-?%\}/, /\{%-? *endcomment *-?%\}/g],
  [/\{::comment\}/, /\{:\/(comment)?\}/g],
  [/\[(?!\^)[^[\]\n]{1,40}\]: *(?:#|<>) *\(/, /\)$/gm],
  [/\[(?!\^)[^[\]\n]{1,40}\]: *(?:#|<>) *["']/, /["']$/gm],
  [SPEAKER_NOTES, DIV_FENCE],
  // Notes that begin on the line of their fence, and those of reveal.js, are private too.
  [new RegExp(String.raw`${NOTES_FENCE}${NOTES_WORD} +(?=[^:\s])`), /:{3,}(?! *[\w{:])/g],
  [/<aside [^<>]{0,200}\bclass=["']?notes\b/, /<\/aside>/g],
  [/^:{3,} *\{ *\.content-hidden(?: +when-format="?html"?)? *\}$/, DIV_FENCE],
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

/** The positions of the openings that lie in code, and of those in the fields of a directive or in Pandoc's raw HTML. */
function fencedOpenings(text: string): Readonly<Record<"inCode" | "inDirective", ReadonlySet<number>>> {
  const [inCode, inDirective] = [new Set<number>(), new Set<number>()];
  const collect = ({ raw }: Token, positions: Set<number>): void => {
    for (const [, position] of raw.matchAll(TAG)) positions.add(Number(position));
  };
  const visit = (token: Token): void => {
    if (token.type === "code" && (hasProseFields(token.lang ?? "") || token.lang === "{=html}")) {
      collect(token, inDirective);
      void walkTokens([...inlineTokensOf(token.text, OPTIONS)], visit);
    } else if (token.type === "code" || token.type === "codespan") collect(token, inCode);
  };
  const tagged = text.replace(
    OPENING,
    (opening, ...rest: unknown[]) => `${opening}\uFDD0${rest.at(-2)}\uFDD1`,
  );
  void walkTokens(tokensOf(tagged, OPTIONS), visit);
  return { inCode, inDirective };
}

/** It stands for the part of a line that a comment took. */
const GAP = "\uFDD2";
const CLOSING_FENCE = /\n {0,3}(```|~~~)/;
const UNCLOSED_ENDS = { value: /(?=\n(\w+:| {0,3}(```|~~~)))/g, paragraph: /(?=\n\n|\n```)/g, file: /$/g };
const LINE_START = /(?<=^[^\S\n]*)/my;

interface GapOptions {
  /** The blocks `::: notes` stay. */
  readonly keepsNotes?: boolean;
  readonly onComment?: (comment: string, line: number) => void;
}

function withGaps(text: string, report: Report, { keepsNotes, onComment }: GapOptions): string {
  const { inCode, inDirective } = fencedOpenings(text);
  let [kept, end, line, counted] = ["", 0, 1, 0];
  // A pattern that has no further match is not searched for again.
  const exhausted = new Set<RegExp>();
  const endOf = (pattern: RegExp, from: number): number | undefined => {
    pattern.lastIndex = from;
    for (let depth = 1; !exhausted.has(pattern);) {
      const match = pattern.exec(text);
      if (match === null) break;
      depth += pattern === DIV_FENCE && match[1] !== undefined ? 1 : -1;
      if (depth === 0) return pattern.lastIndex;
    }
    exhausted.add(pattern);
    return undefined;
  };
  for (const match of text.matchAll(OPENING)) {
    const { index, 0: opening } = match;
    const close = SYNTAXES.find((_, i) => match[i + 1] !== undefined)?.[1];
    if (index < end || inCode.has(index) || close === undefined) continue;
    if (keepsNotes && SPEAKER_NOTES.test(opening)) continue;
    LINE_START.lastIndex = index;
    const beginsLine = LINE_START.test(text);
    const isInField = inDirective.has(index);
    const found = endOf(close, index + opening.length);
    // A comment cannot take the closing fence of its directive.
    const closed = isInField && CLOSING_FENCE.test(text.slice(index, found)) ? undefined : found;
    // A lone "%%" is an operator, or a command of Jupyter.
    const isLone = closed === undefined || inCode.has(closed - opening.length);
    if (opening === "%%" && isLone && !(beginsLine && /\s/.test(text[index + 2] ?? ""))) continue;
    for (; counted < index; counted++) if (text[counted] === "\n") line++;
    kept += text.slice(end, index);
    const rest = isInField ? "value" : beginsLine ? "file" : "paragraph";
    end = closed ?? endOf(UNCLOSED_ENDS[rest], index) ?? text.length;
    const inner = text.slice(index + opening.length, end);
    const isNotes = /notes/i.test(opening) && /^(:|<aside)/.test(opening);
    const subject = isNotes ? "this block of notes" : "this comment";
    if (closed === undefined)
      report(line, `${subject} is not closed, so it hides the rest of the ${rest}`, "unclosed");
    else if (opening === "%%" && !beginsLine && text.slice(index, end).includes("\n\n"))
      report(line, "this %% begins a comment of several paragraphs", "warning");
    else if (
      isNotes ? close !== DIV_FENCE && FURTHER_NOTES.test(inner) : opening === "<!" && inner.includes("<!--")
    )
      report(
        line,
        `${subject} is not closed before the next one begins, and they cannot be nested`,
        "unclosed",
      );
    onComment?.(text.slice(index, end), line);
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

/** The texts of the blocks `::: notes`, without the comments in them. Such a block inside another comment does not count. */
export function listNoteBlocks(text: string): readonly { readonly line: number; readonly text: string }[] {
  const notes: { line: number; text: string }[] = [];
  const ignore: Report = () => undefined;
  const onComment = (comment: string, line: number): void => {
    if (!SPEAKER_NOTES.test(comment.split("\n", 1)[0] ?? "")) return;
    notes.push({ line, text: withoutComments(comment.replace(/^.*|\n[ \t>]*:{3,} *$/g, ""), ignore) });
  };
  withGaps(text, ignore, { onComment });
  return notes;
}

export function mayHaveComments(text: string): boolean {
  return text.search(OPENING) >= 0;
}

/** With `keepsNotes`, the blocks `::: notes` stay, without the comments inside them. */
export function withoutComments(text: string, report: Report, keepsNotes = false): string {
  const strip = (given: string): string =>
    mayHaveComments(given) ? closeGaps(withGaps(given, report, { keepsNotes })) : given;
  const stripped = strip(text);
  // A stray fence in a comment that begins inside a paragraph makes the later comments look like code at first.
  return stripped === text ? text : strip(stripped);
}
