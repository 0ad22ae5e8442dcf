/** When each node has held a lease for its jobs, and when it renewed it. */

import type { OutageWindow } from "#analysis/faults/fault.ts";
import { isTagged, type Node } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { committedOn, readCommittedEntries } from "#foundation/consensus/index.ts";
import { PLACEMENT } from "#foundation/distributed-supervision/index.ts";

export interface Lease {
  readonly node: string;
  readonly fromUs: number;
  /** When it ended, or when it will end unless it is renewed. */
  readonly untilUs: number;
  /** The times of the renewals that the log has committed. */
  readonly renewalsUs: readonly number[];
}

export function leasesOf(
  nodes: readonly Node[],
  events: readonly DomainEvent[],
  leaseUs: number,
  { fromUs }: OutageWindow,
): readonly Lease[] {
  const [newest] = nodes.filter(({ up }) => up).sort((a, b) => committedOn(b) - committedOn(a));
  const renewals = (newest === undefined ? [] : readCommittedEntries(newest)).flatMap((entry) =>
    entry.kind === "command" && isTagged(entry.command, PLACEMENT) && entry.command[1] === "renew"
      ? { node: entry.command[2], atUs: entry.timeUs }
      : [],
  );
  return nodes.flatMap(({ index, name: node }) => {
    const own = events.filter((event) => event.node === index && event.name.startsWith("placement.lease_"));
    return own.flatMap(({ name, atUs: gainedUs }, i): Lease | [] => {
      if (name !== "placement.lease_gained") return [];
      const nextUs = own[i + 1]?.atUs ?? Number.POSITIVE_INFINITY;
      const renewalsUs = renewals.flatMap(({ node: by, atUs }) =>
        by === index && atUs > gainedUs && atUs < nextUs ? atUs : [],
      );
      // A node that has crashed or is paused records no loss, but its lease ends all the same.
      const untilUs = Math.min(nextUs, (renewalsUs.at(-1) ?? gainedUs) + leaseUs);
      return untilUs > fromUs ? { node, fromUs: gainedUs, untilUs, renewalsUs } : [];
    });
  });
}
