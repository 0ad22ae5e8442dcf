/** The test modules that a node has defined since its last `ExUnit.run/0`. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import type { ElixirModule } from "../runtime/modules.ts";
import { listOf } from "../terms/lists.ts";

const KEY = ["Elixir.ExUnit", "queue"];

export const isTestModule = ({ functions }: ElixirModule): boolean => functions.has("__ex_unit__/0");

const queueOf = (ctx: Context): readonly string[] =>
  (storedAt(ctx, NODE_STORE, KEY) ?? []) as readonly string[];

/** As in Elixir, a module that is defined twice runs twice. */
export function queueTestModule(ctx: Context, name: string): void {
  putStored(ctx, NODE_STORE, KEY, [...queueOf(ctx), name]);
}

export function takeTestModules(): Term {
  const queue = queueOf(context());
  putStored(context(), NODE_STORE, KEY, []);
  return listOf(queue);
}

/** On a node that runs a file's tests, `ExUnit.run/0` reads how far they are. The console can run tests once they have finished. */
export function noteSuitePhase(event: Term): void {
  if (event === "loaded" || event === "finished")
    putStored(context(), NODE_STORE, ["Elixir.ExUnit", "phase"], event);
}
