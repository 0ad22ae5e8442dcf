/**
 * Leaves out the parts of a chapter that depend on something inside a comment. Version 0.4.0 read comments as text, so a
 * stored chapter may have such parts, and must still open.
 *
 * Invariant: the text keeps its lines.
 */

import type { Report } from "../../chapters/model/chapter.ts";
import { splitHeader } from "../../chapters/model/header.ts";
import { blockTokensOf } from "../../chapters/model/markdown.ts";

const FIGURE_FENCE = /^ {0,3}(?:`{3,}|~{3,}) *figure +(\S+)/gm;
const FIGURE_LINK =
  /\[((?:[^[\]]|\[[^[\]]*\]){0,500})\]\((?:claim|figure):([\w-]+)(?:\s+(?:"(?:\\.|[^"\\])*"|'[^']*'))?\s*\)/g;
/** One omission can cause the next: an option, its prediction, and the claims about that prediction's figure. */
const ROUNDS_MAX = 5;

function unlinkHiddenFigures(text: string, withComments: string, report: Report): string {
  const hidden = new Set(Array.from(withComments.matchAll(FIGURE_FENCE), ([, id]) => id));
  for (const [, id] of text.matchAll(FIGURE_FENCE)) hidden.delete(id);
  if (hidden.size === 0) return text;
  let [line, counted] = [1, 0];
  return text.replace(FIGURE_LINK, (link: string, words: string, id: string, index: number) => {
    if (!hidden.has(id)) return link;
    for (; counted < index; counted++) if (text[counted] === "\n") line++;
    report(line, `the figure “${id}” is in a comment, so this link is shown as text`, "warning");
    return (words || "(figure omitted)") + "\n".repeat(link.split("\n").length - words.split("\n").length);
  });
}

/** Empties the blocks around these lines. Of the header, and of a lab that names a section, it empties only that field. */
function withoutLines(text: string, lines: readonly number[], report: Report): string {
  const rows = text.split("\n");
  const { header, body } = splitHeader(text);
  const starts = blockTokensOf(body, header.split("\n").length).flatMap(({ token, line }) =>
    token.type === "space" ? [] : line,
  );
  const omit = (first: number, end: number, what: string): void => {
    rows.fill("", first - 1, end - 1);
    report(first, `this ${what} needs something that is in a comment, so it is left out`, "warning");
  };
  const omitField = (first: number): void => {
    let end = first + 1;
    // A value may continue on indented lines.
    while (/^\s[\w\s-]+$/.test(rows[end - 1] ?? "")) end++;
    omit(first, end, "line");
  };
  for (const line of new Set(lines)) {
    const index = starts.findLastIndex((start) => start <= line);
    const [first, end = rows.length + 1] = [starts[index], starts[index + 1]];
    if (first === undefined) {
      if (rows[line - 1]?.startsWith("moved:")) omitField(line);
      continue;
    }
    const section = rows.slice(first - 1, end - 1).findIndex((row) => /^ *section:/.test(row));
    if (section >= 0 && line === first) omitField(first + section);
    // Such a fence closed a block that begins in a comment.
    else if (/^ *[`~]+$/.test(rows[first - 1] ?? "")) omit(first, first + 1, "line");
    else omit(first, end, "block");
  }
  return rows.join("\n");
}

/** The lines of the `output` blocks that follow no program, and so are only listings. */
function looseOutputLines(text: string): readonly number[] {
  const { header, body } = splitHeader(text);
  const blocks = blockTokensOf(body, header.split("\n").length).flatMap(({ token, line }) =>
    token.type === "space" ? [] : { info: (token.type === "code" && token.lang) || "", line },
  );
  return blocks
    .filter(
      ({ info }, i) => info === "output" && !/^elixir\s+(run|solution)\b/.test(blocks[i - 1]?.info ?? ""),
    )
    .map(({ line }) => line);
}

/** `visible` is `withComments` without its comments. A mistake that both have is the author's, and stays. */
export function withoutCommentDependents(
  { visible, withComments }: { readonly visible: string; readonly withComments: string },
  mistakenLinesOf: (text: string) => readonly number[],
  report: Report,
): string {
  let text = visible;
  const alwaysLoose = new Set(looseOutputLines(withComments));
  for (let round = 0; round < ROUNDS_MAX; round++) {
    text = unlinkHiddenFigures(text, withComments, report);
    const lines = [
      ...mistakenLinesOf(text),
      ...looseOutputLines(text).filter((line) => !alwaysLoose.has(line)),
    ];
    if (lines.length === 0 || (round === 0 && mistakenLinesOf(withComments).length > 0)) break;
    text = withoutLines(text, lines, report);
  }
  return text;
}
