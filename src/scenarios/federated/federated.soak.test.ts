// The aggregators under poisoning, on twenty seeds.

import { test } from "vitest";
import { expectMultiKrumToResist } from "./testkit/poisoning.ts";

test.each(Array.from({ length: 20 }, (_, i) => i + 1))(
  "seed %i: under poisoning the mean collapses, and Multi-Krum does not",
  (seed) => expectMultiKrumToResist(seed),
);
