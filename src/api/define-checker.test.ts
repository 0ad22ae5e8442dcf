import { describe, expect, it } from "vitest";
import { Run } from "../analysis/run/run.ts";
import {
  type Cluster,
  defineChecker,
  defineScenario,
  defineServer,
  findFailingSeed,
  noreply,
  runScenario,
  serverChild,
  started,
} from "../index.ts";
import { settingsOf } from "./options.ts";

const ticker = defineServer<number>("ticker", {
  init(ctx) {
    ctx.sendAfter(100_000, ctx.self, "tick");
    return started(0);
  },
  handleInfo(ctx, _tick, count) {
    ctx.sendAfter(100_000, ctx.self, "tick");
    return noreply(count + 1);
  },
});

function scenarioWith(check: (cluster: Cluster) => string | undefined) {
  const checkers = [defineChecker({ id: "mine", check })];
  return defineScenario({
    id: "demo",
    nodes: 2,
    modules: [ticker],
    children: [serverChild(ticker)],
    checkers,
  });
}

describe("a checker's clock", () => {
  it.each(["cut n1-n2", "crash n2", "kill n2:ticker"])(
    "does not go back when %s hits a paused node",
    async (fault) => {
      const times: number[] = [];
      const scenario = scenarioWith(({ nowUs }) => void times.push(nowUs));
      await runScenario(scenario, { until: "4s", faults: ["at 1 s: pause n2 for 2 s", `at 2 s: ${fault}`] });
      expect(times.at(-1)).toBeGreaterThan(3_000_000);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
    },
  );

  it("stamps a violation that a paused node exposes with the time of the event", () => {
    const scenario = scenarioWith(({ nowUs, statesOf }) =>
      nowUs > 1_000 && statesOf("ticker")[0] === undefined ? "gone" : undefined,
    );
    const run = new Run(settingsOf(scenario, { faults: ["at 1 s: pause n1", "at 2 s: crash n1"] }));
    run.advance(3_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toMatchObject({ checker: "mine", atUs: 2_000_000 });
  });
});

describe("a checker that compares nothing", () => {
  const misspelt = 'no node ran a server named "tickers"';
  it.each<[string, (cluster: Cluster) => undefined, string]>([
    ["asks for a misspelt name", ({ statesOf }) => void statesOf("tickers"), misspelt],
    ["asks for it only later", ({ nowUs, statesOf }) => void (nowUs > 5e5 && statesOf("tickers")), misspelt],
    ["reads nothing", () => undefined, "its check read neither statesOf nor nowUs"],
  ])("is not applicable and fails a search if it %s", async (_what, check, reason) => {
    const { invariants } = await runScenario(scenarioWith(check), { until: "1s" });
    expect(invariants[0]).toMatchObject({ id: "mine", violation: null, applicable: false });
    await expect(findFailingSeed(scenarioWith(check), { seeds: 2 })).rejects.toThrow(
      `the invariant mine compared nothing in any seed: ${reason}`,
    );
  });

  it("is told from one that finds its server", async () => {
    const scenario = scenarioWith(({ statesOf }) => void [statesOf("later"), statesOf("ticker")]);
    expect((await runScenario(scenario, { until: "1s" })).invariants[0]).not.toHaveProperty("applicable");
    expect(await findFailingSeed(scenario, { seeds: 2 })).toBeNull();
  });
});
