/**
 * Task.Supervisor.async_stream: maps over a list with bounded concurrency, with results in input or completion order.
 *
 * As in Elixir, a separate process linked to the caller starts and monitors the tasks (`task-stream-watch.ts`); it traps
 * exits if the caller does. A linked task's crash or a missing supervisor therefore kills a caller that does not trap exits;
 * one that does sees a result or an exit from the call. On a timeout the remaining tasks are killed and the caller exits,
 * unless `onTimeout` says to kill only the late task.
 */

import {
  type Blocking,
  type Context,
  error,
  exit,
  isTagged,
  type Mfa,
  type Pid,
  type Ref,
  receive,
  receiveWithin,
  type Term,
} from "../../kernel/index.ts";
import { CALL_TIMEOUT_US } from "../gen-server/server-call.ts";
import type { ServerName } from "../gen-server/server-name.ts";
import { checkWork, TASK } from "./task.ts";
import { STREAM_EVENT, type StreamEvent, taskStreamModule } from "./task-stream-watch.ts";
import type { TaskOptions } from "./task-supervisor.ts";

export type StreamOptions = {
  /** Tasks at once, a positive integer; 8 by default. */
  readonly maxConcurrency?: number;
  /** Whether results are in input order. Default: true. */
  readonly ordered?: boolean;
  /** The timeout for each task. Default: 5 s. */
  readonly timeoutUs?: number;
  readonly onTimeout?: "exit" | "kill_task";
  /** Whether a task's crash kills the stream, and with it a caller that does not trap exits. */
  readonly link?: boolean;
};

export type StreamResult = readonly ["ok", Term] | readonly ["exit", Term];

/** One piece of work and the options of its task. */
export type StreamItem = { readonly work: Mfa; readonly options?: TaskOptions };

/** The stream's own process, and the caller's monitor of it, whose reference tags all its messages. */
type Watch = { readonly pid: Pid; readonly tag: Ref; readonly timeoutUs: number };

export function* taskStream(
  ctx: Context,
  sup: ServerName,
  items: readonly StreamItem[],
  options: StreamOptions = {},
): Blocking<readonly StreamResult[]> {
  const { maxConcurrency = 8, ordered = true, onTimeout = "exit" } = options;
  if (!Number.isInteger(maxConcurrency) || maxConcurrency <= 0)
    error(["argument_error", "maxConcurrency must be an integer greater than zero"]);
  for (const { work } of items) checkWork(work);
  const watch = startWatch(ctx, sup, options);
  const finished: (StreamResult | undefined)[] = [];
  const results: StreamResult[] = [];
  let next = 0;
  let places = maxConcurrency;
  while (results.length < items.length) {
    const item = items[next];
    if (item !== undefined && places > 0) {
      ctx.send(watch.pid, ["spawn", next, item.work, item.options ?? {}]);
      next++;
      places--;
      continue;
    }
    const [kind, position, result] = yield* nextEvent(ctx, watch);
    if (kind === "max_children") {
      yield* close(ctx, watch);
      error(["runtime_error", "max_children"]);
    }
    if (kind === "timed_out" && onTimeout === "exit") {
      yield* close(ctx, watch);
      exit(["timeout", [TASK, "stream", [watch.timeoutUs]]]);
    }
    places++;
    if (!ordered) results.push(result);
    else {
      finished[position] = result;
      for (let done = finished[results.length]; done !== undefined; done = finished[results.length])
        results.push(done);
    }
  }
  yield* close(ctx, watch);
  return results;
}

function startWatch(ctx: Context, sup: ServerName, options: StreamOptions): Watch {
  const { timeoutUs = CALL_TIMEOUT_US, link = false } = options;
  const traps = ctx.trapExit(true);
  ctx.trapExit(traps);
  const how = { link, traps, timeoutUs };
  const pid = ctx.spawn([taskStreamModule.name, "watch", [ctx.self, sup as Term, how]], {
    link: true,
    label: "stream",
  });
  const tag = ctx.monitor(pid);
  ctx.send(pid, ["begin", tag]);
  return { pid, tag, timeoutUs };
}

/** The next event from the stream's monitor process. If that process exits, so does the caller. */
function* nextEvent(ctx: Context, watch: Watch): Blocking<StreamEvent> {
  const news = (yield* receive(
    (message) => (isTagged(message, STREAM_EVENT) || isTagged(message, "DOWN")) && message[1] === watch.tag,
  )) as readonly Term[];
  if (news[0] === "DOWN") yield* leave(ctx, watch, news[4]);
  return news[2] as StreamEvent;
}

/** Ends the stream's process, and with it all tasks that still run. */
function* close(ctx: Context, watch: Watch): Blocking<void> {
  ctx.send(watch.pid, ["stop", watch.tag]);
  const down = yield* receive((message) => isTagged(message, "DOWN") && message[1] === watch.tag);
  const reason = (down as readonly Term[])[4];
  yield* reason === "normal" ? tidy(ctx, watch) : leave(ctx, watch, reason);
}

function* leave(ctx: Context, watch: Watch, reason: Term): Blocking<never> {
  yield* tidy(ctx, watch);
  return exit([reason, [TASK, "stream", [watch.timeoutUs]]]);
}

/** Flushes the stream's remaining messages from the mailbox. */
function* tidy(ctx: Context, { pid, tag }: Watch): Blocking<void> {
  ctx.unlink(pid);
  const isLeft = (message: Term) =>
    (isTagged(message, "EXIT") && message[1] === pid) ||
    (isTagged(message, STREAM_EVENT) && message[1] === tag);
  while (Array.isArray(yield* receiveWithin(0, isLeft)));
}
