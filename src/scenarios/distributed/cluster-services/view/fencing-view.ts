/** Who has held the press's lock lately, and what the press did with each write. */

import type { DomainEvent } from "../../../../engine/world/domain-log.ts";
import type { LiveView } from "../../../../host/live-view.ts";
import { type Pause, type PressWrite, pressRecordIn } from "../model/press-record.ts";

/** From the grant until the printer gives the lock back, which may be long after its lease expired. */
export interface Holding {
  readonly node: number;
  readonly token: number;
  readonly fromUs: number;
  untilUs?: number;
  expiredUs?: number;
}

export interface FencingAssigns {
  readonly hasPress: boolean;
  readonly nowUs: number;
  readonly names: readonly string[];
  readonly holdings: readonly Holding[];
  readonly pauses: readonly Pause[];
  readonly writes: readonly PressWrite[];
  readonly refusals: readonly Omit<PressWrite, "isStale">[];
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly fencing: FencingAssigns;
  }
}

function locksIn(events: readonly DomainEvent[]): Pick<FencingAssigns, "holdings" | "refusals"> {
  const holdings = new Map<unknown, Holding>();
  const refusals = [];
  for (const { name, data, node, atUs } of events) {
    if (name === "lock.acquired") holdings.set(data.token, { node, token: data.token, fromUs: atUs });
    if (name === "press.refused") refusals.push({ atUs, token: data.token });
    if (name !== "client.invoked" && name !== "lock.freed") continue;
    const holding = holdings.get(name === "client.invoked" ? data.value : data.token);
    if (holding === undefined) continue;
    if (name === "client.invoked" || data.cause === "released") holding.untilUs ??= atUs;
    else if (data.cause === "expired") holding.expiredUs ??= atUs;
  }
  return { holdings: [...holdings.values()], refusals };
}

export function createFencingView(): LiveView<"fencing"> {
  return {
    name: "fencing",
    render({ world, domain }) {
      const { state, writes, pauses } = pressRecordIn(world);
      const hasPress = state !== undefined;
      const names = world.nodes.map(({ name }) => name);
      return {
        hasPress,
        nowUs: world.nowUs,
        names,
        writes,
        pauses,
        ...locksIn(hasPress ? domain.since(0) : []),
      };
    },
  };
}
