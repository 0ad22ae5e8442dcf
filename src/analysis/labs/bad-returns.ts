/**
 * Explains the exit reason `bad_return_value`, which names no callback. The explanation is an observation, so it changes
 * neither the run nor its hash. A solution can leave one itself, so no verdict depends on it.
 */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";

const BAD_RETURNS: ObservationLog = { name: "lab.bad_returns", keysKept: 1 };

export function noteBadReturn(ctx: Context, explanation: string): void {
  ctx.observe(BAD_RETURNS, 0, explanation);
}

export function withBadReturn(cause: string, nodes: readonly Node[]): string {
  const [explanation] = cause.includes("bad_return") ? readObservations(nodes, BAD_RETURNS, 0) : [];
  return typeof explanation === "string" ? `${explanation} ${cause}` : cause;
}
