/**
 * Meters: counters for a scenario's own charts. They live in a public table of the node, so measuring sends no message and cannot
 * crash the measured process. A meter has lines, and each line is summed over the nodes.
 */

import type { Context, Node } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, namedServer, started } from "#beam/otp/index.ts";

const TABLE = "meters";

export const meterModule = defineServer<null>(TABLE, {
  init(ctx) {
    ctx.tableNew(TABLE, { access: "public" });
    return started(null);
  },
});

export function meterChild(): ChildSpec {
  return namedServer(TABLE);
}

/** Adds to a line and returns its new value, or 0 if metering is off. `by` may be negative, for a level. */
export function addToMeter(ctx: Context, chart: string, line: string, by = 1): number {
  if (!ctx.tableExists(TABLE)) return 0;
  const key = `${chart}/${line}`;
  const value = Number(ctx.tableGet(TABLE, key) ?? 0) + by;
  ctx.tablePut(TABLE, key, value);
  return value;
}

export function setMeter(ctx: Context, chart: string, line: string, value: number): void {
  if (ctx.tableExists(TABLE)) ctx.tablePut(TABLE, `${chart}/${line}`, value);
}

/** The lines of a meter over all nodes, for a chart of the scenario. */
export function meterOf(chart: string): (nodes: readonly Node[]) => Readonly<Record<string, number>> {
  return (nodes) => {
    const lines: Record<string, number> = {};
    for (const node of nodes) {
      for (const [key, value] of node.tables.get(TABLE)?.rows ?? []) {
        const [name, line = ""] = String(key).split("/");
        if (name === chart) lines[line] = (lines[line] ?? 0) + Number(value);
      }
    }
    return lines;
  };
}
