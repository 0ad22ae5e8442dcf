/**
 * How long a process pauses before a shared operation. Each seed has one policy, because each finds other races.
 *
 * A pause never changes what a timer sees by more than `BURST_US`. A burst is the activity between two moments at which no
 * process is pausing. Once its time is used up, a process pauses by letting the other ready processes run, in no time.
 */

/**
 * The seed chooses how processes are held back: they take turns, pause at random, have priorities that change at a few
 * points, are slow at some lines or at writes, or are preempted rarely. The pauses between two idle moments add up to at
 * most {@value BURST_US}. Beyond that, {@value TICK_OPERATIONS} operations take 1 µs or more.
 * No two readings of the clock are equal.
 *
 * @difference ExUnit
 */

import { createLanes, mix, mixString } from "#beam/base/index.ts";
import { type Blocking, type Context, type Node, type Pid, type Term, work } from "#beam/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";
import { keywordValue } from "../terms/lists.ts";

/** Less than the millisecond by which the BEAM's own timers may be late. */
const BURST_US = 500;
const ROUNDS_MAX = 12;
/** A longer burst is a stress test or a busy wait. It pauses rarely, which keeps it fast. */
const DENSE_OPERATIONS = 2_000;
/**
 * So that a busy wait sees time pass, one in so many operations of a burst takes time, more the longer the burst lasts.
 * It lasts at least until the work so far has ended. If the kernel made up for that work, a new burst would begin.
 */
const TICK_OPERATIONS = 64;

export const SCHEDULE_TABLE = "$schedule";

type Watched = {
  readonly pid: Pid;
  readonly label: string;
  readonly runner: Pid;
  readonly operationsBefore: number;
  /** It has failed, or cleans up after a failure. Only a run with a log sets this. */
  readonly hasFailed?: boolean;
};

/** It is in a table of the node, so that it is rewound with the run. */
export type Schedule = {
  readonly policy: number;
  readonly salt: number;
  readonly changingSalt: number;
  readonly burstBeganUs: number;
  /** When the longest pause so far ends. */
  readonly burstEndsUs: number;
  readonly burstOperations: number;
  /** What the runner waits for: a test or a callback. */
  readonly watched: Watched | null;
  /** The line of its last operation. */
  readonly watchedAt: Term;
  /** Those of the user's code, in all processes. */
  readonly operations: number;
};

/** A scheduling point. */
export interface Point {
  /** Of the operation. */
  readonly name: string;
  /** The user's line, or null for a point that the engine's code reaches. */
  readonly at: Term;
}

interface Choice {
  readonly point: Point;
  readonly self: Pid;
  /** 32 bits that are new at each point. */
  readonly random: number;
  /** Drawn once, and drawn again at a few points. */
  readonly salt: number;
  readonly changingSalt: number;
}

/** The result is in µs or rounds. Undefined is no pause at all. */
type Policy = (choice: Choice) => number | undefined;

/** Starting a task takes several of these, so pausing at them keeps tasks from overlapping. */
const SIGNALLING = /spawn|send|receive|monitor|link|alias|exit/;
const WRITING = /insert|put|update|delete|erase|take|register|add|sub|exchange|cast/;

/** Each is longer than a few of the one before, so that one process can be many operations behind. */
const PAUSES = [undefined, undefined, undefined, 1, 1, 3, 9, 27];

export function hashOf(salt: number, number: number, text = ""): number {
  const lanes = createLanes(salt);
  mixString(lanes, text);
  for (const word of [number, salt]) mix(lanes, word);
  return (lanes[0] as number) >>> 8;
}

const anyPause: Policy = ({ random }) => PAUSES[random % PAUSES.length];

const exceptSignals =
  (policy: Policy): Policy =>
  (choice) =>
    SIGNALLING.test(choice.point.name) ? undefined : policy(choice);

/** Stops a process at one in `period` operations until the others have blocked. Otherwise it is not interrupted. */
const preempting =
  (period: number): Policy =>
  ({ random }) =>
    random % period === 0 ? 1 + ((random >>> 8) % 12) : undefined;

/** As in PCT (Burckhardt et al., 2010), each process has a priority, and the priorities change at a few points. */
const byPriority: Policy = ({ self, changingSalt }) =>
  PAUSES[hashOf(changingSalt, self.serial) % PAUSES.length];

/** A third of the operations in the source are slow, however often and by whomever they are made. */
const byLine: Policy = ({ point: { name, at }, random, salt }) => {
  const line = at === null ? 0 : (keywordValue((at as Tuple)[3], "line") as number);
  return hashOf(salt, line, name) % 3 === 0 && random % 4 > 0 ? 1 + ((random >>> 8) % 16) : undefined;
};

/** Puts reads between two writes of another process. */
const slowWrites: Policy = ({ point, random }) => {
  if (WRITING.test(point.name)) return 4;
  return random % 2 === 0 ? 3 + ((random >>> 8) % 7) : undefined;
};

const POLICIES: readonly Policy[] = [
  // In turns, so that all processes read before any writes.
  exceptSignals(() => 1),
  exceptSignals(anyPause),
  anyPause,
  byPriority,
  byLine,
  byLine,
  exceptSignals(slowWrites),
  exceptSignals(slowWrites),
  preempting(3),
  preempting(10),
];

const PRIORITY_CHANGE_PERIOD = 8;

export function scheduleOf(ctx: Context): Schedule {
  if (!ctx.tableNew(SCHEDULE_TABLE, { access: "public", outlivesOwner: true }))
    return ctx.tableGet(SCHEDULE_TABLE, 0) as Schedule;
  const burst = { burstBeganUs: 0, burstEndsUs: 0, burstOperations: 0 };
  const [policy, salt] = [ctx.drawBetween("schedule", 0, POLICIES.length - 1), ctx.draw("schedule")];
  return putSchedule(ctx, {
    policy,
    salt,
    changingSalt: salt,
    ...burst,
    watched: null,
    watchedAt: null,
    operations: 0,
  });
}

/** Undefined before the first scheduling point. */
export function scheduleOn(node: Node): Schedule | undefined {
  return node.tables.get(SCHEDULE_TABLE)?.get(0) as Schedule | undefined;
}

/** For an observer. */
export function operationsOn(node: Node): number {
  return scheduleOn(node)?.operations ?? 0;
}

/** Counts a delay that is no process's pause towards the burst. False if the burst has no time left for it. */
export function extendBurst(node: Node, delayUs: number): boolean {
  const before = scheduleOn(node) as Schedule;
  const [nowUs, endsUs] = [node.nowUs, node.nowUs + delayUs];
  const burst = nowUs > before.burstEndsUs ? { ...before, burstBeganUs: nowUs, burstOperations: 0 } : before;
  if (endsUs > burst.burstBeganUs + BURST_US) return false;
  node.tables.get(SCHEDULE_TABLE)?.put(0, { ...burst, burstEndsUs: Math.max(burst.burstEndsUs, endsUs) });
  return true;
}

export function putSchedule(ctx: Context, schedule: Schedule): Schedule {
  ctx.tablePut(SCHEDULE_TABLE, 0, schedule);
  return schedule;
}

function* rounds(count: number): Blocking<void> {
  for (let round = 0; round <= count; round++) yield* work(0);
}

/** Draws the running process's next pause, if it has one. */
export function drawPause(ctx: Context, before: Schedule, point: Point): Blocking<void> | undefined {
  const { policy, salt, watched } = before;
  const { at } = point;
  const [nowUs, random] = [ctx.now(), ctx.draw("schedule")];
  const isNewBurst = nowUs > before.burstEndsUs;
  const burstBeganUs = isNewBurst ? nowUs : before.burstBeganUs;
  const count = isNewBurst ? 1 : before.burstOperations + 1;
  const changingSalt = (random >>> 16) % PRIORITY_CHANGE_PERIOD === 0 ? random : before.changingSalt;
  const isConsidered = count <= DENSE_OPERATIONS || random >>> 28 === 0;
  const drawn = isConsidered
    ? (POLICIES[policy] as Policy)({ point, self: ctx.self, random, salt, changingSalt })
    : undefined;
  const tickUs =
    count % TICK_OPERATIONS === 0 ? Math.max(1 + Math.min(63, count >> 15), Math.floor(ctx.leadUs())) : 0;
  const pauseUs = drawn && nowUs + drawn <= burstBeganUs + BURST_US ? drawn : tickUs;
  putSchedule(ctx, {
    policy,
    salt,
    changingSalt,
    burstBeganUs,
    burstEndsUs: Math.max(before.burstEndsUs, nowUs + pauseUs),
    burstOperations: count,
    watched,
    watchedAt: at !== null && ctx.self === watched?.pid ? at : before.watchedAt,
    operations: before.operations + Number(at !== null),
  });
  if (pauseUs > 0) return work(pauseUs);
  return drawn === undefined ? undefined : rounds(Math.min(drawn, ROUNDS_MAX));
}
