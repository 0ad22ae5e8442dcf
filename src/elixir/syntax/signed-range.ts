/** Among arguments, the grammar reads `first..-1` as the call `first(.. - 1)`, so the text gets parentheses: `(first)..-1`. */

import { fieldOf, type SyntaxNode } from "./syntax-node.ts";

const SIGNED_END = /\.\.\s*[-+]/;
const BEGINS_WITH_SIGNED_END = /\s*\.\.\s*[-+]/y;

function collectStarts(node: SyntaxNode, text: string, found: SyntaxNode[]): SyntaxNode[] {
  const target = node.type === "call" ? fieldOf(node, "target") : undefined;
  if (target !== undefined && target.end < node.end) {
    BEGINS_WITH_SIGNED_END.lastIndex = target.end;
    if (BEGINS_WITH_SIGNED_END.test(text)) found.push(target);
  }
  for (const child of node.children) collectStarts(child, text, found);
  return found;
}

/** `root` is the tree of `text`. Lines stay as they are. */
export function withRangeStartsEnclosed(root: SyntaxNode, text: string): string {
  if (!SIGNED_END.test(text)) return text;
  const marks = collectStarts(root, text, []).flatMap(({ start, end }) => [
    { at: start, mark: "(" },
    { at: end, mark: ")" },
  ]);
  return marks
    .sort((a, b) => b.at - a.at)
    .reduce((result, { at, mark }) => result.slice(0, at) + mark + result.slice(at), text);
}
