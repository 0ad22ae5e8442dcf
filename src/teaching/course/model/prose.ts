/**
 * Turns Markdown into a chapter's prose.
 *
 * Invariant: nothing in the result is markup. HTML stays text, and a link leads only to the web, the page or the manual.
 */

import { Lexer, Marked, type MarkedToken, type Token, type Tokens } from "marked";
import type { Inline, Prose, Report } from "./chapter.ts";
import { readCheck } from "./check.ts";

const noMatch = (): undefined => undefined;
/** Pids look like HTML tags, and a tilde is more often "about" than a strikethrough. */
const OPTIONS = new Marked({ tokenizer: { html: noMatch, tag: noMatch, del: noMatch } }).defaults;
const ALLOWED_LINK = /^(https?:\/\/|#\/|manual\/)/;
const COLOURS: readonly string[] = ["blue", "green", "amber", "red"];
const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: "\u00a0" };

export interface Located {
  readonly token: MarkedToken;
  readonly line: number;
}

/** Gives each token its line in the file. `source` begins at `line`. */
function locate(tokens: readonly Token[], source: string, line: number): readonly Located[] {
  let [searched, counted, current] = [0, 0, line];
  return tokens.map((token) => {
    // A token in a list or quote has lost the indentation of its further lines, so it is found line by line.
    const starts = token.raw.split("\n").map((part) => {
      const at = source.indexOf(part, searched);
      if (at >= 0) searched = at + part.length;
      return at;
    });
    for (; counted < (starts[0] ?? 0); counted++) if (source[counted] === "\n") current++;
    return { token: token as MarkedToken, line: current };
  });
}

export function blockTokensOf(text: string, line: number): readonly Located[] {
  return locate(new Lexer({ ...OPTIONS }).lex(text), text, line);
}

export function readInline(text: string, line: number, report: Report): readonly Inline[] {
  return inlineOf({ raw: text, tokens: Lexer.lexInline(text, { ...OPTIONS }) }, line, report);
}

/** The words without their formatting. A reference to a figure has only those that the author gave it. */
export function wordsOf(parts: readonly Inline[]): string {
  return parts.map((part) => ("parts" in part ? wordsOf(part.parts) : part.text)).join("");
}

interface Parent {
  readonly raw: string;
  readonly tokens?: readonly Token[] | undefined;
}

function inlineOf({ raw, tokens = [] }: Parent, firstLine: number, report: Report): readonly Inline[] {
  return locate(tokens, raw, firstLine).map(({ token, line }): Inline => {
    switch (token.type) {
      case "strong":
        return { kind: "strong", parts: inlineOf(token, line, report) };
      case "em":
        return { kind: "emphasis", parts: inlineOf(token, line, report) };
      case "codespan":
        return { kind: "code", text: token.text, line };
      case "link":
        return linkOf(token, line, report);
      case "br":
        return { kind: "text", text: " ", line };
      case "escape":
        return { kind: "text", text: token.text, line };
      default:
        if (token.type === "image") report(line, "a chapter has no images; use a figure");
        else if (/\]\((claim|figure):/.test(token.raw))
          report(
            line,
            'this link is not complete: write [words](claim:FIGURE "CHECK"), with straight quotes around the check and none in it',
          );
        return { kind: "text", text: token.raw.replace(/&(\w+);/g, entityOf), line };
    }
  });
}

function entityOf(whole: string, name: string): string {
  return Object.hasOwn(ENTITIES, name) ? (ENTITIES[name] ?? whole) : whole;
}

function linkOf(token: Tokens.Link, line: number, report: Report): Inline {
  const { href, title, raw } = token;
  const parts = inlineOf(token, line, report);
  const [, scheme, figure = ""] = /^(claim|figure):(.*)$/.exec(href) ?? [];
  if (scheme === "figure") return { kind: "reference", figure, line, parts };
  if (COLOURS.some((colour) => href === `colour:${colour}`))
    return { kind: "strong", colour: href.slice("colour:".length), parts };
  if (ALLOWED_LINK.test(href)) return { kind: "link", href, line, parts };
  if (scheme === "claim") {
    const words = wordsOf(parts);
    const check = readCheck(title ?? "", words);
    if (check.ok) return { kind: "claim", claim: { line, figure, words, check: check.value }, parts };
    report(line, check.error);
  } else if (/^colou?r:/.test(href)) report(line, `write “colour:” and one of ${COLOURS.join(", ")}`);
  else if (raw.startsWith("["))
    report(line, `a link must begin with https://, #/ or manual/, and “${href}” does not`);
  return { kind: "text", text: raw, line };
}

/** Undefined for a token that shows nothing. */
export function proseOf({ token, line }: Located, report: Report): Prose | undefined {
  const inside = ({ raw, tokens = [] }: Parent, first: number): readonly Prose[] =>
    locate(tokens, raw, first).flatMap((one) => proseOf(one, report) ?? []);
  switch (token.type) {
    case "paragraph":
    case "text":
      return { kind: "paragraph", parts: inlineOf(token, line, report) };
    case "heading":
      return { kind: "heading", parts: inlineOf(token, line, report) };
    case "code":
      if (/\s/.test(token.lang ?? "")) report(line, "a directive cannot be inside a list or quote");
      return { kind: "listing", text: token.text };
    case "hr":
      return { kind: "rule" };
    case "blockquote":
      return { kind: "quote", blocks: inside(token, line) };
    case "list": {
      const items = locate(token.items, token.raw, line).map((item) => inside(item.token, item.line));
      return { kind: "list", isOrdered: token.ordered, items };
    }
    case "table": {
      const rows = [token.header, ...token.rows].map((cells, row) =>
        cells.map(({ text, tokens }) =>
          inlineOf({ raw: text, tokens }, line + row + Math.min(row, 1), report),
        ),
      );
      return { kind: "table", rows, align: token.align };
    }
    default:
      return undefined;
  }
}
