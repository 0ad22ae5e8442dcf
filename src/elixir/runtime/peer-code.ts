/** The modules of a test's `.exs` files exist only in the memory of the test's node, so a peer lacks them until it loads them. */

import type { Term } from "#beam/kernel/index.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { NODE_STORE, putStored, storedAt } from "./dictionary.ts";
import { context, errorIn } from "./errors.ts";
import { MACHINE } from "./machine.ts";
import { activeProgram, type ElixirModule } from "./modules.ts";

const isOnPeer = (): boolean =>
  MACHINE.nodeNames !== undefined && MACHINE.context !== undefined && MACHINE.context.node > 0;

export function isAbsentOnPeer(name: string): boolean {
  if (!isOnPeer()) return false;
  const { modules, testModules } = activeProgram();
  const isOfTests = testModules?.has(modules.get(name) as ElixirModule) === true;
  return isOfTests && storedAt(context(), NODE_STORE, ["loaded", name]) === undefined;
}

/** The first statement of each function and closure of such a module. */
export function requireOnPeer(module: string, name: string, ...args: Term[]): void {
  if (isAbsentOnPeer(module)) errorIn("undef", [module, name, listOf(args), EMPTY]);
}

export function loadOnPeer(isMeant: (module: ElixirModule) => boolean): "ok" {
  if (isOnPeer())
    for (const module of activeProgram().testModules ?? [])
      if (isMeant(module)) putStored(context(), NODE_STORE, ["loaded", module.name], true);
  return "ok";
}
