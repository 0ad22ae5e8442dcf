/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "one-name-two-holders",
    position: 100,
    title: "Duplicate names after a netsplit",
    story:
      "During the netsplit each side has registered the names that it could no longer reach. Press play to see the conflicts resolved when it heals at 10 s.",
    scenario: "split-heal-registry",
    seed: 42,
    atUs: 9_500_000,
    page: "names",
  },
];
