/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "sold-twice",
    position: 110,
    title: "Sold out, and sold on",
    story:
      "Two of five box offices are cut off, and the hall has just been sold out. The protocols that ask nobody are still selling. Play: at 26 s the offices hear of each other.",
    scenario: "last-seats",
    seed: 42,
    atUs: 25_000_000,
    lens: "consensus",
  },
];
