/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "mean-sleeps",
    position: 90,
    title: "The mean sleeps through it",
    story:
      "For half a minute some calls have taken a second longer, and two of three people on call are awake. The mean answer takes 50 ms, as if nothing were wrong. Which server is it? Kill it.",
    scenario: "wake-me",
    seed: 1,
    atUs: 255_000_000,
    lens: "telemetry",
  },
];
