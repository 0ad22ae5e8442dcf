/** What an input of a session depends on besides its time, so that a run of edited code can give it at the matching moment. */

import type { Node } from "../../engine/kernel/index.ts";
import { parsePid } from "../../engine/world/faults/targets.ts";
import { findProcess } from "../../engine/world/find-process.ts";
import type { Action, InputRecord } from "../../engine/world/input.ts";
import { type ProcessPlace, placeOf } from "./process-place.ts";
import { readTranscript } from "./transcript.ts";

export interface InputContext {
  /** How many entries of all consoles were running or queued. */
  readonly unanswered: number;
  /** Of the process that the input names by its pid. */
  readonly place?: ProcessPlace;
}

/** It has no context if its run never got to it. */
export interface InputInContext extends InputRecord, Partial<InputContext> {}

export function countUnanswered(nodes: readonly Node[]): number {
  return nodes.reduce((sum, node) => sum + readTranscript(nodes, node).unfinished, 0);
}

export function contextOf(nodes: readonly Node[], { target }: Action): InputContext {
  const process = parsePid(target) && findProcess({ nodes }, target);
  const place = process && placeOf(nodes[process.pid.node] as Node, process);
  return { unanswered: countUnanswered(nodes), ...(place && { place }) };
}
