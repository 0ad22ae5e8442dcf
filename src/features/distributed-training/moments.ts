/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "three-against-two",
    position: 20,
    title: "Only the majority can commit",
    story:
      "The network has been partitioned for two seconds. Compare the commit index on both sides, then press play: it heals at 14 s.",
    scenario: "partition-3-2",
    seed: 42,
    atUs: 8_000_000,
    page: "stage",
  },
  {
    id: "nobody-moves-alone",
    position: 60,
    title: "Rollout of a new learning rate",
    story:
      "The agents measured that the proposed learning rate is better, and voted for it. Step forward and watch all ten apply it within milliseconds.",
    scenario: "partition-3-2",
    seed: 42,
    page: "coordination",
    atUs: 3_510_000,
    selection: "learning_rate",
  },
];
