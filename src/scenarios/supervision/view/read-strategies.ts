/** The three supervisors that differ only in their strategy, each with what its last restart did to its children. */

import { isOwnExit } from "#analysis/crash/own-exit.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { readTree, type TreeRow } from "#beam/world/read-tree.ts";

export interface StrategyChild {
  readonly id: string;
  /** Null while it has no process. */
  readonly pid: string | null;
  /** In the last restart. */
  readonly fate: "kept" | "crashed" | "stopped";
  /** The jobs that its process has done. */
  readonly count: number | null;
}

export interface StrategyTree {
  readonly strategy: string;
  readonly isRunning: boolean;
  /** When the last restart began; null before the first. */
  readonly atUs: number | null;
  /** Set if the last restart was that of the supervisor itself. */
  readonly ownExit: "gave up" | "crashed" | null;
  readonly children: readonly StrategyChild[];
}

type Exit = DomainEvent<"otp.child_terminated">;

const STRATEGIES = ["one_for_one", "one_for_all", "rest_for_one"];
const WORKERS = ["a", "b", "c"];

export function readStrategies(run: Run): readonly StrategyTree[] {
  const [node] = run.world.nodes;
  const rows = node?.up ? readTree(node).rows : [];
  const exits = eventsOfNames(run.domain, "otp.child_terminated");
  return STRATEGIES.map((strategy) => {
    const row = rows.find(({ label, depth }) => label === strategy && depth === 2);
    const own = exits.filter(({ data }) => data.supervisor === row?.process?.pid);
    const first = own.findLastIndex((exit) => isOwnExit(run, exit));
    const restart = first < 0 ? [] : own.slice(first);
    const lastExit = restart.length === 0 ? row?.child?.lastExit : undefined;
    // The log may have forgotten the restarts since then, which the children still count.
    const isReplaced =
      lastExit !== undefined && !row?.supervisor?.children.some(({ restarts }) => restarts > 0);
    const childOf = (id: string): StrategyChild => {
      const process = childRow(rows, row, id)?.process;
      const fate = isReplaced ? "stopped" : fateIn(restart, id);
      return { id, pid: process?.pid.toString() ?? null, fate, count: countOf(process) };
    };
    return {
      strategy,
      isRunning: row?.process !== undefined,
      atUs: restart[0]?.atUs ?? (isReplaced ? lastExit.atUs : null),
      ownExit: isReplaced ? (lastExit.reason === "shutdown" ? "gave up" : "crashed") : null,
      children: WORKERS.map(childOf),
    };
  });
}

function childRow(rows: readonly TreeRow[], parent: TreeRow | undefined, id: string): TreeRow | undefined {
  return parent && rows.find(({ path }) => path === `${parent.path}/${id}`);
}

function fateIn(restart: readonly Exit[], id: string): StrategyChild["fate"] {
  const index = restart.findIndex(({ data }) => data.id === id);
  return index < 0 ? "kept" : index === 0 ? "crashed" : "stopped";
}

/** The workers of one scenario keep just the number, and those of the other a map. */
function countOf(process: Process | undefined): number | null {
  const state = process && (serverStateOf(process)?.state as number | { readonly done: number } | undefined);
  return typeof state === "object" ? state.done : (state ?? null);
}
