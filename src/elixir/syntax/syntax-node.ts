/** The concrete syntax tree that tree-sitter-elixir gives, as plain data. The parser is loaded outside the pure code. */

import { NESTING_MAX } from "./compile-error.ts";

export interface SyntaxNode {
  /** The grammar's name for it; for punctuation and keywords, their text. */
  readonly type: string;
  /** Its role in its parent, such as `left` or `operator`. */
  readonly field: string | null;
  readonly isNamed: boolean;
  /** Offsets in the source text. */
  readonly start: number;
  readonly end: number;
  readonly line: number;
  /** Without comments. */
  readonly children: readonly SyntaxNode[];
}

/** A tree with an error has nodes of the type `ERROR`, or empty tokens that the parser has made up. */
export type Parse = (source: string) => { readonly root: SyntaxNode; readonly hasError: boolean };

/** Nodes below this depth are left out. The reader refuses such a tree before it gets there. */
export const TREE_DEPTH_MAX = 3 * NESTING_MAX;

export function fieldOf(node: SyntaxNode, field: string): SyntaxNode | undefined {
  return node.children.find((child) => child.field === field);
}

export function namedChildren(node: SyntaxNode | undefined): readonly SyntaxNode[] {
  return node?.children.filter((child) => child.isNamed) ?? [];
}
