/** The scenario's parameters, and what follows from them: the group, the faulty replicas and the trainer's node. */

import type { Context } from "#beam/kernel/index.ts";
import { type Behaviour, createGroup, type Group } from "#mabeam/pbft/index.ts";
import type { PbftParameters } from "../scenarios/index.ts";
import type { ReplicaBehaviour } from "./names.ts";

export type Setup = Required<PbftParameters>;

export const VIEW_TIMEOUT_US = 500_000;

const MIXED: readonly Behaviour[] = ["equivocating", "forging", "delayed", "colluding", "silent"];

export function groupOf(ctx: Context, { replicas }: Setup): Group {
  const hasDefect = (id: string): boolean => ctx.hasDefect(id);
  return createGroup({ id: "registry", size: replicas, viewTimeoutUs: VIEW_TIMEOUT_US, hasDefect });
}

/** The first primary is faulty. The others are spread evenly, so that one view change can be enough. */
export function initialBehaviours({ replicas, faulty, behaviour }: Setup): readonly ReplicaBehaviour[] {
  const behaviours = Array.from({ length: replicas }, (): ReplicaBehaviour => "correct");
  for (let rank = 0; rank < faulty; rank++) {
    const own = behaviour === "mixed" ? (MIXED[rank % MIXED.length] as Behaviour) : behaviour;
    behaviours[Math.floor((rank * replicas) / faulty)] = own;
  }
  return behaviours;
}

export function trainerNode(replicas: number): number {
  return replicas - 1;
}
