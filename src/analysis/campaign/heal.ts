/** Heals all faults of a world, in an order that works. */

import type { Node, Process } from "../../engine/kernel/index.ts";
import type { Action } from "../../engine/world/input.ts";
import type { World } from "../../engine/world/world.ts";

export function healingActions(world: World): Action[] {
  const actions: Action[] = [{ kind: "disarm_all", target: "world" }];
  if (world.nodes.length > 1) {
    actions.push({ kind: "calm_all", target: "network" }, { kind: "heal_all", target: "network" });
  }
  // The cures of a simulation module's faults.
  for (const { kind, family, role, target, whySkipped } of world.scenario.actions ?? []) {
    const cure = { kind, target: "network" } as Action;
    const isOwnCure = family === "custom" && role === "cure" && target === "world";
    if (isOwnCure && whySkipped?.(world, cure) === undefined) actions.push(cure);
  }
  for (const node of world.nodes) actions.push(...healNode(node, world.syncUs));
  return actions;
}

/** The disk first: a node that starts again writes to it. */
function healNode(node: Node, syncUs: number): Action[] {
  const { name: target, disk, clock, slowness } = node;
  const actions: Action[] = [];
  if (disk.mode !== "ok" || disk.syncUs !== syncUs) actions.push({ kind: "storage", target, state: "ok" });
  if (clock !== undefined && (clock.driftPpm !== 0 || clock.offsetUs !== 0))
    actions.push({ kind: "clock", target, offsetMs: 0, driftPpm: 0 });
  if (slowness !== 1) actions.push({ kind: "slow_node", target, factor: 1 });
  if (!node.up) return [...actions, { kind: "restart_node", target }];
  if (node.paused) actions.push({ kind: "resume_node", target });
  return [...actions, ...node.processes().flatMap(healProcess)];
}

function healProcess(process: Process): readonly Action[] {
  const target = process.pid.toString();
  if (process.isHung) return [{ kind: "kill_process", target, reason: "kill" }];
  const resumes = Array.from({ length: process.suspensions }, (): Action => {
    return { kind: "resume_process", target };
  });
  return process.rare?.isPinched === true ? [...resumes, { kind: "unlimit_process", target }] : resumes;
}
