/**
 * Writes the reader's tokens as Markdown again.
 *
 * Invariant: of each token, it writes only what the page shows or needs, and a token that it does not know is left out.
 * A block stays on its line if the blocks above it leave room.
 */

import type { Token, Tokens } from "marked";
import { findLanguage } from "./cells.ts";
import type { Report } from "./chapter.ts";
import { hasProseFields, isOwnBlock, readFence } from "./directives.ts";
import { escapeBrackets, writeAddress } from "./html.ts";
import { inlineTokensOf, type Located, locate } from "./markdown.ts";
import { maskPhantoms, withoutTexComments } from "./maths.ts";
import { FINAL_ATTRIBUTES, imageOf, linkOf, readImageLayout } from "./prose.ts";
import { writePublicDataAddresses } from "./public-picture.ts";

/** Whether the page shows the footnote that is defined on this line. */
type IsCited = (line: number) => boolean;

export interface Written {
  readonly line: number;
  readonly text: string;
  /** The block above it has no empty line after it. */
  readonly isAttached?: boolean;
}

const PROSE_FIELD = /^((?:title|question|option|right|because|task|answer|text):)(.*(?:\n+[ \t].*)*)/gm;

function writeMaths(raw: string, tex: string): string {
  const shown = maskPhantoms(withoutTexComments(tex));
  return shown === tex ? raw : raw.replace(tex, () => shown.replace(/\s*\n/g, "\n").trim() || "{}");
}

/** What is a mistake stays as it is, so that a link's copy of the chapter shows the same mistake. */
function tryReading<T>(read: (report: Report) => T): { readonly result: T; readonly isMistake: boolean } {
  let isMistake = false;
  const result = read((_line, _cause, severity) => {
    isMistake ||= severity === undefined;
  });
  return { result, isMistake };
}

/** The page does not show an address that it cannot open. */
function writeTarget(token: Tokens.Link | Tokens.Image): string {
  const { result, isMistake } = tryReading((report) =>
    token.type === "link" ? linkOf(token, 0, report) : imageOf(token, 0, report),
  );
  const { kind } = result;
  if (kind === "emphasis" && !isMistake) return "()";
  const hasCheck = token.title && (kind === "claim" || isMistake);
  return `(${writeAddress(writePublicDataAddresses(token.href))}${hasCheck ? ` "${token.title?.replace(/["\\]/g, "\\$&")}"` : ""})`;
}

function writeInline(token: Located["token"], isInLink: boolean): string {
  switch (token.type) {
    case "text":
      return isInLink ? escapeBrackets(token.raw) : token.raw;
    case "escape":
    case "codespan":
    case "br":
    case "lineBreak":
    case "footnoteMark":
    case "doubtfulMaths":
    case "unparsed":
      return token.raw;
    case "strong":
    case "em":
    case "del": {
      const mark = token.raw.slice(0, token.type === "em" ? 1 : 2);
      return mark + writeInlines(token.tokens, isInLink) + mark;
    }
    case "element": {
      const inner = writeInlines(token.tokens, isInLink);
      return token.name === "span" ? inner : `<${token.name}>${inner}</${token.name}>`;
    }
    case "maths":
      return writeMaths(token.raw, token.tex);
    case "link":
      return token.raw.startsWith("[")
        ? `[${writeInlines(token.tokens, true)}]${writeTarget(token)}`
        : token.raw;
    case "image":
      return `![${escapeBrackets(token.text)}]${writeTarget(token)}`;
    default:
      return "";
  }
}

function writeInlines(tokens: readonly Token[] = [], isInLink = false): string {
  const parts = tokens.map((token, index) => {
    const text = writeInline(token as Located["token"], isInLink);
    if (token.type !== "text" || tokens[index - 1]?.type !== "image") return text;
    const { layout, rest } = readImageLayout(text);
    const attributes = Object.entries(layout).map(([name, value]) => `${name}=${value}`);
    return (attributes.length > 0 ? `{${attributes.join(" ")}}` : "") + rest;
  });
  return parts.join("");
}

/** A section's id is made from its heading's anchor and classes too, so those stay. */
function writeHeading({ raw, depth, tokens }: Tokens.Heading): string {
  const text = writeInlines(tokens).replace(FINAL_ATTRIBUTES, (attributes) => {
    const names = attributes.replace(/"[^"]*"|'[^']*'/g, "").match(/(?<=[{:\s])[#.][\w:.-]+/g);
    return names ? ` {${names.join(" ")}}` : "";
  });
  const underline = /^ *#{1,6}(\s|$)/.test(raw) ? undefined : raw.trimEnd().split("\n").at(-1);
  return underline === undefined ? `${"#".repeat(depth)} ${text}` : `${text}\n${underline}`;
}

function writeCode({ raw, lang = "", text, codeBlockStyle }: Tokens.Code): string {
  const fence = /^ *(`{3,}|~{3,})/.exec(raw)?.[1];
  if (codeBlockStyle === "indented" || fence === undefined) return raw;
  if (hasProseFields(lang))
    return raw.replace(
      PROSE_FIELD,
      (_, key: string, value: string) => key + writeInlines(inlineTokensOf(value)),
    );
  const block = { words: lang.split(/\s+/), body: text, line: 0 };
  const { isMistake } = tryReading((report) =>
    readFence(block, { report, take: () => undefined, code: new Map() }),
  );
  // An empty raw block is how Pandoc separates two lists.
  if (isOwnBlock(lang) || isMistake || lang === findLanguage(lang) || lang === "{=html}")
    return lang === "math" ? writeMaths(raw, text) : raw;
  return `${fence}${findLanguage(lang)}\n${text}\n${fence}`;
}

function writeTable({ header, align, rows }: Tokens.Table): string {
  const writeRow = (cells: readonly Tokens.TableCell[]): string =>
    `| ${cells.map(({ tokens }) => writeInlines(tokens).replaceAll("|", "\\|")).join(" | ")} |`;
  const rules = align.map((side) => (side ? { left: ":--", center: ":-:", right: "--:" }[side] : "---"));
  return [writeRow(header), `|${rules.join("|")}|`, ...rows.map(writeRow)].join("\n");
}

const indent = (text: string, width: number): string => text.replace(/\n(?=.)/g, `\n${" ".repeat(width)}`);

function writeBlock({ token, line }: Located, isCited: IsCited): string {
  const writeInner = (tokens: readonly Token[]): string =>
    joinBlocks(writeBlocks(locate(tokens, token.raw, line), isCited), line);
  switch (token.type) {
    case "paragraph":
    case "text": {
      const text = writeInlines(token.tokens);
      return /^ *(Table)?: /.test(text) ? text.replace(FINAL_ATTRIBUTES, "") : text;
    }
    case "heading":
      return writeHeading(token);
    case "maths":
      return writeMaths(token.raw, token.tex).replace(/ *\{#[\w:-]+\}\s*$/, "");
    case "code":
      return writeCode(token);
    case "table":
      return writeTable(token);
    case "hr":
      return token.raw;
    case "footnote":
      return isCited(line) ? `[^${token.label}]: ${indent(writeInner(token.tokens).trimStart(), 4)}` : "";
    case "blockquote":
      return writeInner(token.tokens).replace(/^/gm, "> ").replace(/^> $/gm, ">");
    case "list":
      return writeInner(token.items);
    case "list_item": {
      const marker = `${/\S+/.exec(token.raw)?.[0]} `;
      const box = token.task ? (token.checked ? "[x] " : "[ ] ") : "";
      return marker + box + indent(writeInner(token.tokens).replace(/^\n+/, ""), marker.length);
    }
    default:
      return "";
  }
}

export function writeBlocks(tokens: readonly Located[], isCited: IsCited): readonly Written[] {
  let isAttached = false;
  return tokens.flatMap((located) => {
    const block = { line: located.line, text: writeBlock(located, isCited).trimEnd(), isAttached };
    isAttached = block.text !== "" && !located.token.raw.endsWith("\n\n");
    return block.text === "" ? [] : block;
  });
}

/** The result begins on `firstLine`. */
export function joinBlocks(blocks: readonly Written[], firstLine: number): string {
  let joined = "";
  let current = firstLine;
  for (const { line, text, isAttached } of blocks) {
    const breaks = Math.max(line - current, joined === "" ? 0 : isAttached ? 1 : 2);
    joined += "\n".repeat(breaks) + text;
    current += breaks + text.split("\n").length - 1;
  }
  return joined;
}
