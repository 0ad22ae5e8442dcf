/** Looks at what a solution's callbacks return, so that a wrong result is reported at its line and not where it does harm. */

import { noteBadReturn } from "#analysis/labs/bad-returns.ts";
import { type Blocking, type Context, isBlocking, type Module } from "#beam/kernel/index.ts";
import type { Guard } from "../guard.ts";
import { findNonPlain } from "../plain-data.ts";

type Callback = (ctx: Context, ...args: unknown[]) => unknown;

interface Expected {
  readonly tags: readonly unknown[];
  readonly text: string;
}

const NO_REPLY: Expected = { tags: ["noreply", "stop"], text: "noreply(state)" };
const EXPECTED: Readonly<Record<string, Expected>> = {
  init: { tags: ["ok", "stop"], text: 'started(state), or ["ok", [flags, children]] in a supervisor' },
  handleCall: { tags: ["reply", "noreply", "stop"], text: "reply(answer, state) or noreply(state)" },
  handleCast: NO_REPLY,
  handleInfo: NO_REPLY,
  handleContinue: NO_REPLY,
};

function stateIn(result: unknown): unknown {
  if (!Array.isArray(result) || result[0] === "stop") return undefined;
  return result[result[0] === "reply" ? 2 : 1];
}

/** `written` is the callback as the student wrote it. */
function inspector(guard: Guard, name: string, written: unknown, { tags, text }: Expected) {
  return (ctx: Context, result: unknown): unknown => {
    const found = findNonPlain(stateIn(result));
    if (found !== undefined) {
      const { value, kind, field } = found;
      const place = field === undefined ? "" : `, in "${field}"`;
      const message = `${name} put a ${kind} into the state${place}. State must be plain data: use arrays and plain objects.`;
      throw guard.errorAt(guard.lines.ofValue(value) ?? guard.lines.ofValue(written), message);
    }
    if (result === "ignore" || (Array.isArray(result) && tags.includes(result[0]))) return result;
    const made = guard.lines.lastResult;
    const isDropped = result === undefined && made !== undefined;
    const message = isDropped
      ? `${name} does not return the result of ${made.name}(…). Put return before it.`
      : `${name} ${result === undefined ? "ended without a return" : "returned a wrong result"}. It must return ${text}.`;
    const line =
      isDropped || (made !== undefined && made.result === guard.lines.asWritten(result))
        ? made.line
        : undefined;
    noteBadReturn(ctx, guard.errorAt(line ?? guard.lines.ofValue(written), message).message);
    return result;
  };
}

function inspected(callback: Callback, inspect: (ctx: Context, result: unknown) => unknown): Callback {
  function* inspectLater(ctx: Context, rest: Blocking<unknown>): Blocking<unknown> {
    return inspect(ctx, yield* rest);
  }
  return (ctx, ...args) => {
    const result = callback(ctx, ...args);
    return isBlocking(result) ? inspectLater(ctx, result) : inspect(ctx, result);
  };
}

/** `guarded` is the copy of `module` whose callbacks are behind the guard. */
export function inspectResults(guard: Guard, module: Module, guarded: Module): Module {
  if (guarded === module || guarded.callbacks === undefined) return guarded;
  const written = module.callbacks as Readonly<Record<string, unknown>>;
  const callbacks = Object.entries(guarded.callbacks as object).map(([name, callback]) => {
    const expected = EXPECTED[name];
    if (expected === undefined || typeof callback !== "function") return [name, callback];
    return [name, inspected(callback, inspector(guard, name, written[name], expected))];
  });
  return { ...guarded, callbacks: Object.fromEntries(callbacks) };
}
