import { test } from "vitest";
import { expectAliveWhenLeftAlone } from "../testkit/left-alone.ts";
import { LANDING_SEED } from "../testkit/team-accuracy.ts";

test.each([LANDING_SEED, 1, 2, 3, 4, 5, 6, 7, 9])(
  "left alone for five minutes, the landing run with seed %i decides at least once a minute, and raises no alert",
  (seed) => expectAliveWhenLeftAlone(seed, 300),
  600_000,
);

// A limit in docs/tuning.md: the agents chose a batch size of 1 in a quiet period, and need 5 s to raise it when traffic returns.
test("with seed 8, the only alert is one of a second, after a quiet period", { timeout: 600_000 }, () =>
  expectAliveWhenLeftAlone(8, 300, ["request_latency from 212 to 213 s"]),
);
