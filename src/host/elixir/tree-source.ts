/** A user's description of a supervision tree, JSON or Elixir, as JSON text. Load it on demand: it brings the parser. */

import { err, normaliseText, ok, type Result } from "../../engine/base/index.ts";
import { treeOfModules } from "./child-specs.ts";
import { modulesOf } from "./modules.ts";
import { parseElixir } from "./terms.ts";

const CODE_LENGTH_MAX = 200_000;
/** The fence around code that was copied from a chat or a README. */
const FENCE = /^[ \t]*```\w*[ \t]*$/gm;

export function treeJsonOf(text: string): Result<string> {
  const unfenced = text.replace(FENCE, "");
  if (/^\s*\{\s*["}]/.test(unfenced)) return ok(unfenced);
  if (text.trim() === "") return err("there is no code to import");
  if (text.length > CODE_LENGTH_MAX) return err(`Elixir code may have at most ${CODE_LENGTH_MAX / 1_000} kB`);
  const code = normaliseText(text).replace(FENCE, "");
  const asWritten = parseElixir(code);
  // Word processors and chats put in typographic quotes and spaces.
  const parsed = asWritten.ok
    ? asWritten
    : parseElixir(code.replace(/[\u201C-\u201E]/g, '"').replace(/[\u00A0\u200B\u202F]/g, " "));
  if (!parsed.ok) return parsed;
  const tree = treeOfModules(modulesOf(parsed.value));
  return tree.ok ? ok(JSON.stringify(tree.value)) : tree;
}
