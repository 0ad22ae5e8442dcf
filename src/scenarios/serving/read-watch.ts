/** The request that the clients repeat, and the answer to show for it. */

import type { Node } from "#beam/kernel/index.ts";
import type { TimedAnswer } from "./model/watch.ts";
import { readClient } from "./read-clients.ts";
import { readRegistry } from "./readings.ts";

const RECENT_US = 2_000_000;

export interface WatchReading {
  readonly number: number;
  readonly text: string;
  readonly startedUs: number;
  /** The first answer that succeeded. */
  readonly first: TimedAnswer | undefined;
  /**
   * The newest answer if it failed, and otherwise the newest of the highest version that has answered lately and was not
   * rolled back. The stable version and the canary answer in turn, and the newest answer alone would flicker between them.
   */
  readonly shown: TimedAnswer | undefined;
}

export function readWatch(nodes: readonly Node[]): WatchReading | undefined {
  const watch = readClient(nodes)?.watch;
  if (watch === undefined) return undefined;
  const { number, text, startedUs, answers } = watch;
  const first = watch.first ?? undefined;
  const last = answers.at(-1);
  if (last?.response.status !== 200) return { number, text, startedUs, first, shown: last };
  const withdrawn = readRegistry(nodes)?.history.filter(({ status }) => status === "rolled_back") ?? [];
  const rank = ({ attempts }: TimedAnswer): number => {
    const version = attempts.at(-1)?.version ?? 0;
    return withdrawn.some((one) => one.version === version) ? 0 : version;
  };
  const recent = answers.filter(
    ({ atUs, response }) => response.status === 200 && last.atUs - atUs < RECENT_US,
  );
  return { number, text, startedUs, first, shown: recent.sort((a, b) => rank(a) - rank(b)).at(-1) };
}
