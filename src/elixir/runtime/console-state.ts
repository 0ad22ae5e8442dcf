/**
 * What a console changes for every Elixir process of a node: which modules there are, and where output goes.
 *
 * Invariant: it is read through the context, so a process that is restored sees the modules that it saw the first time.
 */

import type { Context } from "#beam/kernel/index.ts";
import {
  CONSOLE_TABLE,
  type ConsoleFact,
  type ConsoleFigure,
  ENTRY_LOG,
  OUTPUT_LOG,
} from "#beam/world/console.ts";
import type { Program } from "./modules.ts";

/** By id, each program that a node's table has ever named. */
export const CONSOLE_PROGRAMS = new Map<string, Program>();

/** The rows of the console's table. */
export const ROW = {
  program: "program",
  history: "history",
  context: "context",
  progress: "progress",
  facts: "facts",
  cell: "cell",
} as const;

/**
 * Characters that the transcript keeps of one text.
 *
 * @limit Console
 */
const TEXT_LENGTH_MAX = 50_000;
/** Colours, which only a terminal shows. */
const ANSI_STYLE = /\p{Cc}\[[\d;]*m/gu;

/** Adds 1 to a counter of the table, and returns it. */
export function countUp(ctx: Context, row: string): number {
  const count = Number(ctx.tableGet(CONSOLE_TABLE, row) ?? 0) + 1;
  ctx.tablePut(CONSOLE_TABLE, row, count);
  return count;
}

/** Adds to the node's transcript, and returns the fact with its whole text. */
export function transcribe(
  ctx: Context,
  { kind, number, text }: Pick<ConsoleFact, "kind" | "number" | "text">,
  figure?: ConsoleFigure,
): ConsoleFact {
  const fact = { kind, number, text, writer: ctx.self.serial, order: countUp(ctx, ROW.facts) };
  const plain = text.slice(0, TEXT_LENGTH_MAX).replace(ANSI_STYLE, "");
  const kept = {
    ...fact,
    text:
      text.length > TEXT_LENGTH_MAX
        ? `${plain}…
`
        : plain,
  };
  // A figure is kept for as long as its entry.
  if (figure !== undefined) ctx.observe(ENTRY_LOG, "now", { ...kept, figure });
  else ctx.observe(kind === "stdio" || kind === "stderr" ? OUTPUT_LOG : ENTRY_LOG, "now", kept);
  return fact;
}
