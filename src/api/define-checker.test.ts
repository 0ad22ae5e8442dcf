import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import {
  type Checker,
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

describe("what a checker sees", () => {
  const worker = defineServer<number>("worker", {
    init(ctx, start: number) {
      ctx.sendAfter(100_000, ctx.self, "tick");
      return started(start);
    },
    handleInfo(ctx, _tick, count) {
      ctx.emit("worker.ticked", count);
      ctx.sendAfter(100_000, ctx.self, "tick");
      return noreply(count + 1);
    },
  });
  const scenarioWith = (checker: Checker) =>
    defineScenario({
      id: "workers",
      nodes: 2,
      modules: [worker],
      children: [serverChild(worker, 7, { name: null })],
      checkers: [checker],
    });
  const verdict = async (check: (cluster: Cluster) => string | undefined, faults = "") =>
    (await runScenario(scenarioWith(defineChecker({ id: "mine", check })), { until: "1s", faults }))
      .invariants[0];

  it("includes unnamed processes", async () => {
    const seen = await verdict((cluster) => {
      const found = cluster.processes<number>("worker").find(({ state }) => state === 9);
      return found && `${found.name} on node ${found.node}`;
    });
    expect(seen?.violation).toBe("undefined on node 0");
    expect(await verdict((cluster) => cluster.processes("wroker")[0]?.module)).toMatchObject({
      applicable: false,
    });
  });

  it("includes the state of nodes", async () => {
    const seen = await verdict((cluster) => {
      const nodes = cluster.nodes().map(({ status, incarnation }) => `${status} ${incarnation}`);
      return nodes[0] === "paused 2" ? nodes.join() : undefined;
    }, "at 100 ms: crash n1 for 100 ms\nat 300 ms: crash n2\nat 400 ms: pause n1");
    expect(seen?.violation).toBe("paused 2,down 1");
  });

  it("includes each emitted event once, also after a rewind", () => {
    const fourth = defineChecker({
      id: "fourth",
      memory: [] as readonly unknown[],
      check(cluster, seen) {
        const ticks = cluster.events().filter(({ name, node }) => name === "worker.ticked" && node === 1);
        seen.value = [...seen.value, ...ticks.map(({ data }) => data)];
        return seen.value.length === 4 ? seen.value.join() : undefined;
      },
    });
    const run = new Run(settingsOf(scenarioWith(fourth), {}));
    run.advance(150_000, Number.POSITIVE_INFINITY);
    const captured = run.capture();
    run.advance(350_000, Number.POSITIVE_INFINITY);
    run.restore(captured);
    run.advance(1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation?.text).toBe("7,8,9,10");
  });
});
