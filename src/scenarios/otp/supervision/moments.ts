/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "one-failure-too-many",
    position: 50,
    title: "Restart intensity exceeded",
    story:
      "crash_loop has crashed three times in five seconds, and only two restarts are allowed, so its supervisor has just exited. See how the failure escalates.",
    scenario: "supervision-strategies",
    seed: 42,
    atUs: 5_401_000,
    page: "supervision",
  },
  {
    id: "nobody-noticed",
    position: 80,
    title: "Unsupervised workers die silently",
    story:
      "Both nodes started with nineteen workers that crash at random. On n2 a supervisor restarts them; on n1 nothing does.",
    scenario: "who-noticed",
    seed: 42,
    atUs: 300_000_000,
    page: "restarts",
  },
];
