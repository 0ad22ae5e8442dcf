/** Reads the setting `split`. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { TableSettings } from "../learning/index.ts";
import { quoted } from "./cells.ts";

/** `auto` splits at random, and looks for columns that call for another split. */
export type SplitChoice<Column> =
  { readonly kind: "auto" | "random" } | { readonly kind: "time" | "group"; readonly column: Column };

export function readSplitChoice({ split = "auto" }: TableSettings): Result<SplitChoice<string>> {
  const [, word = "", column = ""] = /^\s*(\w*)\s*(?:[:=](.*))?$/s.exec(split) ?? [];
  const kind = word.toLowerCase();
  if ((kind === "auto" || kind === "random") && column === "") return ok({ kind });
  if ((kind !== "time" && kind !== "group") || column.trim() === "")
    return err(`the split must be auto, random, time:COLUMN or group:COLUMN; got ${quoted(split)}`);
  return ok({ kind, column: column.trim() });
}
