/** Who has held the press's lock lately, and what the press did with each write. */

import { eventsOfNames, recentEventsOfNames } from "#analysis/run/event-index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { LiveView } from "#worker/live-view.ts";
import { PRESS_NODE } from "../model/press.ts";
import { type Pause, type PressWrite, pressRecordIn, recordPress } from "../model/press-record.ts";

/** From the grant until the printer gives the lock back, which may be long after its lease expired. */
export interface Holding {
  readonly node: number;
  readonly token: number;
  readonly fromUs: number;
  untilUs?: number;
  expiredUs?: number;
}

export interface FencingAssigns {
  /** False in every other scenario. */
  readonly isPress: boolean;
  readonly pressNode: number;
  readonly nowUs: number;
  readonly names: readonly string[];
  readonly holdings: readonly Holding[];
  readonly pauses: readonly Pause[];
  readonly writes: readonly PressWrite[];
  readonly refusals: readonly (Omit<PressWrite, "isStale"> & { readonly newest: number })[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly fencing: FencingAssigns;
  }
}

const LOCK_EVENTS = ["lock.acquired", "lock.freed", "client.invoked"] as const;

function holdingsIn(events: readonly DomainEvent[]): readonly Holding[] {
  const holdings = new Map<unknown, Holding>();
  for (const { name, data, node, atUs } of events) {
    if (name === "lock.acquired") holdings.set(data.token, { node, token: data.token, fromUs: atUs });
    if (name !== "client.invoked" && name !== "lock.freed") continue;
    const holding = holdings.get(name === "client.invoked" ? data.value : data.token);
    if (holding === undefined) continue;
    if (name === "client.invoked" || data.cause === "released") holding.untilUs ??= atUs;
    else if (data.cause === "expired") holding.expiredUs ??= atUs;
  }
  return [...holdings.values()];
}

export function createFencingView(): LiveView<"fencing"> {
  return {
    name: "fencing",
    render({ world, domain }) {
      const { writes, pauses } = pressRecordIn(world);
      const isPress = world.scenario.measure === recordPress;
      const names = world.nodes.map(({ name }) => name);
      return {
        isPress,
        pressNode: PRESS_NODE,
        nowUs: world.nowUs,
        names,
        writes,
        pauses,
        holdings: holdingsIn(isPress ? recentEventsOfNames(domain, ...LOCK_EVENTS) : []),
        refusals: (isPress ? eventsOfNames(domain, "press.refused") : []).map(
          ({ atUs, data: { token, newest } }) => ({ atUs, token, newest }),
        ),
      };
    },
  };
}
