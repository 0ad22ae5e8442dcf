/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "one-failure-too-many",
    position: 50,
    title: "One failure too many",
    story:
      "crash_loop has failed for the third time within five seconds, and two were allowed: its supervisor has just ended itself. Who picks up the pieces?",
    scenario: "supervision-strategies",
    seed: 42,
    atUs: 5_401_000,
    lens: "supervision",
  },
  {
    id: "nobody-noticed",
    position: 80,
    title: "Nineteen workers, and nobody noticed",
    story:
      "Both nodes began with nineteen workers that crash now and then. On n2 a supervisor looks after them. Who told anybody on n1?",
    scenario: "who-noticed",
    seed: 42,
    atUs: 300_000_000,
    lens: "telemetry",
  },
];
