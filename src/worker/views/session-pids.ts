/** Writes the pids in a view's texts as the Playground's console does, so that a process has one name on all of its pages. */

import type { Run } from "#analysis/run/run.ts";
import { consoleSessionOf } from "#beam/world/console.ts";
import { consolePid } from "#beam/world/process-name.ts";

/** The fields that the page hands back, and does not show. */
const IDS: ReadonlySet<string> = new Set(["id", "target", "action", "holder"]);
const DASHBOARD_PID = /<n(\d+)\.(\d+)>/g;
/** A label and a pid, for a process whose label is its pid. */
const REPEATED = /(#PID<[\d.]+>) \1/g;

/** Outside of n1, Elixir prints 1 for that node. */
function rewrite(value: unknown): unknown {
  if (typeof value === "string")
    return value
      .replace(DASHBOARD_PID, (_, node, serial) =>
        consolePid({ node: Number(node) - 1, serial: Number(serial) }),
      )
      .replaceAll("#PID<1.", "#PID<0.")
      .replace(REPEATED, "$1");
  if (Array.isArray(value)) return value.map(rewrite);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => [field, IDS.has(field) ? part : rewrite(part)]),
  );
}

/** Any other run than a session keeps the dashboard's notation. */
export function withSessionPids<Assigns>({ world }: Run, assigns: Assigns): Assigns {
  return consoleSessionOf(world) === undefined ? assigns : (rewrite(assigns) as Assigns);
}
