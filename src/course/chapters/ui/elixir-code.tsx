/** Elixir in colour. The editor's own highlighter is far larger than a chapter, and does not work offline before its first use. */

import type { ReactNode } from "react";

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
