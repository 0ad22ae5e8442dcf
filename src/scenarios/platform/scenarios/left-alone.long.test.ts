import { test } from "vitest";
import { expectAliveWhenLeftAlone } from "../testkit/left-alone.ts";
import { LANDING_SEED } from "../testkit/team-accuracy.ts";

test("left alone, the landing run decides a contested vote between 8 and 40 s, accepts a change, and raises no alert", () =>
  expectAliveWhenLeftAlone(LANDING_SEED, 50));
