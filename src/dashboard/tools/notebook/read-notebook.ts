/**
 * Splits a Livebook file into its text and its Elixir cells, in one pass over its lines.
 *
 * As in Livebook, a cell is a fenced block at the top level. One in a list, a quote, a comment or `<details>` is text.
 */

import { err, normaliseText, ok, type Result } from "#beam/base/index.ts";
import { whyNotebookTooLarge } from "./notebook-file.ts";

export interface Cell {
  readonly kind: "cell";
  /** From 1. */
  readonly number: number;
  readonly code: string;
  /** The cell whose variables it starts with, or 0 for none. A branching section makes that another than the previous one. */
  readonly after: number;
  readonly isInBranch: boolean;
  readonly place: FencedLines;
  /** The lines of the comment that makes it a smart cell, whose code Livebook generates from that comment. */
  readonly smartComment?: Lines;
}

interface Lines {
  /** From 0. */
  readonly firstLine: number;
  readonly lineCount: number;
}

/** The lines between two fences. */
interface FencedLines extends Lines {
  readonly indent: string;
  readonly fence: string;
}

export type NotebookBlock =
  | Cell
  | { readonly kind: "text"; readonly markdown: string }
  | { readonly kind: "heading"; readonly depth: number; readonly markdown: string }
  /** Code that is only shown. */
  | { readonly kind: "listing"; readonly language: string; readonly code: string }
  | { readonly kind: "details"; readonly summary: string; readonly blocks: readonly NotebookBlock[] };

/**
 * Lines of a Livebook notebook.
 *
 * @limit Console
 */
const NOTEBOOK_LINES_MAX = 10_000;
const DETAILS_DEPTH_MAX = 5;

const FENCE = /^(\s*)(`{3,}(?!.*`)|~{3,})\s*(\S*)/;
const HEADING = /^ {0,3}(#{1,6})\s+(\S.*)/;
const LIST_ITEM = /^\s*(?:[-+*]|\d+[.)])\s/;
const SUMMARY = /<summary\b[^<>]*>(.{0,1000}?)<\/summary>/is;

/** The settings of a `<!-- livebook:{…} -->` comment, which apply to the next block. */
type Annotation = Readonly<Record<string, unknown>> & { readonly [SMART_COMMENT]?: Lines };
/** A symbol, so that no key of the comment's JSON can take its place. */
const SMART_COMMENT = Symbol();

interface Reading {
  readonly lines: string[];
  readonly detailsTags: readonly { readonly line: number; readonly isClosing: boolean }[];
  at: number;
  cellCount: number;
  /** The last cell outside the branching sections. */
  lastMain: number;
  /** For each section so far, the cell that a further one in it would follow. */
  readonly sections: { readonly isBranch: boolean; last: number }[];
}

/** Takes the lines up to and including the first that passes, or else all. */
function takeThrough(reading: Reading, isLast: (line: string) => boolean): string[] {
  const start = reading.at;
  while (reading.at < reading.lines.length) if (isLast(reading.lines[reading.at++] ?? "")) break;
  return reading.lines.slice(start, reading.at);
}

/** Makes the rest of the line that was just taken the next line. */
function putBack(reading: Reading, rest: string): void {
  if (rest.trim() !== "") reading.lines[--reading.at] = rest;
}

function takeCode(reading: Reading, indent: string, fence: string): Pick<Cell, "code" | "place"> {
  const closing = new RegExp(`^\\s{0,${indent.length + 3}}${fence[0]}{${fence.length},}\\s*$`);
  const firstLine = ++reading.at;
  const lines = takeThrough(reading, (line) => closing.test(line));
  if (closing.test(lines.at(-1) ?? "")) lines.pop();
  const code = lines.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line)).join("\n");
  return { code, place: { firstLine, lineCount: lines.length, indent, fence } };
}

function takeComment(reading: Reading): Annotation {
  const firstLine = reading.at;
  const text = takeThrough(reading, (line) => line.includes("-->")).join("\n");
  const lines = { firstLine, lineCount: reading.at - firstLine };
  // The attributes of an older smart cell may contain an arrow.
  const end = text.lastIndexOf("-->");
  if (end >= 0) putBack(reading, text.slice(end + "-->".length));
  try {
    const settings = { ...JSON.parse(/^\s*<!--\s*livebook:(.*)/s.exec(text.slice(0, end))?.[1] ?? "{}") };
    return settings.livebook_object === "smart_cell" ? { ...settings, [SMART_COMMENT]: lines } : settings;
  } catch {
    return {};
  }
}

function takeDetails(reading: Reading, depth: number): NotebookBlock {
  putBack(reading, (reading.lines[reading.at++] ?? "").replace(/^[^>]*>?/, ""));
  const blocks = takeBlocks(reading, depth + 1);
  const [first] = blocks;
  const lead = first?.kind === "text" ? first.markdown : "";
  const [whole, summary = ""] = SUMMARY.exec(lead) ?? [];
  if (whole !== undefined) blocks.splice(0, 1, ...textBlock(lead.replace(whole, "")));
  return { kind: "details", summary: summary.trim() || "Details", blocks };
}

function textBlock(markdown: string): NotebookBlock[] {
  return markdown.trim() === "" ? [] : [{ kind: "text", markdown: markdown.replace(/^\n+/, "").trimEnd() }];
}

function nextCell(reading: Reading, fenced: Pick<Cell, "code" | "place" | "smartComment">): Cell {
  const section = reading.sections.at(-1);
  const after = section?.last ?? reading.lastMain;
  const number = ++reading.cellCount;
  if (section !== undefined) section.last = number;
  const isInBranch = section?.isBranch === true;
  if (!isInBranch) reading.lastMain = number;
  return { kind: "cell", number, after, isInBranch, ...fenced };
}

function startSection(reading: Reading, { branch_parent_index: index }: Annotation): void {
  const parent = typeof index === "number" ? reading.sections[index] : undefined;
  reading.sections.push({ isBranch: parent !== undefined, last: parent?.last ?? reading.lastMain });
}

/** Takes a fenced block, a heading or `<details>`. Undefined if the next line begins none of them. */
function takeBlock(
  reading: Reading,
  annotation: Annotation,
  depth: number,
  isInList: boolean,
): NotebookBlock[] | undefined {
  const line = reading.lines[reading.at] ?? "";
  const [, indent = "", fence, info = ""] = FENCE.exec(line) ?? [];
  if (fence !== undefined) {
    const [start, language] = [reading.at, info.toLowerCase()];
    const { code, place } = takeCode(reading, indent, fence);
    if (isInList) return textBlock(reading.lines.slice(start, reading.at).join("\n"));
    // A stored output is from another run.
    if (annotation["output"] === true || language === "output") return [];
    const isText = annotation["force_markdown"] === true || depth > 0 || indent.length > 3;
    const smartComment = annotation[SMART_COMMENT];
    if (language === "elixir" && !isText)
      return [nextCell(reading, { code, place, ...(smartComment && { smartComment }) })];
    return code.trim() === "" ? [] : [{ kind: "listing", language, code }];
  }
  if (/^\s*<details\b/i.test(line) && depth < DETAILS_DEPTH_MAX) return [takeDetails(reading, depth)];
  const [, marks, title = ""] = HEADING.exec(line) ?? [];
  if (marks === undefined) return undefined;
  reading.at++;
  if (marks.length === 2 && depth === 0) startSection(reading, annotation);
  return [{ kind: "heading", depth: marks.length, markdown: title.trimEnd().replace(/ #+$/, "") }];
}

function isDetailsClosed({ detailsTags, at }: Reading): boolean {
  return detailsTags.find(({ line }) => line >= at)?.isClosing === true;
}

/** Takes blocks to the end of the file or, at a `depth` above 0, to the end of the `<details>`. */
function takeBlocks(reading: Reading, depth: number): NotebookBlock[] {
  const blocks: NotebookBlock[] = [];
  const text: string[] = [];
  const endText = (): unknown => blocks.push(...textBlock(text.splice(0).join("\n")));
  let annotation: Annotation = {};
  let isInList = false;
  for (let line = reading.lines[reading.at]; line !== undefined; line = reading.lines[reading.at]) {
    // A `<details>` that is never closed ends with its section.
    if (depth > 0 && line.startsWith("## ") && !isDetailsClosed(reading)) break;
    if (/^ {0,3}<!--/.test(line)) {
      endText();
      annotation = { ...annotation, ...takeComment(reading) };
      continue;
    }
    isInList = LIST_ITEM.test(line) || (isInList && !/^ ?\S/.test(line));
    const taken = takeBlock(reading, annotation, depth, isInList);
    if (line.trim() !== "") annotation = {};
    if (taken === undefined) {
      reading.at++;
      text.push(line);
      if (depth > 0 && /<\/details>(?!`)/i.test(line)) break;
    } else if (taken[0]?.kind === "text") text.push(taken[0].markdown);
    else {
      endText();
      blocks.push(...taken);
    }
  }
  endText();
  return blocks;
}

export function readNotebook(fileName: string, text: string): Result<readonly NotebookBlock[]> {
  const refusal = whyNotebookTooLarge(fileName, text.length);
  if (refusal !== undefined) return err(refusal);
  if (text.includes("\0")) return err(`${fileName} is not a text file.`);
  if (/^\s*<(!doctype )?html\b/i.test(text))
    return err(`${fileName} is a web page. Download the notebook's raw file instead.`);
  const lines = normaliseText(text).split("\n");
  if (lines.length > NOTEBOOK_LINES_MAX)
    return err(`${fileName} is too long: a notebook may have ${NOTEBOOK_LINES_MAX} lines.`);
  const detailsTags = lines.flatMap((one, line) =>
    /<\/?details\b/i.test(one) ? { line, isClosing: !/<details/i.test(one) } : [],
  );
  const blocks = takeBlocks({ lines, detailsTags, at: 0, cellCount: 0, lastMain: 0, sections: [] }, 0);
  return blocks.length === 0 ? err(`${fileName} is empty.`) : ok(blocks);
}

/** Empty for a notebook that cannot be read. */
export function cellsIn(text: string): readonly Cell[] {
  const blocks = readNotebook("", text);
  return blocks.ok ? blocks.value.filter((block) => block.kind === "cell") : [];
}
