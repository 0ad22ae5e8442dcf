/**
 * Reads a notebook's Markdown with the course's reader.
 *
 * Invariant: nothing in the result is markup or loads a file. An image becomes a link, and a link leads only to the web.
 */

import { type Token, walkTokens } from "marked";
import type { Inline, Prose } from "../../teaching/course/model/chapter.ts";
import { blockTokensOf } from "../../teaching/course/model/markdown.ts";
import { proseOf } from "../../teaching/course/model/prose.ts";

const WEB_ADDRESS = /^https?:\/\//;
const BLOCK_TAGS =
  "div|p|br|hr|h[1-6]|ul|ol|li|table|thead|tbody|tr|center|details|summary|figure|figcaption";
const INLINE_TAGS = "a|b|i|u|em|strong|span|code|kbd|small|td|th|img";
/** Code, which is kept, or a comment, a link or a tag that only formats. Other text in angle brackets may be a pid. */
const HTML = new RegExp(
  [
    "(?<code>```[^]*?```|`[^`]*`)",
    "<!--[^<>]*-->",
    String.raw`<a\s[^<>]*?href="(?<href>[^"\s<>]*)"[^<>]*>(?<words>[^<>]*)</a>`,
    String.raw`<img\s[^<>]*?src="(?<src>[^"\s<>]*)"[^<>]*>`,
    String.raw`(?:^ +)?(?<!<)</?(?:(?<block>${BLOCK_TAGS})|${INLINE_TAGS})(?:\s[^<>]*|/)?>`,
  ].join("|"),
  "gim",
);

function withoutHtml(markdown: string): string {
  return markdown.replace(HTML, (...match: unknown[]) => {
    const { code, href, words, src, block } = match.at(-1) as Partial<Record<string, string>>;
    if (href !== undefined) return `[${words?.trim()}](<${href}>)`;
    if (src !== undefined) return `![](<${src}>)`;
    return code ?? (block === undefined ? "" : " ");
  });
}

function restrictLink(token: Token): void {
  if (token.type === "image") {
    const text = token.text === "" ? "Image" : `Image: ${token.text}`;
    Object.assign(token, { type: "link", tokens: [{ type: "text", raw: text, text }] });
  }
  if (token.type === "link" && !WEB_ADDRESS.test(token.href)) Object.assign(token, { type: "em" });
}

/** The parser's time grows with the square of a paragraph's marks and of a word's length, and its stack with the nesting. */
const MARKS = /\*+|_+|`+|[[<]/g;
const STEPS_PER_CHARACTER_MAX = 30;
const TOO_DEEP_OR_LONG = /^(?:[ \t]*(?:>|[-+*] |\d+[.)] )){20}|^[ \t]{100}|(?<!\S)\S{2000}|(?<!\s)\s{500}/m;

function isTooCostly(paragraph: string): boolean {
  const marks = paragraph.match(MARKS)?.length ?? 0;
  return marks * marks > STEPS_PER_CHARACTER_MAX * paragraph.length || TOO_DEEP_OR_LONG.test(paragraph);
}

export function notebookProse(markdown: string): readonly Prose[] {
  const text = markdown.replace(/\bdata:image\/[^\s)"]*/g, "");
  if (text.split("\n\n").some(isTooCostly)) return [{ kind: "listing", text }];
  return blockTokensOf(withoutHtml(text), 1).flatMap((located) => {
    void walkTokens([located.token], restrictLink);
    return proseOf(located, () => undefined) ?? [];
  });
}

/** The words of a heading or a summary. */
export function notebookTitle(markdown: string): readonly Inline[] {
  const [first] = notebookProse(`# ${markdown.replaceAll("\n", " ")}`);
  return first?.kind === "heading" ? first.parts : [{ kind: "text", text: markdown, line: 1 }];
}
