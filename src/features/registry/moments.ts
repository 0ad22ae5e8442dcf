/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "one-name-two-holders",
    position: 100,
    title: "One name, two holders",
    story:
      "The cut has left each side without some of its desks, and each has filled them. At 10 s the network heals: play, and see who gives way.",
    scenario: "split-heal-registry",
    seed: 42,
    atUs: 9_500_000,
    lens: "cluster",
  },
];
