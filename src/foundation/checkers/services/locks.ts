/** Checkers for L1–L3 (locks). */

import type { Process } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { CONSENSUS, consensusStateOf } from "../../consensus/index.ts";
import {
  type CompositeState,
  holderViolationOf,
  LOCK,
  type LockState,
  overstayViolationOf,
  PRIMITIVES,
  type PrimitivesView,
  readPrimitives,
  tokenViolationOf,
} from "../../primitives/index.ts";
import { LeftUndone } from "./left-undone.ts";
import { localTimeAt, serverRule, serviceChanges, serviceChecker, viewsOf } from "./service-checker.ts";

function readLocks(process: Process): LockState | undefined {
  const state = consensusStateOf(process)?.replicated.machineState as CompositeState | undefined;
  return state?.[LOCK] as LockState | undefined;
}

function holdsLock({ claims }: PrimitivesView): boolean {
  return claims.some(({ phase }) => phase === "held");
}

const machines = serviceChanges(CONSENSUS, readLocks);
const servers = serviceChanges(PRIMITIVES, readPrimitives);

const tokensRise = serverRule(
  {
    id: "lock_tokens_rise",
    title: "Monotonic fencing tokens: each new lock holder gets a larger token.",
    source: "Naming invariant N3",
    appliesTo: ({ locks }) => locks.length > 0,
  },
  machines,
  tokenViolationOf,
);

const oneHolder = serviceChecker(
  {
    id: "lock_one_holder",
    title: "Mutual exclusion: no two processes hold the same lock, given bounded clock drift.",
    source: "Leases (Gray and Cheriton 1989)",
    appliesTo: holdsLock,
  },
  servers,
  (world) => {
    const { nodes } = world;
    const views = new SmallMap<number, PrimitivesView | undefined>();
    return {
      memory: [views],
      inspect({ after, node: { index } }) {
        views.set(index, after);
        if (after === undefined || nodes.some(({ clock }) => clock !== undefined)) return undefined;
        const running = viewsOf(nodes, (node) => {
          const view = node.up && !node.paused ? views.get(node.index) : undefined;
          return view && { view, nowUs: localTimeAt(node, world.nowUs) };
        });
        return holderViolationOf(running);
      },
    };
  },
);

const nobodyOverstays = serviceChecker(
  {
    id: "lock_lease",
    title: "Lease expiry: no process holds a lock beyond its lease.",
    source: "Leases (Gray and Cheriton 1989)",
    appliesTo: holdsLock,
  },
  servers,
  () => {
    const undone = new LeftUndone(PRIMITIVES);
    return {
      memory: [undone],
      inspect({ after, node }) {
        const text = after === undefined ? undefined : overstayViolationOf(after, node.localUs(0));
        return undone.look(node, text !== undefined) ? text : undefined;
      },
    };
  },
);

export const LOCK_CHECKERS: readonly Checker[] = [tokensRise, oneHolder, nobodyOverstays];
