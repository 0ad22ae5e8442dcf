/**
 * Keeps what the TypeScript callbacks of a user's own agents have printed. Printing does not change the run, and a rewind also
 * rewinds the output.
 */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";

const [LINES_KEPT, LINE_LENGTH_MAX] = [100, 500];

type Line = readonly [atUs: number, text: string];

const PRINTED: ObservationLog = {
  name: "agent_output",
  keysKept: 1,
  reduce: (lines, text, atUs) => [...((lines ?? []) as readonly Line[]).slice(1 - LINES_KEPT), [atUs, text]],
};

export function recordPrinted(ctx: Context, text: string): void {
  ctx.observe(PRINTED, 0, text.slice(0, LINE_LENGTH_MAX));
}

/** The newest printed lines, oldest first. Each begins with its node's name, as Elixir's output does. */
export function readPrinted(nodes: readonly Node[]): readonly string[] {
  return nodes
    .flatMap((node) =>
      readObservations<readonly Line[]>([node], PRINTED, 0)
        .flat()
        .map(([atUs, text]): Line => [atUs, `${node.name}: ${text}`]),
    )
    .sort(([a], [b]) => a - b)
    .slice(-LINES_KEPT)
    .map(([, text]) => text);
}
