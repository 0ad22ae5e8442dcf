/** In a `->` clause the grammar rejects a `;` at the end of a line, where it means nothing, so the text loses it. */

import type { SyntaxNode } from "./syntax-node.ts";

const LINE_END = /[ \t]*(#.*)?\r?\n/y;

function collectSemicolons(node: SyntaxNode, found: Set<number>): Set<number> {
  if (node.type === ";") found.add(node.start);
  for (const child of node.children) collectSemicolons(child, found);
  return found;
}

/** `root` is the tree of `text`, with errors. Lines stay as they are. */
export function withoutLineEndSemicolons(root: SyntaxNode, text: string): string {
  const tokens = collectSemicolons(root, new Set());
  return text.replace(/;/g, (semicolon: string, at: number) => {
    LINE_END.lastIndex = at + 1;
    return tokens.has(at) && LINE_END.test(text) ? " " : semicolon;
  });
}
