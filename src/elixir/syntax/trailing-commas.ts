/** The grammar rejects a trailing comma in `%{map | key: 1,}` and `data[key,]`, where Elixir allows one, so the text loses it. */

import { tokensOf } from "./syntax-error.ts";
import type { SyntaxNode } from "./syntax-node.ts";

const OPENERS = ["{", "[", "#{"];
const MAP_START = /%[\w.@^]*(\(.*\))?\{$/;
const ACCESS_START = /(\w[?!]?|[)\]}"])\[$/;

function leavesOf(node: SyntaxNode): SyntaxNode[] {
  return tokensOf(node).flatMap((token) => [
    ...token.children.filter(({ type }) => type === "interpolation").flatMap(leavesOf),
    token,
  ]);
}

/** `root` is the tree of `text`, with errors. Lines stay as they are. */
export function withoutTrailingCommas(root: SyntaxNode, text: string): string {
  const tokens = leavesOf(root);
  const allowsComma: boolean[] = [];
  const commas = new Set<number>();
  for (const [index, { type, end }] of tokens.entries()) {
    if (OPENERS.includes(type))
      allowsComma.push(
        (type === "[" ? ACCESS_START : MAP_START).test(text.slice(Math.max(0, end - 256), end)),
      );
    if ((type !== "}" && type !== "]") || allowsComma.pop() !== true) continue;
    const [item, comma] = [tokens[index - 2], tokens[index - 1]];
    if (comma?.type === "," && ![",", ...OPENERS].includes(item?.type ?? ",")) commas.add(comma.start);
  }
  return text.replace(/,/g, (comma: string, at: number) => (commas.has(at) ? " " : comma));
}
