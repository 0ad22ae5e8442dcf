/** Named moments in the scenarios of this feature. moments.test.ts checks what each one claims. */

import type { NamedMoment } from "../../analysis/moment.ts";

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "two-leaders",
    position: 10,
    title: "Two leaders, one is wrong",
    story:
      "n1 has just woken from a two-second pause and still believes that it leads. The others chose n4 long ago. Step on: whom do they believe?",
    scenario: "gc-pause-leader",
    seed: 42,
    atUs: 5_000_300,
    lens: "consensus",
  },
  {
    id: "deaf-leader",
    position: 30,
    title: "The leader that hears nobody",
    story:
      "n1 can still speak, so nobody misses it; but no answer reaches it. It gives up leading by itself. Play to see who follows.",
    scenario: "asymmetric-cut",
    seed: 42,
    atUs: 3_243_000,
    lens: "stage",
    selection: "n1",
  },
  {
    id: "majority-and-lost",
    position: 40,
    title: "On a majority, and lost",
    story:
      "The blue write of term 1 is on three of five servers, and n1 knows it. May it call it committed? It does not: step on to 4.2 s and see who erases it.",
    scenario: "figure-8",
    seed: 42,
    atUs: 3_230_000,
    lens: "consensus",
    selection: "n1",
  },
];
