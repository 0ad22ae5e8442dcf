/** Records the context of a Playground input (a console entry, a kill), so that a run of edited code can repeat it at the matching moment. */

import type { Node } from "#beam/kernel/index.ts";
import { parsePid } from "#beam/world/faults/targets.ts";
import { findProcess } from "#beam/world/find-process.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { type ProcessPlace, placeOf } from "./process-place.ts";
import { readTranscript } from "./transcript.ts";

export interface InputContext {
  /** The number of entries (expressions typed into a console) that were running or queued on all nodes. */
  readonly unanswered: number;
  /** The node and name of the process that the input targets by pid. A pid may differ in another run. */
  readonly place?: ProcessPlace;
}

/** An input with its context. The context is absent if the run never reached the input. */
export interface InputInContext extends InputRecord, Partial<InputContext> {}

export function countUnanswered(nodes: readonly Node[]): number {
  return nodes.reduce((sum, node) => sum + readTranscript(nodes, node).unfinished, 0);
}

export function contextOf(nodes: readonly Node[], { target }: Action): InputContext {
  const process = parsePid(target) && findProcess({ nodes }, target);
  const place = process && placeOf(nodes[process.pid.node] as Node, process);
  return { unanswered: countUnanswered(nodes), ...(place && { place }) };
}
