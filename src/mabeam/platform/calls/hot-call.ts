/** Runs an operation as a blocking call or as its cure, whichever its flag says now, and measures both alike. */

import { ok, type Result } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isBlocking,
  isTagged,
  type Module,
  type Term,
} from "#beam/kernel/index.ts";
import { type From, reply, type ServerCallbacks, tryCall } from "#beam/otp/index.ts";
import { traceCall } from "#foundation/call-trace/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { recordMetrics } from "#foundation/telemetry/index.ts";
import { HOT_CALLS, type HotCallId } from "../stages/call-flags.ts";
import { CALL_BUGS } from "./bugs.ts";

/** Work that runs inside the hot call's server while the flag is off, and in the caller once it is on. */
export interface Operation<A, R> {
  readonly id: HotCallId;
  /** The result appears in another process, which ends the operation's span. */
  readonly isOneWay?: true;
  run(ctx: Context, argument: A): R | Blocking<R>;
}

const TAG = "$hot_call";
const SERVERS = new Map<string, string>(HOT_CALLS.map(({ id, server }) => [id, server]));

export function recordHotCall(ctx: Context, call: HotCallId, isBlocked: boolean, waitedUs: number): void {
  recordMetrics(ctx, "hot_call.finished", { call, mode: isBlocked ? "blocking" : "cured", waitedUs });
}

function* perform<A, R>(ctx: Context, { run }: Operation<A, R>, argument: A): Blocking<R> {
  const result = run(ctx, argument);
  return (isBlocking(result) ? yield* result : result) as R;
}

/** Only the blocking variant can fail, as any call can. `cure` replaces the operation where the cure needs more. */
export function* hotCall<A, R>(
  ctx: Context,
  operation: Operation<A, R>,
  argument: A,
  { timeoutUs, cure }: { readonly timeoutUs?: number; readonly cure?: () => Blocking<R> } = {},
): Blocking<Result<R, Term>> {
  const { id } = operation;
  const isBlocked = isFlagOff(ctx, id) || ctx.hasDefect(CALL_BUGS.ignoresFlags);
  const startUs = ctx.now();
  const result = isBlocked
    ? yield* tryCall(ctx, SERVERS.get(id) as string, [TAG, id, argument as Term], timeoutUs)
    : ok(yield* cure?.() ?? perform(ctx, operation, argument));
  recordHotCall(ctx, id, isBlocked, ctx.now() - startUs);
  if (!operation.isOneWay) {
    const answer = result.ok ? (result.value as Term) : undefined;
    traceCall(ctx, id, {
      startUs,
      argument: argument as Term,
      answer,
      isFailed: !result.ok || isError(answer),
    });
  }
  return result as Result<R, Term>;
}

function isError(answer: Term): boolean {
  return (answer as { readonly ok?: Term } | undefined)?.ok === false;
}

/** For a server that has delegated work: while the flag is off, it waits for the result inside its handler. */
export function* waitUnlessCured<R>(
  ctx: Context,
  id: HotCallId,
  wait: () => Blocking<R>,
): Blocking<R | undefined> {
  const isBlocked = isFlagOff(ctx, id);
  const startUs = ctx.now();
  const result = isBlocked ? yield* wait() : undefined;
  recordHotCall(ctx, id, isBlocked, ctx.now() - startUs);
  return result;
}

type AnyOperation = Operation<never, unknown>;

/** The same code, in which each server also answers the blocking variant of its operations. */
export function withHotCalls(modules: readonly Module[], operations: readonly AnyOperation[]): Module[] {
  return modules.map((module) => {
    const own = operations.filter(({ id }) => SERVERS.get(id) === module.name);
    if (own.length === 0) return module;
    const inner = module.callbacks as ServerCallbacks<Term>;
    function* answer(ctx: Context, operation: AnyOperation, argument: Term, state: Term) {
      return reply((yield* perform(ctx, operation, argument as never)) as Term, state);
    }
    function handleCall(ctx: Context, request: Term, from: From, state: Term) {
      const operation = isTagged(request, TAG) ? own.find(({ id }) => id === request[1]) : undefined;
      if (operation !== undefined) return answer(ctx, operation, (request as readonly Term[])[2], state);
      return (
        inner.handleCall?.(ctx, request as never, from, state) ?? reply(["error", "unknown_request"], state)
      );
    }
    return { ...module, callbacks: { ...inner, handleCall } };
  });
}
