/** Finds a supervised process that has kept crashing since a fault. Its restarts are no recovery. */

import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { CrashCount } from "../run/crash-counts.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import type { ResponseOf } from "./incident.ts";
import type { TakenAction } from "./taken-action.ts";

export type CrashLoop = ResponseOf<"crash_loop">;

/** On one node. A fault that crashes a process once on each node is no loop. */
const CRASHES_MIN = 3;
/** A loop is over after this time without a crash, or after twice its mean interval if that is longer. */
const CALM_US = SECOND_US;

const countAll = (counts: readonly CrashCount[]): number => sumBy(counts, ({ count }) => count);

/** Of several, it gives the one with the most crashes. */
export function findCrashLoop(run: Run, fault: TakenAction): CrashLoop | undefined {
  if (fault.role !== "fault") return undefined;
  const { note, endedUs, endedBy } = fault;
  // What follows a later action is this fault's only while it stands, or if that action is its cure.
  const counts = run.actionEffects
    .filter(
      ({ note: { number, record } }) =>
        number === note.number ||
        number === endedBy ||
        (record.atUs >= note.record.atUs && record.atUs < endedUs),
    )
    .flatMap(({ crashes = [] }) => crashes)
    .filter(({ firstUs }) => firstUs >= note.record.atUs && firstUs <= endedUs + CALM_US);
  return listCrashLoops(counts, [note, ...fault.later], run.world.nowUs)[0];
}

/** The loop with the most crashes comes first. `notes` are the actions of the same time. */
export function listCrashLoops(
  counts: readonly CrashCount[],
  notes: readonly InputNote[],
  nowUs: number,
): readonly CrashLoop[] {
  // A user who kills a process three times has caused no loop.
  const countKills = ({ node, process }: CrashCount): number =>
    notes.filter((one) => one.killed?.node === node && one.processLabel === process).length;
  const isLoop = (own: readonly CrashCount[]): boolean =>
    own.some((one) => countAll(own.filter(({ node }) => node === one.node)) - countKills(one) >= CRASHES_MIN);
  return [...Map.groupBy(counts, ({ process }) => process)]
    .filter(([, own]) => isLoop(own))
    .map(([process, own]): CrashLoop => {
      const count = countAll(own);
      const lastUs = Math.max(...own.map((one) => one.lastUs));
      const durationUs = lastUs - Math.min(...own.map(({ firstUs }) => firstUs));
      const isOver = nowUs - lastUs >= Math.max(CALM_US, (2 * durationUs) / (count - 1));
      return { kind: "crash_loop", atUs: isOver ? lastUs : null, process, count, durationUs };
    })
    .sort((a, b) => b.count - a.count);
}
