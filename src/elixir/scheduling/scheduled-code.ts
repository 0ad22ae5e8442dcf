/**
 * The code of a node on which a seeded schedule decides the order of shared operations.
 *
 * A process may pause before a shared operation, a `receive`, a server's reply and its own exit. Messages
 * still arrive at once and in order, so every run is one in which the BEAM has preempted its processes at those points.
 * The schedule also orders the timers, and the signals of an exit.
 * A process that has run none of the user's code does not pause, so the library's own servers need not be free of races.
 *
 * A schedule's pauses are shorter than a millisecond, so a test that waits with `Process.sleep(1)` still lets the other
 * processes finish.
 */

/**
 * A schedule can hold a process back before it sends, receives, spawns, links, monitors, traps exits, sets a timer, calls,
 * casts, replies or exits; before an operation on ETS, `:persistent_term`, `:atomics`, `:counters`, a Registry, a
 * registered name, a file or the application environment; and before a supervisor or a Registry reacts to an exit.
 *
 * @difference ExUnit
 */

/**
 * Under a third of the seeds, the `DOWN` and `EXIT` messages of an exit can be late, so that other senders overtake them.
 * As on the BEAM, the name and the tables go first, then the `EXIT`s, then the `DOWN`s, and `Process.alive?` is false only
 * after all have arrived. An exit signal that kills is never late, and a supervisor or a Registry is told as early as
 * possible.
 *
 * @difference ExUnit
 */

import {
  andThen,
  type Blocking,
  type Code,
  type Context,
  createCode,
  exitReasonOf,
  isTagged,
  type Module,
  type Node,
  type Process,
  type ProcessFunction,
  Raise,
  SIGNAL,
  type Term,
  type Timing,
  timerLeadUs,
} from "#beam/kernel/index.ts";
import { type From, replyTo, serverModuleOf } from "#beam/otp/index.ts";
import { NATIVE_MODULES } from "../natives/all.ts";
import { deleteStored, dictionaryOf, putStored, storedAt } from "../runtime/dictionary.ts";
import { context, currentStack } from "../runtime/errors.ts";
import { CALLS_MAX, ELIXIR, enter, takeWait } from "../runtime/execution.ts";
import { MACHINE, type Code as Native, type Scheduler, SUSPEND, waitFor } from "../runtime/machine.ts";
import type { Program } from "../runtime/modules.ts";
import { NO_NAME } from "../runtime/node-names.ts";
import { createElixirCode } from "../runtime/processes.ts";
import { beginWork, chargeWork } from "../runtime/work.ts";
import { moduleText, type Tuple } from "../terms/kinds.ts";
import { FAILURE, type Operation, type OperationLog } from "./operation-log.ts";
import {
  drawPause,
  extendBurst,
  hashOf,
  type Point,
  putSchedule,
  SCHEDULE_TABLE,
  scheduleOf,
  scheduleOn,
} from "./policies.ts";
import { TICK_US, tickAfter } from "./timers.ts";

/**
 * Shared operations after which a test fails as an endless loop.
 *
 * @limit Elixir
 */
const OPERATIONS_MAX = 3_000_000;
/**
 * Shared operations of a test that are listed. Describing one costs far more than making it.
 *
 * @limit Elixir
 */
const LOGGED_OPERATIONS_MAX = 50_000;
/** `{from, reply}` in the dictionary of a server that stops with a reply. */
const LAST_REPLY = "$last_reply";

const NAMES = new Map<Native, string>(
  NATIVE_MODULES.toReversed().flatMap(({ name, blocking = {} }) =>
    Object.entries(blocking).map(
      ([key, code]) => [code, `${moduleText(name)}.${key.split("/")[0]}`] as const,
    ),
  ),
);

type Callback = (ctx: Context, ...args: Term[]) => Term | Blocking<Term>;

/** Goes on with `next` after a pause that belongs to no line. */
const afterPause = (ctx: Context, name: string, next: () => Term | Blocking<Term>): Blocking<Term> =>
  andThen<unknown, Term>(() => drawPause(ctx, scheduleOf(ctx), { name, at: null }), next);

class SeededScheduler implements Scheduler {
  private readonly log: OperationLog | undefined;

  constructor(log: OperationLog | undefined) {
    this.log = log;
  }

  note(ctx: Context, operation: Operation): void {
    if (this.log === undefined) return;
    const { watched, operations } = scheduleOf(ctx);
    // What cleans up after a failure has not caused it, and would push the cause out of sight.
    if (watched?.hasFailed === true) return;
    if (operations > LOGGED_OPERATIONS_MAX && operation.name !== FAILURE) return;
    // The log runs Elixir code, which must not find the operation's wait.
    const wait = takeWait();
    enter(ctx);
    this.log(ctx, { ...operation, areSignalsLate: lateNoticesUs(ctx) > 0 }, watched);
    MACHINE.wait = wait;
  }

  noteFailure(ctx: Context, failure: Tuple): void {
    if (this.log === undefined) return;
    this.note(ctx, { name: FAILURE, args: failure, at: null });
    const schedule = scheduleOf(ctx);
    if (schedule.watched !== null)
      putSchedule(ctx, { ...schedule, watched: { ...schedule.watched, hasFailed: true } });
  }

  operate(native: Native | string, args: Tuple, perform: () => Term): Term {
    const { at } = MACHINE;
    if (at === null) return perform();
    const name = typeof native === "string" ? native : (NAMES.get(native) ?? "");
    const logged = (): Term => this.perform({ name, args, at }, perform);
    return this.after(this.pause({ name, at }), logged);
  }

  receive(wait: (ctx: Context) => Blocking<Term>): Term {
    const { at } = MACHINE;
    if (at === null) return waitFor(wait);
    const pause = this.pause({ name: "receive", at });
    return waitFor((ctx) =>
      andThen<Term, Term>(
        () =>
          andThen<unknown, Term>(
            () => pause,
            () => wait(ctx),
          ),
        (found) => {
          this.note(ctx, { name: "receive", args: [], result: (found as Tuple | null)?.[0], at });
          return found;
        },
      ),
    );
  }

  clockAheadUs(): number {
    return readClock(context());
  }

  readonly lateNoticesUs = lateNoticesUs;

  /** Before an operation of the user's code. */
  private pause(point: Point): Blocking<void> | undefined {
    const ctx = context();
    const schedule = scheduleOf(ctx);
    const { watched, operations } = schedule;
    if (watched !== null && operations - watched.operationsBefore === OPERATIONS_MAX)
      ctx.send(watched.runner, ["endless_loop", currentStack()]);
    if (operations === LOGGED_OPERATIONS_MAX)
      this.note(ctx, { name: "(later operations are not listed)", args: [], at: null });
    return drawPause(ctx, schedule, point);
  }

  private perform(operation: Operation, perform: () => Term): Term {
    if (this.log === undefined) return perform();
    try {
      const result = perform();
      this.note(context(), { ...operation, result: result === SUSPEND ? undefined : result });
      return result;
    } catch (thrown) {
      if (thrown instanceof Raise) this.note(context(), { ...operation, hasRaised: true });
      throw thrown;
    }
  }

  private after(pause: Blocking<void> | undefined, perform: () => Term): Term {
    if (pause === undefined) return perform();
    const { at } = MACHINE;
    return waitFor(function* (ctx) {
      yield* pause;
      enter(ctx);
      MACHINE.at = at;
      beginWork();
      const result = perform();
      chargeWork(ctx, 0);
      const wait = takeWait();
      return wait === undefined ? result : yield* wait(ctx);
    });
  }
}

/** An exit frees the name and the tables of a process, so others may run first. */
function withExitPoint(run: ProcessFunction, scheduler: SeededScheduler): ProcessFunction {
  return (ctx: Context, ...args: Term[]) => {
    const leave = (reason: Term, raised?: Raise): Blocking<Term> => {
      const { at } = MACHINE;
      const isTask = storedAt(ctx, dictionaryOf(ctx.self), "$callers") !== undefined;
      return afterPause(ctx, "exit", () => {
        if (at !== null && !(isTask && reason === "normal"))
          scheduler.note(ctx, { name: "exit", args: [reason], at });
        if (raised !== undefined) throw raised;
        return undefined;
      });
    };
    return andThen<Term, Term>(
      () => (run as Callback)(ctx, ...args),
      (next) => next ?? leave("normal"),
      (raised) => leave(exitReasonOf(raised), raised),
    ) as never;
  };
}

/** The engine sends a server's reply, and ends a server that stops with a reply in the same step. */
function withReplyPoints(module: Module, scheduler: SeededScheduler): Module {
  const { handleCall, terminate } = module.callbacks as Record<"handleCall" | "terminate", Callback>;
  const reply = (ctx: Context, from: Term, result: Term): Term | Blocking<Term> => {
    const { at } = MACHINE;
    const isLast = isTagged(result, "stop") && result.length === 4;
    if (!isLast && !isTagged(result, "reply")) return result;
    if (isLast) putStored(ctx, dictionaryOf(ctx.self), LAST_REPLY, [from, result[2]]);
    return afterPause(ctx, "reply", () => {
      scheduler.note(ctx, { name: "reply", args: [result[isLast ? 2 : 1]], at });
      return isLast ? result.toSpliced(2, 1) : result;
    });
  };
  const leave = (ctx: Context, reason: Term, raised?: Raise): Blocking<Term> => {
    const last = deleteStored(ctx, dictionaryOf(ctx.self), LAST_REPLY) as Tuple | undefined;
    if (last !== undefined) replyTo(ctx, last[0] as From, last[1]);
    return afterPause(ctx, "exit", () => {
      scheduler.note(ctx, { name: "exit", args: [reason], at: null });
      if (raised !== undefined) throw raised;
      return "ok";
    });
  };
  const callbacks = {
    ...module.callbacks,
    handleCall: (ctx: Context, request: Term, from: Term, state: Term) =>
      andThen<Term, Term>(
        () => handleCall(ctx, request, from, state),
        (result) => reply(ctx, from, result),
      ),
    terminate: (ctx: Context, reason: Term, ...rest: Term[]) =>
      andThen<Term, Term>(
        () => terminate(ctx, reason, ...rest),
        () => leave(ctx, reason),
        (raised) => leave(ctx, exitReasonOf(raised), raised),
      ),
  };
  return { ...module, callbacks };
}

/** A supervisor may be late to restart a child, and a registry to forget a process. */
function withLateReaction(module: Module): Module {
  const { handleInfo } = (module.callbacks ?? {}) as { readonly handleInfo?: Callback };
  if (handleInfo === undefined) return module;
  const late: Callback = (ctx, ...args) => afterPause(ctx, "reaction", () => handleInfo(ctx, ...args));
  return { ...module, callbacks: { ...module.callbacks, handleInfo: late } };
}

/** With a `log`, the run has the same order, and tells its operations. */
export function createScheduledCode(program: Program, log?: OperationLog): Code {
  const scheduler = new SeededScheduler(log);
  const servers = new Map<string, Module | undefined>();
  const scheduled = (elixir: Module): Module => ({
    ...elixir,
    timing: SEEDED_TIMING,
    nodeName: NO_NAME,
    functions: {
      ...elixir.functions,
      resume: withExitPoint(elixir.functions?.["resume"] as ProcessFunction, scheduler),
    },
    findModule(name) {
      const found = servers.has(name) ? undefined : elixir.findModule?.(name);
      if (found !== undefined) servers.set(name, withReplyPoints(found, scheduler));
      return servers.get(name);
    },
  });
  const cluster = { clusterNames: [NO_NAME], startsNodes: true };
  const modules = [...createElixirCode({ program, callsMax: CALLS_MAX, scheduler, ...cluster }).values()];
  return createCode(modules.map((one) => (one.name === ELIXIR ? scheduled(one) : withLateReaction(one))));
}

// What a schedule decides besides pauses: the order of timers that are due in one millisecond, and how late the EXIT and DOWN
// messages of an exiting process are. The BEAM promises neither.
//
// Invariants
// - The timers of one process fire in the order in which it set them, and no timer leaves its millisecond.
// - Signals from one process to another keep their order. So does the `noproc` that answers for a dead process.
// - No DOWN arrives before an EXIT of the same exit, because the BEAM serves a process's links before its monitors.
// - An exit signal that kills is never late, and a supervisor or a registry is told as early as possible.

/** Rows of the schedule's table. */
const [READING_ROW, LAST_NOTICE_ROW, LATE_EXIT_ROW] = [1, 2, 3];

/** The longest delay of an EXIT of the last process that had a late one. */
type LateExit = readonly [serial: number, delayUs: number];

/** The last reading was `lastUs + skippedUs`. Whole milliseconds are skipped, so that many readings do not delay timers. */
type Reading = readonly [lastUs: number, skippedUs: number];
const NO_READING: Reading = [-1, 0];

/** Timers that are a few µs apart overlap with each other's pauses. Those further apart run one after the other. */
const TIMER_SPREADS_US = [2, 4, 4, 64];
/** From less than one pause to several of the longest. */
const NOTICE_DELAYS_US = [0, 0, 4, 16, 100];
/** The other seeds deliver each signal at once, as the BEAM nearly always does. */
const LATE_NOTICES_PERIOD = 3;

/** How long it takes until every late EXIT and DOWN has arrived. */
function lateNoticesUs(ctx: Context): number {
  const lastUs = ctx.tableExists(SCHEDULE_TABLE) ? ctx.tableGet(SCHEDULE_TABLE, LAST_NOTICE_ROW) : undefined;
  return lastUs === undefined ? 0 : Math.max(0, (lastUs as number) + 1 - ctx.now());
}

/** Returns how far this reading is ahead of the node's clock. No two readings are equal, because tests rely on that. */
function readClock(ctx: Context): number {
  if (!ctx.tableExists(SCHEDULE_TABLE)) scheduleOf(ctx);
  const [lastUs, skippedUs] = (ctx.tableGet(SCHEDULE_TABLE, READING_ROW) ?? NO_READING) as Reading;
  const nowUs = ctx.now() + Math.floor(ctx.leadUs());
  const aheadUs = Math.max(0, lastUs + 1 - nowUs);
  const restUs = aheadUs % TICK_US;
  ctx.tablePut(SCHEDULE_TABLE, READING_ROW, [nowUs + restUs, skippedUs + aheadUs - restUs]);
  return skippedUs + aheadUs;
}

const rowOn = (node: Node, row: number): unknown => node.tables.get(SCHEDULE_TABLE)?.get(row);

function isEngineServer(process: Process): boolean {
  return serverModuleOf(process)?.startsWith("Elixir.") === false;
}

const SEEDED_TIMING: Timing = {
  timerUs(node, process, us) {
    const nowUs = node.localUs(node.spentUs);
    const [lastUs] = (rowOn(node, READING_ROW) ?? NO_READING) as Reading;
    const dueUs = tickAfter(Math.max(nowUs, lastUs - timerLeadUs(node)) + us);
    const salt = scheduleOn(node)?.salt ?? 0;
    const spreadUs = TIMER_SPREADS_US[hashOf(salt, 0, "timers") % TIMER_SPREADS_US.length] as number;
    return dueUs - nowUs + (hashOf(salt ^ (dueUs / TICK_US), process.pid.serial) % spreadUs);
  },

  noticeUs(node, to, from, kind) {
    const salt = scheduleOn(node)?.salt;
    if (salt === undefined || hashOf(salt, 0, "notices") % LATE_NOTICES_PERIOD !== 0) return undefined;
    const lastUs = (rowOn(node, LAST_NOTICE_ROW) ?? -1) as number;
    if (from === undefined) return lastUs < node.nowUs ? undefined : lastUs - node.nowUs;
    const isExit = kind === SIGNAL.broken_link;
    const isPrompt = isEngineServer(to) || (isExit && !to.trapExit);
    const drawnUs = NOTICE_DELAYS_US[
      hashOf(salt ^ from.serial, to.pid.serial) % NOTICE_DELAYS_US.length
    ] as number;
    const ownUs = !isPrompt && drawnUs > 0 && extendBurst(node, drawnUs) ? drawnUs : 0;
    const [serial, exitUs] = (rowOn(node, LATE_EXIT_ROW) ?? [-1, 0]) as LateExit;
    const longestUs = Math.max(ownUs, serial === from.serial ? exitUs : 0);
    const delayUs = isExit ? ownUs : longestUs;
    if (delayUs === 0) return undefined;
    const table = node.tables.get(SCHEDULE_TABLE);
    if (isExit) table?.put(LATE_EXIT_ROW, [from.serial, longestUs]);
    table?.put(LAST_NOTICE_ROW, Math.max(lastUs, node.nowUs + delayUs));
    return delayUs;
  },
};
