/** Finds processes that crashed because their calls waited in a circle. The exit reason of a failed call names the callee. */

import { formatTerm, isTagged, type Term } from "../../engine/kernel/index.ts";
import type { Exit } from "./crash.ts";

const NAME_LENGTH_MAX = 400;
/** Of `gen_server:call/2`, whose exit reason names none. */
const DEFAULT_TIMEOUT_MS = 5_000;

interface FailedCall {
  readonly server: Term;
  /** When it began, if it timed out. Any other call waited until its callee exited. */
  readonly sinceUs: number;
}

/** Reads a reason of the form `{why, {GenServer, :call, [server, request, timeout]}}`. */
function readFailedCall({ reason, cause, atUs }: Exit): FailedCall | undefined {
  // A linked process only repeats the reason of another.
  if (cause === "link" || !Array.isArray(reason) || isTagged(reason, "noproc")) return undefined;
  const [why, call] = reason as readonly Term[];
  if (!Array.isArray(call) || call[1] !== "call") return undefined;
  // An Elixir list of three items has them in its `tree`.
  const args: unknown = Array.isArray(call[2]) ? call[2] : call[2]?.tree;
  if (!Array.isArray(args)) return undefined;
  const [server, , timeoutMs = DEFAULT_TIMEOUT_MS] = args;
  return { server, sinceUs: why === "timeout" ? atUs - 1_000 * Number(timeoutMs) : 0 };
}

function isAddressed(server: Term, { pid, address, label }: Exit): boolean {
  if (!Array.isArray(server)) return server === pid || server === address;
  if (!isTagged(server, "via") && !isTagged(server, "global")) return server[0] === address;
  // The label of a server that is named through a registry is its key.
  return formatTerm(server, NAME_LENGTH_MAX).includes(` ${label}}`);
}

/** The exits of a circle, each of which had called the next. `exits` is in order of time. All calls must have waited at the same time. */
export function findDeadlock(exits: readonly Exit[]): readonly Exit[] | undefined {
  const calls = new Map(exits.map((exit) => [exit, readFailedCall(exit)]));
  const callers = exits.filter((exit) => calls.get(exit) !== undefined);
  for (const first of callers) {
    const waiting = callers.filter(
      (exit) => exit.atUs >= first.atUs && Number(calls.get(exit)?.sinceUs) < first.atUs,
    );
    const circle: Exit[] = [];
    let next: Exit | undefined = first;
    while (next !== undefined && !circle.includes(next)) {
      circle.push(next);
      const server: Term = calls.get(next)?.server;
      next = waiting.find((exit) => isAddressed(server, exit));
    }
    if (next === first && circle.length > 1) return circle;
  }
  return undefined;
}
