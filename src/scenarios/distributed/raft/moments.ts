/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "two-leaders",
    position: 10,
    title: "A stale leader after a GC pause",
    story:
      "n1 has just resumed from a two-second pause and still considers itself the leader, but the others have elected n4. Step forward to see whom they follow.",
    scenario: "gc-pause-leader",
    seed: 42,
    atUs: 5_000_300,
    page: "raft",
  },
  {
    id: "deaf-leader",
    position: 30,
    title: "A leader that cannot receive",
    story:
      "n1 still sends heartbeats, so no follower times out, but it receives no replies and steps down (CheckQuorum). Press play to see who takes over.",
    scenario: "asymmetric-cut",
    seed: 42,
    atUs: 3_243_000,
    page: "stage",
    selection: "n1",
  },
  {
    id: "majority-and-lost",
    position: 40,
    title: "Replicated on a majority, then overwritten",
    story:
      "The write “blue” from term 1 is on three of five servers, but n1 must not commit it by counting replicas. Step forward to 4.2 s to see it overwritten.",
    scenario: "figure-8",
    seed: 42,
    atUs: 3_230_000,
    page: "raft-messages",
    selection: "n1",
  },
];
