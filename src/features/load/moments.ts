/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "doomed-call",
    position: 70,
    title: "The call that is doomed",
    story:
      "2,500 calls stand in line, and the server does 500 a second. Whoever calls now gives up after five seconds, just before the answer. Play to 30 s.",
    scenario: "bottleneck",
    seed: 42,
    atUs: 25_000_000,
    lens: "queues",
  },
];
