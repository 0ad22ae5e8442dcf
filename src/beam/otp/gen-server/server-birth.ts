/**
 * The synchronous start handshake: spawn the server and block until `init` reports its result (proc_lib.erl: sync_start*).
 *
 * Supervisors spend most of their waits here, so the common path is written as `Steps`; rare cases continue as a generator.
 */

import { retainShape } from "../../base/index.ts";
import {
  type Blocking,
  type Context,
  error,
  isTagged,
  type Limits,
  type Mfa,
  type Pid,
  type Receive,
  type Ref,
  type Request,
  receive,
  receiveWithin,
  type SpawnOptions,
  Steps,
  type Term,
  TIMEOUT,
  untilEvent,
} from "../../kernel/index.ts";
import { isVia } from "../registry/registry-names.ts";
import { holderOf, nameText, type OwnName } from "./server-name.ts";
import type { StartResult } from "./server-results.ts";

export type StartOptions = {
  /** Name to register under before `init` runs: a local one, or `["via", registry, key]`. */
  readonly name?: OwnName;
  /** How long `init` may take. Default: no limit. */
  readonly timeoutUs?: number;
  /** The process's label in views. Defaults to its name, or else its module. */
  readonly label?: string;
  /** Virtual time each handled message takes. */
  readonly costUs?: number;
  readonly limits?: Limits;
};

export type What = { readonly module: string; readonly args: Term; readonly options: StartOptions };

/** A start in progress. The caller either links to the new process or only monitors it. */
export class Start extends Steps<StartResult> {
  readonly ctx: Context;
  readonly behaviour: string;
  readonly what: What;
  readonly isLinked: boolean;
  pid: Pid | undefined = undefined;
  ref: Ref | undefined = undefined;
  rest: Blocking<StartResult> | undefined = undefined;

  constructor(ctx: Context, behaviour: string, what: What, isLinked: boolean) {
    super();
    this.ctx = ctx;
    this.behaviour = behaviour;
    this.what = what;
    this.isLinked = isLinked;
  }

  next(answer?: unknown): IteratorResult<Request, StartResult> {
    const { ctx, what, pid, ref, rest } = this;
    if (rest !== undefined) return rest.next(answer);
    if (pid === undefined) {
      const taken = takenBy(ctx, what.options);
      return taken === undefined ? { done: false, value: begin(this) } : { done: true, value: taken };
    }
    const news = answer as News;
    if (isAck(news) && (ref !== undefined || !isTagged(news[2], "error"))) {
      if (ref !== undefined) ctx.demonitor(ref, FLUSH);
      return { done: true, value: news[2] as StartResult };
    }
    this.rest = ref === undefined ? notLinked(ctx, pid, news) : notBorn(ctx, [pid, ref], news);
    return this.rest.next();
  }
}

retainShape(new Start(undefined as never, "", { module: "", args: undefined, options: {} }, false));

const FLUSH = { flush: true } as const;

function begin(start: Start): Receive {
  const { ctx, behaviour, what } = start;
  if (!start.isLinked) {
    const watched = ctx.spawnMonitor(birthOf(ctx, behaviour, what, undefined), optionsOf(what, false));
    start.pid = watched[0];
    start.ref = watched[1];
    return untilBorn(watched[0], watched[1], what.options);
  }
  const pid = ctx.spawn(birthOf(ctx, behaviour, what, ctx.self), optionsOf(what, true));
  start.pid = pid;
  return untilEvent(
    (message) =>
      Array.isArray(message) && message[1] === pid && (message[0] === "ack" || message[0] === "EXIT"),
    what.options.timeoutUs,
    pid,
  );
}

/** Handles a failed linked start: the process reported an error, exited before acknowledging, or timed out and is killed. */
function* notLinked(ctx: Context, pid: Pid, news: News): Blocking<StartResult> {
  if (news !== TIMEOUT) {
    if (news[0] !== "ack") return ["error", news[2]];
    // A failed start also sends an exit signal, which kills the caller here unless it traps exits.
    yield* receiveWithin(0, () => false);
    return news[2] as StartResult;
  }
  ctx.unlink(pid);
  ctx.exit(pid, "kill");
  yield* receiveWithin(0, (message) => isTagged(message, "EXIT") && message[1] === pid);
  return ["error", "timeout"];
}

/** The outcome of waiting for a spawned process: `["ack", pid, result]`, its EXIT or DOWN message, or a timeout. */
export type News = readonly Term[] | typeof TIMEOUT;

export function isAck(news: News): news is readonly Term[] {
  return news !== TIMEOUT && news[0] === "ack";
}

export function untilBorn(pid: Pid, ref: Ref, { timeoutUs }: StartOptions): Receive {
  return untilEvent(
    (message) =>
      Array.isArray(message) &&
      ((message[0] === "ack" && message[1] === pid) || (message[0] === "DOWN" && message[1] === ref)),
    timeoutUs,
    pid,
  );
}

/** Handles a failed monitored start: the process exited before acknowledging, or timed out and is killed. */
export function* notBorn(
  ctx: Context,
  [pid, ref]: readonly [Pid, Ref],
  news: News,
): Blocking<readonly ["error", Term]> {
  if (news !== TIMEOUT) return ["error", news[4]];
  ctx.exit(pid, "kill");
  yield* receive((message) => isTagged(message, "DOWN") && message[1] === ref);
  return ["error", "timeout"];
}

export function takenBy(ctx: Context, { name }: StartOptions): readonly ["error", Term] | undefined {
  if (name === undefined) return undefined;
  if (typeof name !== "string" && !isVia(name))
    error(["argument_error", "name must be an atom or a via tuple"]);
  const holder = holderOf(ctx, name);
  return holder === undefined ? undefined : ["error", ["already_started", holder]];
}

/** The initial call of a server process. Its parent is the caller if it is linked or monitored; otherwise it has none. */
export function birthOf(
  ctx: Context,
  behaviour: string,
  { module, args, options }: What,
  parent: Pid | undefined,
): Mfa {
  return [behaviour, "init_it", [ctx.self, parent, module, args, options.name]];
}

export function optionsOf({ module, options }: What, link: boolean): SpawnOptions {
  const { name, label = nameText(name) ?? module, costUs, limits } = options;
  return { label, link, costUs, limits };
}
