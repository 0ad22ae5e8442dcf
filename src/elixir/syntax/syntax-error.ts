/** Finds the cause of a syntax error. The parser's own error often spans the whole file, so delimiters are checked first. */

/**
 * The texts of some syntax errors differ.
 *
 * @difference Compilation
 */

import { CompileError } from "./compile-error.ts";
import type { SyntaxNode } from "./syntax-node.ts";

const CLOSERS = new Map(
  Object.entries({ do: "end", fn: "end", "(": ")", "[": "]", "{": "}", "#{": "}", "<<": ">>" }),
);
const QUOTES = ['"', "'", '"""', "'''"];

type Cause = readonly [kind: string, line: number, message: string, unclosed?: Opener | undefined];

interface Opener {
  readonly word: string;
  readonly line: number;
}

/** The tokens that are in the source. A complete string or sigil counts as one. */
export function tokensOf(node: SyntaxNode): SyntaxNode[] {
  const isWhole =
    node.children.length === 0 ||
    node.children.some((one) => one.field === "quoted_end" && one.end > one.start);
  if (isWhole) return node.end > node.start ? [node] : [];
  return node.children.flatMap(tokensOf);
}

/** Whether this line continues the head of a block: a further argument, a clause of `with`, or a guard. */
function continuesHead(lines: readonly string[], index: number): boolean {
  return (
    /^\s*(?:when|and|or|\|>)\s/.test(lines[index] ?? "") ||
    /(?:[,(]|<-|\band|\bor)\s*$/.test(lines[index - 1] ?? "")
  );
}

/** An `end` that stands further left than the head of its block was meant for an outer block. */
function isOutdented(lines: readonly string[], opener: Opener, endLine: number): boolean {
  const endColumn = lines[endLine - 1]?.search(/(?<=^\s*)end\b/) ?? -1;
  let first = opener.line - 1;
  while (first > 0 && continuesHead(lines, first)) first--;
  return endColumn >= 0 && endColumn < (lines[first]?.search(/\S/) ?? 0);
}

function unbalanced(root: SyntaxNode, text: string): Cause | undefined {
  const open: Opener[] = [];
  let unclosed: Opener | undefined;
  const lines = text.split("\n");
  const closers = [...CLOSERS.values()];
  const tokens = tokensOf(root);
  for (const [index, { type, start, end, line }] of tokens.entries()) {
    const word = text.slice(start, end);
    // `range.end` is a field.
    if (type === "quoted_content" || (tokens[index - 1]?.type === "." && type === "identifier")) continue;
    if (QUOTES.includes(word) && open.at(-1)?.word !== word) open.push({ word, line });
    else if (CLOSERS.has(word)) open.push({ word, line });
    else if (closers.includes(word) || QUOTES.includes(word)) {
      const last = open.pop();
      const unexpected = `unexpected ${word === "end" ? "reserved word" : "token"}: ${word}`;
      if (last === undefined) return ["SyntaxError", line, unexpected];
      if (QUOTES.includes(last.word) && last.word !== word)
        return ["TokenMissingError", last.line, `missing terminator: ${last.word}`];
      if ((CLOSERS.get(last.word) ?? last.word) !== word)
        return [
          "MismatchedDelimiterError",
          line,
          `${unexpected}. The "${last.word}" on line ${last.line} is not closed`,
        ];
      if (word === "end" && isOutdented(lines, last, line)) unclosed ??= last;
    }
  }
  const last = open.at(-1);
  if (last === undefined) return undefined;
  const what = CLOSERS.has(last.word) ? `"${last.word}"` : "string";
  const message = `missing terminator: ${CLOSERS.get(last.word) ?? last.word} (for ${what} starting at line ${last.line})`;
  return ["TokenMissingError", last.line, message, CLOSERS.get(last.word) === "end" ? unclosed : undefined];
}

/** The innermost of the first error. */
function firstError(node: SyntaxNode): SyntaxNode | undefined {
  for (const child of node.children) {
    const found = firstError(child);
    if (found !== undefined) return found;
  }
  const isMadeUp =
    node.start === node.end && node.children.length === 0 && /^(identifier|nil|\W+)$/.test(node.type);
  return node.type === "ERROR" || isMadeUp ? node : undefined;
}

export function syntaxError(root: SyntaxNode, file: string, text: string): CompileError {
  const { start, line: errorLine } = firstError(root) ?? root;
  const near = /\S.{0,59}/.exec(text.slice(start))?.[0];
  const fallback = near === undefined ? "syntax error: expression is incomplete" : `syntax error at: ${near}`;
  const [kind, line, message, unclosed] = unbalanced(root, text) ?? ["SyntaxError", errorLine, fallback];
  if (unclosed === undefined) return new CompileError(kind, [{ file, line, message }]);
  // The hint has its own line to mark. Running code sees only the first problem.
  const hint = `hint: it looks like the "${unclosed.word}" on line ${unclosed.line} does not have a matching "end"`;
  return new CompileError(kind, [
    { file, line, message },
    { file, line: unclosed.line, message: hint },
  ]);
}
