/** Checks of pids, references, addresses and options, and their forms in the kernel. */

import type { Context, Pid, Ref, RemoteName, Term } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { inspected } from "../runtime/execution.ts";
import { indexOfNode, nameOfNode, ownName } from "../runtime/node-names.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { isPid, isRef, isTuple } from "../terms/kinds.ts";
import { listArgument } from "./arguments.ts";

function pidArgument(term: Term, position = 1): Pid {
  return isPid(term) ? term : badArgument(position, "not a pid");
}

export function localPidArgument(ctx: Context, term: Term, position = 1): Pid {
  const pid = pidArgument(term, position);
  return pid.node === ctx.node ? pid : badArgument(position, "not a local pid");
}

export function refArgument(term: Term, position = 1): Ref {
  return isRef(term) ? term : badArgument(position, "not a reference");
}

/** Undefined unless the node is this one or is connected to it. */
export function connectedNode(ctx: Context, name: Term): number | undefined {
  return name === ownName(ctx) ? ctx.node : ctx.connectedNodes().find((index) => nameOfNode(index) === name);
}

/** Erlang's distribution connects on demand, so there any node of the cluster can be addressed. */
function reachableNode(ctx: Context, name: string): number | undefined {
  if (name === ownName(ctx)) return ctx.node;
  const index = indexOfNode(name) ?? connectedNode(ctx, name);
  return index === -1 ? undefined : index;
}

export function isNameOnNode(term: Term): term is readonly [name: string, node: string] {
  return isTuple(term) && term.length === 2 && typeof term[0] === "string" && typeof term[1] === "string";
}

/** A name of this node is returned as it is. Undefined when the node cannot be reached. */
export function addressOf(
  ctx: Context,
  [name, host]: readonly [string, string],
): string | RemoteName | undefined {
  const node = reachableNode(ctx, host);
  if (node === undefined) return undefined;
  return node === ctx.node ? name : { name, node };
}

/** Options by name; a bare atom has the value `true`. Raises for one that is not `known`. */
export function optionsArgument(term: Term, position: number, known: readonly string[]): Map<Term, Term> {
  const options = new Map<Term, Term>();
  for (const option of listArgument(term, position)) {
    const [key, value] = isTuple(option) ? option : [option, true];
    if (!known.includes(key as string)) unsupported("option", option);
    options.set(key, value);
  }
  return options;
}

export function unsupported(what: string, term: Term): never {
  raiseUnsupported(`the ${what} ${inspected(term)}`);
}
