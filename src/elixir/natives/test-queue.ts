/** The test modules that a node has defined since its last `ExUnit.run/0`. Before edition 5, only the first call runs tests. */

import type { Context, Term } from "../../engine/kernel/index.ts";
import { REMARK_LOG } from "../../engine/world/console.ts";
import { hasRule } from "../editions.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import type { ElixirModule } from "../runtime/modules.ts";
import { listOf } from "../terms/lists.ts";

const KEY = ["Elixir.ExUnit", "queue"];
const NO_TESTS_RAN =
  "No tests ran. Before edition 5, and in a scenario without editions, only the first ExUnit.run() runs tests. " +
  "Add --set edition=latest, or on the page change Edition under Tools → Parameters.";

export const isTestModule = ({ functions }: ElixirModule): boolean => functions.has("__ex_unit__/0");

const queueOf = (ctx: Context): readonly string[] =>
  (storedAt(ctx, NODE_STORE, KEY) ?? []) as readonly string[];

/** As in Elixir, a module that is defined twice runs twice. */
export function queueTestModule(ctx: Context, name: string): void {
  if (hasRule(ctx, "testQueue")) putStored(ctx, NODE_STORE, KEY, [...queueOf(ctx), name]);
}

export function takeTestModules(): Term {
  const queue = queueOf(context());
  putStored(context(), NODE_STORE, KEY, []);
  return listOf(queue);
}

/**
 * For `ExUnit.run/0` before edition 5. Stored runs keep its answer of no failures, which needs a note or it reads as a pass.
 * It must read nothing else from the context, because what a process has read enters those runs' hashes.
 */
export function hasRunBefore(): boolean {
  const hasRun = storedAt(context(), NODE_STORE, ["Elixir.ExUnit", "has_run"]) === true;
  if (hasRun) context().observe(REMARK_LOG, "now", NO_TESTS_RAN);
  return hasRun;
}

/** On a node that runs a file's tests, `ExUnit.run/0` reads how far they are. The console can run tests once they have finished. */
export function noteSuitePhase(event: Term): void {
  if ((event === "loaded" || event === "finished") && hasRule(MACHINE.context, "testQueue"))
    putStored(context(), NODE_STORE, ["Elixir.ExUnit", "phase"], event);
}
