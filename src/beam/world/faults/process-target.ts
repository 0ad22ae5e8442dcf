/** Building blocks for actions whose target is a process. */

import { nearestName } from "../../base/index.ts";
import { messageFromOutside, type Node, type Pid, type Process, type Term } from "../../kernel/index.ts";
import { findProcess } from "../find-process.ts";
import type { World } from "../world.ts";
import type { Affected } from "./action-spec.ts";
import { parseRegistered } from "./targets.ts";

interface Targeted {
  readonly target: string;
}

type Effect<A> = (world: Affected, action: A, inputSeq: number) => void;

/** An `apply` that runs `effect` if the target is alive. */
export function onProcess<A extends Targeted>(
  effect: (node: Node, pid: Pid, inputSeq: number, action: A) => void,
): Effect<A> {
  return (world, action, inputSeq) => {
    const pid = findProcess(world, action.target)?.pid;
    if (pid !== undefined) effect(world.nodes[pid.node] as Node, pid, inputSeq, action);
  };
}

/** An `apply` that puts a message into the target's mailbox. */
export function sendToProcess<A extends Targeted>(messageOf: (action: A) => Term): Effect<A> {
  return onProcess((node, pid, inputSeq, action) =>
    messageFromOutside(node, pid, messageOf(action), inputSeq),
  );
}

/** A `whySkipped` that needs the target to be alive and to pass `check`. */
export function checkProcess<A extends Targeted>(
  check: (process: Process, action: A) => string | undefined,
): (world: World, action: A) => string | undefined {
  return (world, action) => {
    const process = findProcess(world, action.target);
    return process === undefined ? notAlive(world, action.target) : check(process, action);
  };
}

export function whyNotAlive(world: World, { target }: Targeted): string | undefined {
  return findProcess(world, target) === undefined ? notAlive(world, target) : undefined;
}

function notAlive({ nodes, scenario }: World, target: string): string {
  const registered = parseRegistered(target);
  if (registered === undefined) return `${target} is not alive (it may have been restarted under a new pid)`;
  const node = nodes[registered.node];
  if (node?.up !== true) return `${target} is not alive: its node is down`;
  const nearest = nearestName(registered.name, node.names.keys());
  return (
    scenario.whyNoProcess?.(nodes, node.index, registered.name) ??
    `${target} is not alive${nearest === undefined ? "" : `; the nearest name is ${node.name}:${nearest}`}`
  );
}
