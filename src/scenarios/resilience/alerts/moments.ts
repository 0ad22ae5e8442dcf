/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "mean-sleeps",
    position: 90,
    title: "Tail latency: p99 against the mean",
    story:
      "For half a minute some calls have taken a second longer, and two of the three p99 alerts are firing. The mean is still about 50 ms. Find the degraded server and kill it.",
    scenario: "wake-me",
    seed: 1,
    atUs: 255_000_000,
    page: "telemetry",
  },
];
