/** What Elixir code calls the nodes. Plans, pids and pages always say `n1`, `n2` and so on. */

import { nodeName } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { MACHINE } from "./machine.ts";
import { remarkOnUnknownNode } from "./remarks.ts";

let observedNames: readonly string[] | undefined;

export const NO_NAME = "nonode@nohost";

/** By index. Undefined without Erlang's distribution. */
function nodeNames(): readonly string[] | undefined {
  const { context } = MACHINE;
  return (context && (MACHINE.nodeNames ?? context.clusterNames)) ?? observedNames;
}

/** -1 for a name that no node has, on which the console remarks. Undefined without Erlang's distribution. */
export function indexOfNode(name: string): number | undefined {
  const names = nodeNames();
  const index = names?.lastIndexOf(name);
  if (names !== undefined && index === -1) remarkOnUnknownNode(name, names);
  return index;
}

export function nameOfNode(index: number): string {
  const { context } = MACHINE;
  return nodeNames()?.[index] ?? (context?.node === index ? context.nodeName : nodeName(index));
}

/** `ctx` may also be that of a module's body. */
export const ownName = (ctx: Context): string =>
  ctx === MACHINE.context ? nameOfNode(ctx.node) : ctx.nodeName;

/** Gives the names to code that runs outside any process, such as an invariant. */
export function withNodeNames<T>(names: readonly string[] | undefined, run: () => T): T {
  const outer = observedNames;
  observedNames = names;
  try {
    return run();
  } finally {
    observedNames = outer;
  }
}
