/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "three-against-two",
    position: 20,
    title: "Three may decide, two may not",
    story:
      "The network has been cut for two seconds. Compare the commits of both sides, then play: at 14 s it heals.",
    scenario: "partition-3-2",
    seed: 42,
    atUs: 8_000_000,
    lens: "stage",
  },
  {
    id: "nobody-moves-alone",
    position: 60,
    title: "Ten agents change their mind together",
    story:
      "The agents measured that another learning rate is better, and voted. Half of them use it already, the others will within milliseconds. Step on and watch them follow.",
    scenario: "learning-cluster",
    seed: 42,
    atUs: 2_248_000,
    lens: "variables",
    selection: "learning_rate",
  },
];
