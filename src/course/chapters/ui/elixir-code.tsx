/** Elixir in colour. The editor's own highlighter is far larger than a chapter, and does not work offline before its first use. */

import { type CSSProperties, type ReactNode, use } from "react";
import { OnSlide } from "#dashboard/parts/figures/clicker.ts";

const KEYWORDS =
  "def|defp|defmodule|do|end|fn|case|cond|if|else|for|receive|after|when|use|with|try|catch|rescue";
const TOKEN = new RegExp(
  [
    String.raw`(?<string>"(?:\\.|[^"\\\n])*")`,
    "(?<comment>#.*)",
    String.raw`(?<atom>:[a-z_]\w*[?!]?|\b[a-z_]\w*:(?=\s))`,
    String.raw`(?<keyword>(?<!\.)\b(?:${KEYWORDS})\b)`,
    String.raw`\w+|\s+|\S`,
  ].join("|"),
  "g",
);

export function ElixirCode({ code }: { readonly code: string }): ReactNode {
  return [...code.matchAll(TOKEN)].map(({ 0: text, index, groups = {} }) => {
    const kind = Object.keys(groups).find((name) => groups[name] !== undefined);
    return kind === undefined ? (
      text
    ) : (
      <span key={index} data-token={kind}>
        {text}
      </span>
    );
  });
}

/** The indexes of the lines that are kept from `original`: their longest common subsequence. */
function listKeptLines(lines: readonly string[], original: readonly string[]): readonly number[] {
  let above: (readonly number[])[] = [];
  for (const [index, line] of lines.entries()) {
    const row: typeof above = [];
    for (const [at, other] of original.entries()) {
      const [left = [], up = []] = [row[at - 1], above[at]];
      row.push(line === other ? [...(above[at - 1] ?? []), index] : left.length > up.length ? left : up);
    }
    above = row;
  }
  return above.at(-1) ?? [];
}

interface LinesProps {
  readonly code: string;
  /** A slide marks the lines that differ from it. */
  readonly original?: string;
  /** It is no Elixir, and gets no colours. */
  readonly isPlain?: boolean;
}

/** On a slide, each line is an element, so that it can be marked, and can wrap under its own indentation. */
export function CodeLines({ code, original = code, isPlain = false }: LinesProps): ReactNode {
  const show = (text: string): ReactNode => (isPlain ? text : <ElixirCode code={text} />);
  if (use(OnSlide) === null) return show(code);
  const lines = code.split(/(?<=\n)/);
  const kept = new Set(
    code === original ? lines.keys() : listKeptLines(code.split("\n"), original.split("\n")),
  );
  return lines.map((line, index) => {
    const Line = kept.has(index) || line.trim() === "" ? "span" : "mark";
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: a line has no other identity
      <Line key={index} className="code-line" style={{ "--indent": line.search(/[^ ]|$/) } as CSSProperties}>
        {show(line)}
      </Line>
    );
  });
}
