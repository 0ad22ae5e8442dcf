/** Adds the entries of a console to its code, so that a diagnosis sees what they have started and called. */

import { isShellExit, succeededEntries } from "#analysis/console/succeeded-entries.ts";
import { ENTRIES_FILE, KEEP_ALIVE } from "#elixir/project/files.ts";
import type { ConsoleLine } from "../assigns/console.ts";
import type { UserCode } from "../user-code.ts";
import { isMixProject, marked } from "./projects.ts";

const HELPERS = "(c|r|h|i|v|pid|clear|flush|exports|recompile|respawn|import_file)";
/** A call of one of iex's helpers, or a pipe that goes on from the last result. */
const NEEDS_CONSOLE = new RegExp(`(?<![\\w.])${HELPERS}\\(|(^|;)\\s*${HELPERS}( +[\\w":]| *$)|^\\s*\\|>`);
const DEFINITION = /^\s*def(module|protocol|impl)\b/;
const STRING = /"(?:[^"\\]|\\.)*"/g;
const INTERPOLATION = /(?<=#\{)[^}]*/g;

/** Unlike variables and linked processes, a module outlasts the shell. */
function definitionsIn(lines: readonly ConsoleLine[]): readonly string[] {
  return succeededEntries(lines.filter((line) => !isShellExit(line))).filter((text) => DEFINITION.test(text));
}

/** Leaves out the entries that only a console can evaluate, and those that read their variables. */
function portable(entries: readonly string[]): readonly string[] {
  const missing = new Set<string>();
  const namesIn = (code: string): readonly string[] => code.match(/(?<![\w.:])[a-z]\w*\b(?![:(])/g) ?? [];
  return entries.filter((entry) => {
    const code = entry.replace(STRING, (text) => `"${text.match(INTERPOLATION) ?? ""}"`);
    const pattern = /^[^=\n]*=(?![=>~])/.exec(code)?.[0] ?? "";
    const isPortable =
      !NEEDS_CONSOLE.test(code) && !namesIn(code.slice(pattern.length)).some((name) => missing.has(name));
    for (const name of namesIn(pattern)) missing[isPortable ? "delete" : "add"](name);
    return isPortable;
  });
}

/** A simulation keeps its own workload. */
export function withEntries(code: UserCode, lines: readonly ConsoleLine[]): UserCode {
  const entries = succeededEntries(lines);
  if (/^\s*use MABEAM\.Simulation\b/m.test(code.text) || (entries.length === 0 && isMixProject(code)))
    return code;
  // The console also lets each entry's casts and restarts happen before the next.
  const statements = portable(entries.filter((text) => !DEFINITION.test(text)))
    .map((text) => `${text}\nProcess.sleep(10)\n`)
    .join("");
  // After a script, the entries need its variables and aliases.
  const hasScript = lines.some(({ isScript }) => isScript);
  const script = code.text.replace(KEEP_ALIVE, "");
  const simulation = `defmodule Console.Entries do
  use MABEAM.Simulation

  def workload do
${hasScript ? "" : statements}Process.sleep(:infinity)
  end
end`;
  return marked(hasScript ? { ...code, text: `${script}\n${statements}` } : code, {
    file: ENTRIES_FILE,
    text: [...definitionsIn(lines), simulation].join("\n\n"),
  });
}
