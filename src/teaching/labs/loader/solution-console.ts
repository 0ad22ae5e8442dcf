/** The `console` of a TypeScript solution, which also leaves each line in the run, for its history and for `lab check`. */

import type { Term } from "../../../engine/kernel/index.ts";
import { ownTeamOf, recordPrinted } from "../../../platform/cluster/index.ts";
import type { Guard } from "../../../user-code/guard.ts";
import { notePrint } from "../model/prints.ts";
import { format } from "./typescript-solver.ts";

/** A loop that prints must not cost a solution its marks by filling the memory. */
const LINES_PER_CALLBACK_MAX = 20;

function textOf(value: unknown): string {
  if (typeof value !== "object" || value instanceof Error) return String(value);
  return format((value instanceof Map || value instanceof Set ? [...value] : value) as Term);
}

export function solutionConsole(guard: Guard): object {
  let [entry, lines] = [0, 0];
  const print = (...values: readonly unknown[]): void => {
    // Standard output belongs to the command's own report.
    console.warn(...values);
    lines = entry === guard.entries ? lines + 1 : 1;
    entry = guard.entries;
    if (guard.context === undefined || lines > LINES_PER_CALLBACK_MAX + 1) return;
    const isKept = lines <= LINES_PER_CALLBACK_MAX;
    const text = isKept ? values.map(textOf).join(" ") : "(further lines of this callback are left out)";
    notePrint(guard.context, text);
    if (ownTeamOf(guard.context)) recordPrinted(guard.context, text);
  };
  return { ...console, log: print, info: print, debug: print, warn: print, error: print };
}
