/** Carries out one of a world's own events, and shows the nodes that it touched to the observer. */

import type { Node } from "../kernel/index.ts";
import { applyInput } from "./apply-input.ts";
import { noticeConnect, noticeDisconnect, takeDown } from "./connections.ts";
import type { Control } from "./controls.ts";
import type { World } from "./world.ts";

type Touching = Exclude<Control, { kind: "retry" }>;

export function applyControl(world: World, control: Control): void {
  if (control.kind === "retry") {
    // At most a message is queued, which observers see when it is handled.
    world.requests.retry(control.inputSeq);
    for (const node of world.nodes) world.refresh(node);
    return;
  }
  const touched = touchedBy(world, control);
  for (const node of touched) {
    node.ran = undefined;
    if (!node.paused) node.idleUntil(world.nowUs);
  }
  carryOut(world, control);
  for (const node of touched) {
    if (node.halting) takeDown(world, node, 0);
    world.refresh(node);
    world.observer?.(node);
  }
}

/** An input may do anything anywhere; a connection concerns its two ends. */
function touchedBy({ nodes }: World, control: Touching): readonly Node[] {
  if (control.kind !== "connect" && control.kind !== "disconnect") return nodes;
  return [nodes[control.a] as Node, nodes[control.b] as Node];
}

function carryOut(world: World, control: Touching): void {
  const { inputSeq } = control;
  if (control.kind === "input") {
    world.onInput?.(control.record, inputSeq);
    world.applied++;
    applyInput(world, control.record.action, inputSeq);
  } else if (control.kind === "effect") applyInput(world, control.action, inputSeq);
  else if (control.kind === "disconnect") noticeDisconnect(world, control.a, control.b, inputSeq);
  else if (control.kind === "connect") noticeConnect(world, control.a, control.b, inputSeq);
  world.distribution?.update(inputSeq);
  if (control.kind === "input" || control.kind === "effect") world.onApplied?.(inputSeq);
}
