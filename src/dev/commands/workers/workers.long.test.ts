import { describe, expect, it } from "vitest";
import { findScenario } from "../../../catalog/scenarios.ts";
import { World } from "../../../engine/world/world.ts";
import { runBinary } from "../../testkit/binary.ts";
import { optionsFor } from "../../testkit/sim/open-run.ts";

async function cli(...args: readonly string[]) {
  const { exitCode, stdout, stderr } = await runBinary([...args, "--json"]);
  expect(exitCode, stderr).toBe(0);
  return JSON.parse(stdout);
}

describe("threads", () => {
  it("run a world to the hash it has in one piece, and say how they shared the work", async () => {
    const small = ["--nodes", "8", "--set", "processes=3,farPercent=50,wakeEveryMs=10", "--until", "50ms"];
    const report = (await cli("workers", "--speed", ...small)) as {
      readonly isEqual: boolean;
      readonly reachedUs: number;
      readonly legs: readonly { readonly spread: { readonly letters: number } }[];
    };
    const scenario = findScenario("thousand-nodes", 8);
    if (!scenario.ok) throw new Error(scenario.error);
    const parameters = { processes: 3, farPercent: 50, wakeEveryMs: 10 };
    const world = new World({ scenario: scenario.value, seed: 1, parameters, resources: {} });
    world.runUntil(report.reachedUs, Number.POSITIVE_INFINITY);
    expect(report).toMatchObject({ isEqual: true, hash: world.hash() });
    expect(report.legs.some(({ spread }) => spread.letters > 0)).toBe(true);
  });

  it("run a scenario of the catalogue with --workers to the hash of one worker", async () => {
    const world = new World(optionsFor("supervision-basics", 5, {}));
    world.runUntil(1_000_000, Number.POSITIVE_INFINITY);
    const report = await cli("run", "supervision-basics", "--seed", "5", "--until", "1s", "--workers", "2");
    expect(report).toMatchObject({ hash: world.hash(), events: world.events, workers: 2, invariants: [] });
  });
});
