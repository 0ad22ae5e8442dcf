/**
 * What actions that make work do. One proposal goes to one node: the first of the world that can take it, which a shard
 * learns from the others.
 */

import { type Node, sendFromOutside, type Term } from "../kernel/index.ts";
import type { Affected } from "./apply-input.ts";
import type { LoadAction } from "./faults/action.ts";
import { readSetting } from "./faults/settings.ts";

const MS = 1_000;
/** Who takes proposals on a node. */
const TAKER = "variables";

export function canTake(node: Node): boolean {
  return node.up && !node.paused && node.names.has(TAKER);
}

export function applyLoad(world: Affected, action: LoadAction, inputSeq: number): void {
  const { kind, target } = action;
  if (kind === "rollback" || kind === "freeze" || kind === "release") {
    tellTaker(world, [kind, target], inputSeq);
    return;
  }
  const { value } = action;
  const others = kind === "propose" ? (action.also ?? []).flatMap((text) => [readSetting(text) ?? []]) : [];
  const message = others.length === 0 ? ["propose", target, value] : ["propose", target, value, others];
  switch (kind) {
    case "propose":
      tellTaker(world, message, inputSeq);
      return;
    case "burst":
      for (let i = 1; i < action.count; i++) {
        const atUs = world.nowUs + Math.round((i * action.overMs * MS) / action.count);
        const proposal = { kind: "propose", target, value } as const;
        world.controls.schedule(atUs, { kind: "effect", action: proposal, inputSeq });
      }
      applyLoad(world, { kind: "propose", target, value }, inputSeq);
      return;
    case "herd":
      for (const node of world.nodes) {
        if (!canTake(node)) continue;
        for (let i = 0; i < action.count; i++) sendFromOutside(node, TAKER, message, inputSeq);
      }
  }
}

function tellTaker(world: Affected, message: Term, inputSeq: number): void {
  const taker = world.taker();
  if (taker !== undefined) sendFromOutside(taker, TAKER, message, inputSeq);
}
