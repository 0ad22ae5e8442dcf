// @module-tag slow

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { runCli } from "#testing/testkit/released.ts";
import {
  defineChecker,
  defineScenario,
  defineServer,
  exit,
  findFailingSeed,
  measureScenario,
  runScenario,
  serverChild,
  started,
} from "../index.ts";
import { defineStatem, keepState, startedIn, statemChild } from "./otp.ts";

const holder = defineServer<number>("holder", { init: (_ctx, value: number) => started(value) });
const basics = { id: "demo", nodes: 3, modules: [holder], children: [serverChild(holder, 1)] };
const demo = defineScenario(basics);

describe("runScenario", () => {
  it("resolves to what run --json prints", async () => {
    const folder = mkdtempSync(join(tmpdir(), "mabeam-api-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const faults = "at 200 ms: crash n3 for 300 ms\nat 300 ms: kill n3:consensus\n";
    writeFileSync(join(folder, "plan.txt"), faults);
    const flags = ["--seed", "7", "--until", "1s", "--set", "heartbeatMs=60", "--json"];
    const { stdout } = await runCli("run", "consensus-five", ...flags, "--faults", join(folder, "plan.txt"));
    const options = { seed: 7, until: "1s", parameters: { heartbeatMs: 60 }, faults };
    const report = await runScenario("consensus-five", options);
    expect(report).toStrictEqual(JSON.parse(stdout));
    expect(report.skipped).toHaveLength(1);
  });

  it.each(["2s", "2 s", "2000ms", 2])("reads until: %s", async (until) => {
    expect((await runScenario(demo, { until })).virtualUs).toBe(2_000_000);
  });

  it.each([
    [{ untill: "1s" }, 'no option "untill"; did you mean until?'],
    [{ until: "soon" }, 'until: "soon" is not a time'],
    [{ seed: 1.5 }, "a seed is a whole number"],
    [{ parameters: { size: 1 } }, 'demo has no parameter "size"'],
    [{ faults: ["at 1 s: crash n1", "at 2 s: kill n1:holdr"] }, /faults, line 2: .*n1:holder/],
    [{ faults: [{ atUs: 1 }] }, "faults must be the text of a plan"],
    [{ defects: ["raft_small_qourum"] }, "did you mean raft_small_quorum?"],
    [null, "runScenario takes an object"],
  ])("refuses %j", async (options, message) => {
    await expect(runScenario(demo, options as never)).rejects.toThrow(message);
  });

  it("refuses what is no scenario", async () => {
    await expect(runScenario("nothing")).rejects.toThrow('there is no scenario "nothing"');
    await expect(runScenario(basics as never)).rejects.toThrow("the result of defineScenario");
  });

  it("rejects when the tree cannot start", async () => {
    await expect(runScenario(defineScenario({ ...basics, modules: [] }))).rejects.toThrow(
      'no module named "holder"',
    );
    const broken = defineServer<null>("holder", { init: () => exit("no_config") });
    await expect(runScenario(defineScenario({ ...basics, modules: [broken] }))).rejects.toThrow(
      /could not start its children.*no_config/,
    );
  });
});

describe("defineScenario", () => {
  it.each([
    [{ nodes: 0 }, "nodes must be a whole number"],
    [{ children: undefined }, "needs an id and children"],
    [{ checker: [] }, "did you mean checkers?"],
    [{ network: { latencyUs: [5, 2] } }, "latencyUs[1] must be a whole number from 5"],
    [{ modules: [holder, { ...holder }] }, 'two modules are named "holder"'],
  ])("refuses %j", (change, message) => {
    expect(() => defineScenario({ ...basics, ...change } as never)).toThrow(message);
  });
});

describe("defineChecker", () => {
  const resultOf = async (check: Parameters<typeof defineChecker>[0]["check"]) =>
    (await runScenario(defineScenario({ ...basics, checkers: [defineChecker({ id: "mine", check })] })))
      .invariants[0];

  it("does not count checks of a name that never runs", async () => {
    expect((await resultOf(({ statesOf }) => void statesOf("holdr")))?.checked).toBe(0);
    expect((await resultOf(({ statesOf }) => void statesOf("holder")))?.checked).toBeGreaterThan(0);
  });

  it("takes true for an invariant that holds and false for a violation, and refuses a number", async () => {
    expect(await resultOf(({ nowUs }) => nowUs >= 0)).toMatchObject({ violation: null });
    expect(await resultOf(({ nowUs }) => nowUs < 0)).toMatchObject({ violation: "its check returned false" });
    await expect(resultOf((() => 1) as never)).rejects.toThrow(
      "must return a message, a boolean or undefined",
    );
  });
});

describe("measureScenario", () => {
  it("gives each seed the report of runScenario, and intervals from six seeds on", async () => {
    const options = { until: "1s", faults: "at 500 ms: kill n2:holder" };
    const { runs, metrics } = await measureScenario(demo, { ...options, seeds: 6, firstSeed: 3 });
    expect(runs[5]).toEqual(await runScenario(demo, { ...options, seed: 8 }));
    expect(metrics["restarts"]).toMatchObject({ median: 1, low: 1, high: 1 });
    expect(metrics["accuracy"]).toBeUndefined();
  });

  it("reads state machines", async () => {
    const lamp = defineStatem<string, number>("lamp", {
      callbackMode: "handle_event_function",
      init: () => startedIn("on", 40),
      handleEvent: () => keepState(40),
    });
    const { metrics } = await measureScenario(
      defineScenario({ id: "lamp", modules: [lamp], children: [statemChild(lamp)] }),
      {
        seeds: 1,
        metrics: { watts: ({ statesOf }) => statesOf<{ state: string; data: number }>("lamp")[0]?.data },
      },
    );
    expect(metrics["watts"]?.median).toBe(40);
  });

  it("takes no values from a run that violated an invariant", async () => {
    const checkers = [defineChecker({ id: "never", check: () => "wrong" })];
    const { runs, metrics } = await measureScenario(defineScenario({ ...basics, checkers }), { seeds: 2 });
    expect([runs.length, metrics]).toEqual([2, {}]);
  });
});

describe("findFailingSeed", () => {
  it.each([1, 3])("finds nothing in a sound scenario of %i nodes", async (nodes) => {
    expect(await findFailingSeed(defineScenario({ ...basics, nodes }), { seeds: 20 })).toBeNull();
  });

  it("shrinks the faults, and the replay fails at the same moment", async () => {
    const allUp = defineChecker({
      id: "all_up",
      check: ({ nowUs, statesOf }) =>
        nowUs > 1_000 && statesOf("holder").includes(undefined) ? "down" : undefined,
    });
    const scenario = defineScenario({ ...basics, checkers: [allUp] });
    const failure = await findFailingSeed(scenario);
    expect(failure).toMatchObject({ checker: "all_up", kind: "safety" });
    const report = await runScenario(scenario, failure?.replay);
    expect(report).toMatchObject({ inputs: 1, virtualUs: failure?.atUs });
    expect(report.invariants[0]?.violation).toBe("down");
  });

  it("refuses seeds beyond the last", async () => {
    await expect(findFailingSeed(demo, { firstSeed: 2 ** 32 - 1, seeds: 2 })).rejects.toThrow(
      "the last seed",
    );
  });
});
