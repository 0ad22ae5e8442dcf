/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "sold-twice",
    position: 110,
    title: "Overselling during a partition",
    story:
      "Two of five box offices are partitioned off and the hall has just sold out, but the CRDT and last-write-wins replicas keep selling. The partition heals at 26 s.",
    scenario: "last-seats",
    seed: 42,
    atUs: 25_000_000,
    page: "decision-log",
  },
];
