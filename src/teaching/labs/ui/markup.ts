/** Parses the Markdown of a task: paragraphs, headings, lists, tables and fenced blocks. HTML and links stay text. */

import type { LabLanguage } from "../model/results.ts";

export type Block =
  | { readonly kind: "paragraph" | "heading" | "code"; readonly text: string }
  | { readonly kind: "bullets" | "numbers"; readonly items: readonly string[] }
  | { readonly kind: "table"; readonly rows: readonly (readonly string[])[] };

export interface Span {
  readonly kind: "text" | "code" | "bold";
  readonly text: string;
}

const FENCES: ReadonlyMap<string, LabLanguage> = new Map([
  ["ts", "typescript"],
  ["typescript", "typescript"],
  ["ex", "elixir"],
  ["elixir", "elixir"],
]);

const FENCE = /^\s*```/;
const HEADING = /^#{1,6} /;
const ITEM = /^(?:[-*]|\d+\.) /;
const ROW = /^\|/;

/** A bar inside `code`, or behind a backslash, does not end a cell. */
function cellsOf(row: string): readonly string[] {
  const cells = row.trim().match(/\|(?:`[^`]*`|\\\||[^|])+/g) ?? [];
  return cells.map((cell) => cell.slice(1).trim().replaceAll("\\|", "|"));
}

function blockOf([first = "", ...rest]: readonly string[]): Block {
  const lines = [first, ...rest];
  if (HEADING.test(first)) return { kind: "heading", text: first.replace(HEADING, "") };
  if (ROW.test(first))
    return { kind: "table", rows: lines.filter((line) => !/^[|:\s-]+$/.test(line)).map(cellsOf) };
  if (!ITEM.test(first)) return { kind: "paragraph", text: lines.map((line) => line.trim()).join(" ") };
  const items: string[] = [];
  for (const line of lines)
    items.push(ITEM.test(line) ? line.replace(ITEM, "") : `${items.pop()} ${line.trim()}`);
  return { kind: /^\d/.test(first) ? "numbers" : "bullets", items };
}

function continues(first: string, line: string): boolean {
  if (line.trim() === "" || FENCE.test(line) || HEADING.test(first) || HEADING.test(line)) return false;
  return ROW.test(first) === ROW.test(line) && (ITEM.test(first) || !ITEM.test(line));
}

/** A fenced block that is marked with the other language is left out. */
export function blocksOf(markdown: string, language: LabLanguage): readonly Block[] {
  const lines = markdown.split(/\r?\n/);
  const blocks: Block[] = [];
  for (let start = 0, end = 1; start < lines.length; start = end++) {
    const first = lines[start] ?? "";
    if (FENCE.test(first)) {
      while (end < lines.length && !FENCE.test(lines[end] ?? "")) end++;
      const text = lines.slice(start + 1, end++).join("\n");
      if ((FENCES.get(first.replace(FENCE, "").trim()) ?? language) === language)
        blocks.push({ kind: "code", text });
    } else if (first.trim() !== "") {
      while (end < lines.length && continues(first, lines[end] ?? "")) end++;
      blocks.push(blockOf(lines.slice(start, end)));
    }
  }
  return blocks;
}

export function spansOf(text: string): readonly Span[] {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*)/).flatMap((part, index): readonly Span[] => {
    if (index % 2 === 0) return part === "" ? [] : [{ kind: "text", text: part }];
    return [
      part.startsWith("`")
        ? { kind: "code", text: part.slice(1, -1) }
        : { kind: "bold", text: part.slice(2, -2) },
    ];
  });
}
