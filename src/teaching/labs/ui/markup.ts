/** Reads the Markdown of a task: paragraphs, headings, lists, tables, fenced blocks, code and bold. All else stays text. */

import { Lexer, Marked, type MarkedToken, type Tokenizer, type Tokens } from "marked";
import type { LabLanguage } from "../model/results.ts";

const FENCES: ReadonlyMap<string, LabLanguage> = new Map([
  ["ts", "typescript"],
  ["typescript", "typescript"],
  ["ex", "elixir"],
  ["elixir", "elixir"],
]);

const AS_TEXT = "autolink blockquote br code def del escape hr html lheading link reflink tag url".split(" ");

/** Only two stars are a mark, so that `__MODULE__` and `2*x*y` stay as they are written. */
function emStrong(this: Tokenizer, source: string): Tokens.Strong | undefined {
  const [raw = "", text] = /^\*\*([^*]+)\*\*/.exec(source) ?? [];
  return text === undefined
    ? undefined
    : { type: "strong", raw, text, tokens: this.lexer.inlineTokens(text) };
}

const OPTIONS = new Marked({
  tokenizer: { ...Object.fromEntries(AS_TEXT.map((name) => [name, () => undefined])), emStrong },
}).defaults;

const FENCED = /^[ \t]*```(.*)((?:\n(?![ \t]*```).*)*)(?:\n.*)?/;
const ROWS = /((?:^\|.*\n?)+)/;
const ITEM_MARK = /^(?:\*|\d+\.) /;
const LENIENT = new RegExp([FENCED, ROWS, ITEM_MARK].map(({ source }) => source).join("|"), "gm");

function strictTable(lines: string): string {
  const rows = lines
    .split("\n")
    .filter((line) => !/^[|:\s-]*$/.test(line))
    .map((line) => line.trim().match(/\|(?:`[^`]*`|\\\||[^|])+/g) ?? [])
    .map((cells) => cells.map((cell) => cell.slice(1).replace(/\\?\|/g, "\\|")));
  const delimiter = Array<string>(Math.max(0, ...rows.map(({ length }) => length))).fill("-");
  const line = (cells: readonly string[]): string =>
    `| ${delimiter.map((_, i) => cells[i] ?? "").join(" | ")} |\n`;
  return rows.length === 0 ? "" : rows.toSpliced(1, 0, delimiter).map(line).join("");
}

/**
 * Lab files may be less strict than GitHub's Markdown, into which this rewrites them. No block needs a blank line before
 * it, and a list may begin with any number. Each line with a leading bar is a table's row: it needs no delimiter row, may
 * have any number of cells, and a bar inside `code` does not end one.
 */
function strict(markdown: string): string {
  return markdown
    .replaceAll("\r\n", "\n")
    .replace(LENIENT, (mark, language?: string, code?: string, rows?: string) => {
      if (language !== undefined) return `\n\`\`\`${language.replaceAll("`", "")}${code}\n\`\`\``;
      if (rows !== undefined) return `\n${strictTable(rows)}\n`;
      return mark === "* " ? "- " : "1. ";
    });
}

export function tokensOf(markdown: string): readonly MarkedToken[] {
  return new Lexer({ ...OPTIONS }).lex(strict(markdown)) as MarkedToken[];
}

/** A fenced block that is marked with the other language is left out. */
export function isShown({ lang = "" }: Tokens.Code, language: LabLanguage): boolean {
  return (FENCES.get(lang) ?? language) === language;
}
