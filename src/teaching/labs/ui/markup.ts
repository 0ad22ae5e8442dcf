/** Reads the Markdown of a task: paragraphs, headings, lists, tables, fenced blocks, code and bold. All else stays text. */

import { Lexer, Marked, type MarkedToken, Tokenizer, type Tokens } from "marked";
import type { LabLanguage } from "../model/results.ts";

const FENCES: ReadonlyMap<string, LabLanguage> = new Map([
  ["ts", "typescript"],
  ["typescript", "typescript"],
  ["ex", "elixir"],
  ["elixir", "elixir"],
]);

const AS_TEXT = "autolink blockquote br code def del escape hr html lheading link reflink tag url".split(" ");

/** Unlike on GitHub, a table ends at the first line without a leading bar, and a bar inside `code` does not end a cell. */
function table(this: Tokenizer, source: string): Tokens.Table | undefined {
  const raw = /^(?:\|.*\n?)+/.exec(source)?.[0] ?? "";
  const escaped = raw.replace(/`[^`\n]*`/g, (code) => code.replace(/\\?\|/g, "\\|"));
  const token = Tokenizer.prototype.table.call(this, escaped);
  return token && { ...token, raw };
}

const OPTIONS = new Marked({
  tokenizer: { ...Object.fromEntries(AS_TEXT.map((name) => [name, () => undefined])), table },
}).defaults;

export function tokensOf(markdown: string): readonly MarkedToken[] {
  return new Lexer({ ...OPTIONS }).lex(markdown) as MarkedToken[];
}

/** A fenced block that is marked with the other language is left out. */
export function isShown({ lang = "" }: Tokens.Code, language: LabLanguage): boolean {
  return (FENCES.get(lang) ?? language) === language;
}
