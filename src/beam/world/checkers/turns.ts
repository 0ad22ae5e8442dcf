/** Detects that a named server has run, for checkers of data that only that server changes, such as its tables. */

import type { WorldView } from "./checker.ts";
import { type Changes, sharedReaders } from "./shared-reader.ts";

const RAN = { seen: true, change: true } as const;

type JoinTurns = (world: WorldView) => Changes<true>;

const readers = new Map<string, JoinTurns>();

/** A shared reader that reports a change whenever a server with this name has run. */
export function turnsOf(name: string): JoinTurns {
  const known = readers.get(name);
  if (known !== undefined) return known;
  const join = sharedReaders<true, true>(() => RAN, { server: name });
  readers.set(name, join);
  return join;
}
