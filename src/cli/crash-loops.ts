/** Finds the crash loops of an Elixir application that runs without the platform, and so has no incidents to tell them. */

import { type CrashLoop, listCrashLoops } from "#analysis/incident/crash-loop.ts";
import { describeCrashLoop } from "#analysis/incident/response-text.ts";
import { type CrashCount, withCrash } from "#analysis/run/crash-counts.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";

/** Crashes that lie further apart are no loop. It is a supervisor's default `max_seconds`. */
const GAP_MAX_US = 5 * SECOND_US;

/** Returns the function that lists the loops so far. The run's present listener of events keeps getting them. */
export function watchCrashLoops(run: Run): () => readonly CrashLoop[] {
  const { onDomainEvent } = run;
  const ended: CrashLoop[] = [];
  let counts: readonly CrashCount[] = [];
  const listLoops = (some: readonly CrashCount[]): readonly CrashLoop[] => {
    const fromUs = Math.min(...some.map(({ firstUs }) => firstUs));
    const toUs = Math.max(...some.map(({ lastUs }) => lastUs));
    const notes = run.notes.filter(({ record }) => fromUs - SECOND_US < record.atUs && record.atUs <= toUs);
    return listCrashLoops(some, notes, run.world.nowUs);
  };
  run.onDomainEvent = (event) => {
    onDomainEvent?.(event);
    if (event.name !== "otp.child_terminated") return;
    const recent = counts.filter(({ lastUs }) => event.atUs - lastUs <= GAP_MAX_US);
    const isOver = ({ process }: CrashCount): boolean => !recent.some((one) => one.process === process);
    ended.push(...listLoops(counts.filter(isOver)));
    counts = counts.filter((one) => !isOver(one));
    counts = withCrash(counts, event) ?? counts;
  };
  return () => [...ended, ...listLoops(counts)];
}

export function crashLoopLine(loop: CrashLoop): string {
  const end = loop.atUs === null ? "It goes on." : `It lasted until ${(loop.atUs / SECOND_US).toFixed(1)} s.`;
  return `crash loop: ${describeCrashLoop(loop)} ${end}`;
}
