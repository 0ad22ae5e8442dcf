/** A task or a hint. Its text only ever becomes text nodes. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
import { Lexer, Marked, type MarkedToken, type Token, type Tokenizer, type Tokens } from "marked";
import { Fragment, type ReactNode } from "react";
import type { LabLanguage } from "#analysis/labs/results.ts";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";

function nodesOf(tokens: readonly Token[], language: LabLanguage): ReactNode {
  return tokens.map((token, index) => (
    <Fragment key={index}>{nodeOf(token as MarkedToken, language)}</Fragment>
  ));
}

function nodeOf(token: MarkedToken, language: LabLanguage): ReactNode {
  const inside = ({ tokens }: { readonly tokens: readonly Token[] }): ReactNode => nodesOf(tokens, language);
  switch (token.type) {
    case "space":
      return null;
    case "paragraph":
      return <p>{inside(token)}</p>;
    case "heading":
      return <h3>{inside(token)}</h3>;
    case "code":
      return isShown(token, language) && <pre>{token.text}</pre>;
    case "codespan":
      return <code>{token.text}</code>;
    case "strong":
      return <b>{inside(token)}</b>;
    case "list": {
      const List = token.ordered ? "ol" : "ul";
      return (
        <List start={token.start === "" || token.start === 1 ? undefined : token.start}>
          {token.items.map((item, index) => (
            <li key={index}>{inside(item)}</li>
          ))}
        </List>
      );
    }
    case "table":
      return (
        <PlainTable
          hasRowHeaders={false}
          columns={token.header.map((head, index) => ({
            title: head.text === "" ? undefined : inside(head),
            cell: (row: typeof token.header) => nodesOf(row[index]?.tokens ?? [], language),
          }))}
          rows={token.rows}
          rowId={(_row, index) => index}
        />
      );
    default:
      return "tokens" in token && token.tokens ? nodesOf(token.tokens, language) : token.raw;
  }
}

export function TaskText({
  text,
  language,
}: {
  readonly text: string;
  readonly language: LabLanguage;
}): ReactNode {
  return <div className="ruled lab-text">{nodesOf(tokensOf(text), language)}</div>;
}

// Reads the Markdown of a task: paragraphs, headings, lists, tables, fenced blocks, code and bold. All else stays text.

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

function tokensOf(markdown: string): readonly MarkedToken[] {
  return new Lexer({ ...OPTIONS }).lex(strict(markdown)) as MarkedToken[];
}

/** A fenced block that is marked with the other language is left out. */
function isShown({ lang = "" }: Tokens.Code, language: LabLanguage): boolean {
  return (FENCES.get(lang) ?? language) === language;
}
