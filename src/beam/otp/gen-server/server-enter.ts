/** Turns an already initialised process into a gen_server without calling `init` (gen_server:enter_loop). */

import {
  type Blocking,
  type Context,
  enterLoop,
  exit,
  type FunctionResult,
  isBlocking,
  type Term,
} from "../../kernel/index.ts";
import { proceed } from "./server-follow.ts";
import { serverLoop } from "./server-loop.ts";
import { holderOf, type OwnName } from "./server-name.ts";
import type { Then } from "./server-results.ts";

export type EnterOptions = {
  /** The name that the process has already registered. The process exits if it does not hold this name. */
  readonly name?: OwnName;
  /** The timeout, continue or hibernate, as in the result of `init`. */
  readonly next?: Then;
};

/**
 * Makes the calling process a server of `module`: `return yield* enterServer(ctx, "m", state)`. Its parent is the process
 * that spawned it.
 */
export function* enterServer(
  ctx: Context,
  module: string,
  state: Term,
  { name, next }: EnterOptions = {},
): Blocking<FunctionResult> {
  if (name !== undefined && holderOf(ctx, name) !== ctx.self) exit("process_not_registered");
  const server = serverLoop(module, true);
  const ready = proceed(ctx, server, state, next);
  return enterLoop(server, isBlocking(ready) ? yield* ready : ready);
}
