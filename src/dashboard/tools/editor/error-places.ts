/** Finds the lines of a draft that an error names. */

import { fileOffsetsOf } from "#elixir/project/bundle.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import type { UserCode } from "#worker/user-code.ts";

export interface Mark {
  /** In the draft, from 1. */
  readonly line: number;
  /** Shown beside the line. */
  readonly note?: string;
  /** The code runs in spite of it, so the cursor does not go there. */
  readonly isWarning?: boolean;
}

/** One line of an error's text. `place` is its `file:line`, if that is in the draft. */
export interface ErrorLine {
  readonly before: string;
  readonly place?: Mark & { readonly label: string };
  readonly after: string;
}

/** The heading of the list of unsupported calls, behind a place that the list has too. */
const UNSUPPORTED = /^.*(\*\* \(CompileError\) .* does not support:)$/m;

function elixirLine(text: string, offsets: ReadonlyMap<string, number>, prefix: string): ErrorLine {
  const [, head = "", line = "", after = ""] = /^(.*?\.exs?):(\d+)(.*)$/i.exec(text) ?? [];
  // A path may have spaces, so it can begin at any word.
  const words = head.split(" ");
  const file = words.map((_, index) => words.slice(index).join(" ")).find((path) => offsets.has(path));
  if (file === undefined) return { before: text, after: "" };
  const place = {
    label: `${file}:${line}`,
    line: (offsets.get(file) ?? 0) + Number(line),
    note: prefix + after.replace(/^[:\d]*\s*/, ""),
  };
  return { before: head.slice(0, -file.length), place, after };
}

/** Elixir lists all its problems, each by its own file of a bundle. The other languages name one line. */
export function errorLinesOf({ fileName, text }: UserCode, error: string): readonly ErrorLine[] {
  if (isElixirFile(fileName)) {
    const offsets = fileOffsetsOf(fileName, text);
    const isList = UNSUPPORTED.test(error);
    const lines = error.replace(UNSUPPORTED, "$1").split("\n");
    const prefixOf = (line: string): string =>
      isList && !line.includes("Did you mean") ? "Not supported: " : "";
    return lines.map((line) => elixirLine(line, offsets, prefixOf(line)));
  }
  const [, before, label, line, after = ""] = /^(.*?)([\w.-]+\.\w+:(\d+))(: .*)$/s.exec(error) ?? [];
  if (before === undefined || label === undefined) return [{ before: error, after: "" }];
  return [{ before, place: { label, line: Number(line) }, after }];
}
