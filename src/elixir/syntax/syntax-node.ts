/** The concrete syntax tree that tree-sitter-elixir gives, as plain data. The parser is loaded outside the pure code. */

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

/** The tree, or the place of the first syntax error. */
export type Parse = (source: string) => SyntaxNode | { readonly errorLine: number; readonly message: string };

export function fieldOf(node: SyntaxNode, field: string): SyntaxNode | undefined {
  return node.children.find((child) => child.field === field);
}

export function namedChildren(node: SyntaxNode | undefined): readonly SyntaxNode[] {
  return node?.children.filter((child) => child.isNamed) ?? [];
}
