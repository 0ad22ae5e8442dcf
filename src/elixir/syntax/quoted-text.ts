/** The contents of strings, charlists, quoted atoms and sigils: heredoc indentation, escapes and interpolation. */

import { encodeCodePoint, isCodePoint } from "../terms/binaries.ts";
import { fieldOf, type SyntaxNode } from "./syntax-node.ts";

const ESCAPES: Readonly<Record<string, string>> = {
  ...{ "0": "\0", a: "\x07", b: "\b", d: "\x7f", e: "\x1b", f: "\f" },
  ...{ n: "\n", r: "\r", s: " ", t: "\t", v: "\v", "\n": "", "\r\n": "" },
};

/** Takes and gives one character per byte. Undefined for an invalid `\x` or `\u`. */
export function unescapeBytes(bytes: string): string | undefined {
  let isValid = true;
  const pattern = /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|u\{([\da-fA-F]{1,6})\}|(\r\n|[\s\S]))/g;
  const result = bytes.replace(pattern, (...groups: readonly (string | undefined)[]) => {
    const [, byte, short, long, other] = groups;
    if (byte !== undefined) return String.fromCharCode(Number.parseInt(byte, 16));
    if (other !== undefined && other !== "x" && other !== "u") return ESCAPES[other] ?? other;
    const point = Number.parseInt(short ?? long ?? "", 16);
    isValid &&= isCodePoint(point);
    return isValid ? encodeCodePoint(point) : "";
  });
  return isValid ? result : undefined;
}

export interface QuotedText {
  readonly opening: string;
  readonly closing: string;
  /** Text with its escapes still in it, and interpolations, in turn. It begins and ends with text. */
  readonly parts: readonly (string | SyntaxNode)[];
}

export function readQuoted(node: SyntaxNode, source: string): QuotedText {
  const open = fieldOf(node, "quoted_start") ?? node;
  const close = fieldOf(node, "quoted_end") ?? node;
  let parts: (string | SyntaxNode)[] = [];
  let offset = open.end;
  for (const child of node.children) {
    if (child.type !== "interpolation") continue;
    parts.push(source.slice(offset, child.start), child);
    offset = child.end;
  }
  parts.push(source.slice(offset, close.end - close.type.length));
  if (open.type.length === 3) parts = withoutIndentation(parts);
  return { opening: open.type, closing: close.type, parts };
}

/** A heredoc begins on the line after its opening, and loses the indentation of its closing delimiter. */
function withoutIndentation(parts: readonly (string | SyntaxNode)[]): (string | SyntaxNode)[] {
  const width = /[ \t]*$/.exec(parts.at(-1) as string)?.[0].length ?? 0;
  const indentation = new RegExp(`\\n[ \\t]{0,${width}}`, "g");
  return parts.map((part, index) => {
    if (typeof part !== "string") return part;
    const text = part.replace(indentation, "\n");
    return index === 0 ? text.slice(text.indexOf("\n") + 1) : text;
  });
}
