/** The grammar lacks `data[key: value]`, which means `data[[key: value]]`, so the inner brackets are added to the text. */

import type { SyntaxNode } from "./syntax-node.ts";

const OPERAND_END = /(\w[?!]?|[)\]}"])$/;
const KEYWORD = /\s*([\p{L}_][\p{L}\p{N}_@]*[?!]?|"[^"\n]*"):\s/uy;

function collectBrackets(node: SyntaxNode, found: SyntaxNode[]): SyntaxNode[] {
  const isBracket = (node.type === "[" || node.type === "]") && node.end > node.start;
  // A sigil may have brackets as its delimiters.
  if (isBracket && node.field?.startsWith("quoted_") !== true) found.push(node);
  for (const child of node.children) collectBrackets(child, found);
  return found;
}

/** `root` is the tree of `text`, with errors. Lines stay as they are. */
export function withKeywordsBracketed(root: SyntaxNode, text: string): string {
  const isAccess: boolean[] = [];
  let [result, from] = ["", 0];
  for (const { type, start, end } of collectBrackets(root, [])) {
    if (type === "[") {
      KEYWORD.lastIndex = end;
      isAccess.push(OPERAND_END.test(text.slice(Math.max(0, start - 2), start)) && KEYWORD.test(text));
    }
    if ((type === "[" ? isAccess.at(-1) : isAccess.pop()) !== true) continue;
    result += text.slice(from, end) + type;
    from = end;
  }
  return result + text.slice(from);
}
