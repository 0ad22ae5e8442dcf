/** When a crash is over: its processes have started again, and a lookup finds them. Every page takes that time from here. */

import type { Pid } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import type { Holding } from "../run/ownership-log.ts";
import { type Exit, liveProcess } from "./crash.ts";

/** A registered name that a crash left without a holder. */
export interface LostName {
  /** The process that lost it. */
  readonly pid: Pid;
  readonly lostUs: number;
  /** When it was registered again; null until then. */
  readonly backUs: number | null;
}

/** Those of these names that a restarted process had, or that a living one lost with a registry's table. */
export function listLostNames<Name extends { readonly holdings: readonly Holding[] }>(
  world: World,
  exits: readonly Exit[],
  names: readonly Name[],
): readonly (LostName & { readonly of: Name })[] {
  const byPid = new Map(exits.map((exit) => [exit.pid, exit]));
  const [first, last] = [exits[0], exits.at(-1)] as [Exit, Exit];
  const isLostInCrash = ({ pid, end }: Holding): boolean =>
    end?.cause === "table_lost"
      ? end.node === first.pid.node && first.atUs <= end.atUs && end.atUs <= last.atUs
      : end !== undefined && end.atUs >= first.atUs && byPid.has(pid);
  return names.flatMap((name) => {
    const lost = name.holdings.find(isLostInCrash);
    if (lost?.end === undefined) return [];
    const { step, atUs: lostUs } = lost.end;
    const exit = byPid.get(lost.pid);
    const heir = exit === undefined ? lost.pid : exit.successor?.pid;
    const back = name.holdings.find(({ pid, start }) => pid === heir && start.step >= step)?.start;
    const isAwaited = exit === undefined && name.holdings.at(-1) === lost && liveProcess(world, lost.pid);
    return back || isAwaited ? { of: name, pid: lost.pid, lostUs, backUs: back?.atUs ?? null } : [];
  });
}

/** The time of the last start or registration so far. */
export function findBackUs(exits: readonly Exit[], names: readonly LostName[]): number {
  const timesUs = [...exits.map(({ successor }) => successor?.atUs), ...names.map(({ backUs }) => backUs)];
  return timesUs.reduce((last: number, us) => Math.max(last, us ?? 0), 0);
}
