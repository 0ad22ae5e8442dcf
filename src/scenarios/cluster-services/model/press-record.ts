/** What an observer records of shared-press: the writes that the press accepted, and the nodes' pauses. */

import type { Node } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import { PRESS, PRESS_NODE, type PressState, readPress } from "./press.ts";

export interface PressWrite {
  readonly atUs: number;
  readonly token: number;
  /** A larger token had been accepted before. */
  readonly isStale: boolean;
}

export interface Pause {
  readonly node: number;
  readonly fromUs: number;
  /** Null while it lasts. */
  readonly untilUs: number | null;
}

interface PressRecord {
  readonly state: PressState | undefined;
  readonly newest: number;
  readonly writes: readonly PressWrite[];
  readonly pauses: readonly Pause[];
}

/** Of pauses, and of writes. Stale writes are kept beyond that. */
const KEPT = 200;
const EMPTY: PressRecord = { state: undefined, newest: 0, writes: [], pauses: [] };

export function pressIn(nodes: readonly Node[]): PressState | undefined {
  const node = nodes[PRESS_NODE];
  const pid = node?.up ? node.names.get(PRESS) : undefined;
  const process = pid === undefined ? undefined : node?.find(pid);
  return process === undefined ? undefined : readPress(process);
}

/** Empty in other scenarios, whose measurement is something else. */
export function pressRecordIn({ scenario, measured }: World): PressRecord {
  return scenario.measure === recordPress && measured !== undefined ? (measured as PressRecord) : EMPTY;
}

/** The scenario's `measure`. */
export function recordPress(world: World): PressRecord {
  const { nodes, nowUs } = world;
  let record = pressRecordIn(world);
  const state = pressIn(nodes);
  if (state !== undefined && state !== record.state) {
    const { token, sheets } = state;
    // A press that has just started has the token from its disk, and has printed nothing.
    const written = sheets === 0 ? [] : [{ atUs: nowUs, token, isStale: token < record.newest }];
    record = {
      ...record,
      state,
      newest: Math.max(record.newest, token),
      writes: [...record.writes, ...written].filter(
        ({ isStale }, i, all) => isStale || i >= all.length - KEPT,
      ),
    };
  }
  for (const { index, up, paused } of nodes) {
    const open = record.pauses.find(({ node, untilUs }) => node === index && untilUs === null);
    if ((up && paused) === (open !== undefined)) continue;
    const pause = open ? { ...open, untilUs: nowUs } : { node: index, fromUs: nowUs, untilUs: null };
    record = { ...record, pauses: [...record.pauses.filter((one) => one !== open), pause].slice(-KEPT) };
  }
  return record;
}
