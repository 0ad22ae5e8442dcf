/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "doomed-call",
    position: 70,
    title: "The first call that will time out",
    story:
      "2,500 calls are queued and the server handles 500 a second. A call made now times out after five seconds, just before its reply. Play to 30 s.",
    scenario: "bottleneck",
    seed: 42,
    atUs: 25_000_000,
    page: "queues",
  },
];
