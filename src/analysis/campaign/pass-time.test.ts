// @module-tag slow
// A campaign either advances virtual time or reports a livelock.

import { describe, expect, it } from "vitest";
import { become, type Module, receive } from "#beam/kernel/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { passTime } from "./pass-time.ts";
import { runSeed } from "./seed-run.ts";

/** From 30 ms on, this process always has work at the current instant. */
const SPINNER: Module = {
  name: "spinner",
  functions: {
    *start(ctx) {
      ctx.startTimer(30_000, ctx.self, "begin");
      yield* receive();
      return become("spinner", "spin", []);
    },
    *spin(ctx) {
      ctx.send(ctx.self, "again");
      yield* receive();
      return become("spinner", "spin", []);
    },
  },
};

describe("time", () => {
  it("comes to where it should, however many events there are on the way", () => {
    const run = openRun("supervision-basics", 1);
    expect(passTime(run, 50_000, 10)).toBe(true);
    expect([run.world.nowUs, run.world.events > 10]).toEqual([50_000, true]);
  });

  it("that stands still ends a seed, and is its violation", { timeout: 60_000 }, () => {
    const options = optionsFor("supervision-basics", 1);
    const scenario = {
      ...options.scenario,
      handlerCostUs: 0,
      checkers: [],
      code: () => [SPINNER],
      boot: () => ["spinner", "start", []] as const,
    };
    const phases = { faultsUs: 10_000, healthyUs: 100_000, meanGapUs: 1_000_000 };
    const { violation } = runSeed({ ...options, ...phases, scenario, defects: [] });
    expect(violation).toMatchObject({ checker: "time_passes", atUs: 30_000 });
  });
});
