/**
 * Writes a cell's code into the notebook's text.
 *
 * Invariant: only the lines between the cell's fences change, and the fences themselves if the code would close them. An edited
 * smart cell also loses its comment, from which Livebook would generate the former code again.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type Cell, cellsIn, readNotebook } from "./read-notebook.ts";

/** Splits after each kind of line end that the notebook's parser accepts. */
const AFTER_LINE_END = /(?<=\n|\r(?!\n)|[\u2028\u2029])/;
const LINE_END = /\r\n?|[\n\u2028\u2029]/;

/** Returns the notebook's text with one cell's code replaced, or an error if the result would not parse into the same cells. */
export function withCellCode(text: string, number: number, code: string): Result<string> {
  const cells = cellsIn(text);
  const cell = cells[number - 1];
  if (cell === undefined) return err(`The notebook has no cell ${number}.`);
  const { firstLine, lineCount, indent, fence } = cell.place;
  const lines = text.split(AFTER_LINE_END);
  const codeLines = code.split(LINE_END);
  if (cell.smartComment && codeLines.join("\n") !== cell.code) eraseComment(lines, cell.smartComment);
  const [opening = "", closing = ""] = [lines[firstLine - 1], lines[firstLine + lineCount]];
  const end = /\r\n?|\n/.exec(opening)?.[0] ?? "\n";
  const mark = fence.charAt(0);
  const closers = codeLines.map((line) => line.trim()).filter((line) => line.replaceAll(mark, "") === "");
  const longer = mark.repeat(Math.max(fence.length, ...closers.map(({ length }) => length + 1)));
  const edited = [
    ...lines.slice(0, firstLine - 1),
    opening.replace(fence, longer) + (LINE_END.test(opening) ? "" : end),
    codeLines.map((line) => line && indent + line).join(end),
    // The last cell of a file need not be closed.
    closing && end + (closing.includes(longer) ? closing : closing.replace(/`+|~+/, longer)),
    ...lines.slice(firstLine + lineCount + 1),
  ].join("");
  const blocks = readNotebook("It", edited);
  if (!blocks.ok) return blocks;
  const after = blocks.value.filter((block) => block.kind === "cell");
  const isSame = after.length === cells.length && after[number - 1]?.code === codeLines.join("\n");
  return isSame ? ok(edited) : err("It would change the notebook's other blocks.");
}

/** Erases a comment and the blank line after it. The lines keep their numbers, and other text on them stays. */
function eraseComment(lines: string[], { firstLine, lineCount }: NonNullable<Cell["smartComment"]>): void {
  const after = firstLine + lineCount;
  const rest = lines
    .slice(firstLine, after)
    .join("")
    .replace(/ *<!--.*-->(\s*$)?/s, "");
  lines.fill("", firstLine, lines[after]?.trim() === "" && !LINE_END.test(rest) ? after + 1 : after);
  lines[after - 1] = rest;
}
