/** The `ctx` of a TypeScript solution: a frozen object with the system calls that a user's process has, and nothing else. */

import type { Context } from "../../../engine/kernel/index.ts";

type AnyFunction = (...args: unknown[]) => unknown;

/** These tell the lab's secrets, lead to the lab's own code, write what the checks count, or serve the Elixir runtime. */
type Withheld = "seed" | "code" | "observe" | "reportOutcome" | "tellDistribution" | "compute" | "leadUs";

const FIELDS = ["self", "node", "nodeName", "clusterNames", "nodeIncarnation", "schedulers"] as const;
const SYSTEM_CALLS = [
  ...(["now", "systemTimeUs", "hasDefect", "condition", "draw", "drawBetween", "spend", "emit"] as const),
  ...(["send", "cast", "request", "exit", "link", "unlink", "monitor", "demonitor", "trapExit"] as const),
  ...(["spawn", "spawnMonitor", "isAlive", "processes", "processInfo", "setLabel", "parent"] as const),
  ...(["register", "unregister", "whereis", "registered", "makeRef", "alias", "unalias"] as const),
  ...(["sendAfter", "startTimer", "cancelTimer", "readTimer", "connectedNodes", "monitorNodes"] as const),
  ...(["tableNew", "tableGet", "tableHas", "tablePut", "tablePutNew", "tableAppend", "tableDelete"] as const),
  ...(["tableEntries", "tableSize", "tableExists", "tableNames", "tableOwner", "tableDrop"] as const),
  ...(["tableGiveAway", "tableSetHeir"] as const),
  ...(["diskGet", "diskPut", "diskDelete", "diskIsSynced", "diskIsDelayed"] as const),
];

/** A negative time would let a solution's timers and disk writes finish in the past. */
export function requireWorkTime(us: unknown): void {
  if (!Number.isFinite(us) || (us as number) < 0) throw new Error("work takes a time in µs, 0 or more");
}

/** A new member of `Context` does not compile here until it is either listed or withheld. */
export function createSolutionContext(
  ctx: Context,
  expose: (call: AnyFunction, isSystemCall: boolean) => AnyFunction,
): Omit<Context, Withheld> {
  const own = {} as Pick<Context, (typeof FIELDS)[number] | (typeof SYSTEM_CALLS)[number]>;
  for (const name of FIELDS) Object.defineProperty(own, name, { get: expose(() => ctx[name], false) });
  for (const name of SYSTEM_CALLS) {
    const call: AnyFunction = (...args) => {
      if (name === "spend") requireWorkTime(args[0]);
      return Reflect.apply(ctx[name], ctx, args);
    };
    Object.defineProperty(own, name, { value: expose(call, true) });
  }
  return Object.freeze(own);
}
