import { test } from "vitest";
import { expectAliveWhenLeftAlone } from "../testkit/left-alone.ts";
import { LANDING_SEED } from "../testkit/team-accuracy.ts";

test.each([LANDING_SEED, 1, 2, 3, 4, 5, 6, 7, 8, 9])(
  "left alone for five minutes, the landing run with seed %i decides at least once a minute, and raises no alert",
  (seed) => expectAliveWhenLeftAlone(seed, 300),
  600_000,
);
