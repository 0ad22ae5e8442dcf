// @module-tag slow

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { inBaseUnit } from "#analysis/exports/prometheus-names.ts";
import { scrape, seriesOf } from "#analysis/exports/scrape.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { parseJournal } from "#beam/world/journal.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { readServices, readTeam } from "#mabeam/platform/index.ts";
import { faultFacade } from "#worker/fault-facade.ts";
import { inputFacts } from "#worker/input-facts.ts";
import { runPlatform } from "../testkit/platform.ts";
import { loadCode } from "./load.ts";

const load = (fileName: string, edit = (text: string) => text) =>
  loadCode({ fileName, text: edit(readFileSync(`examples/${fileName}`, "utf8")) });
const sectionOf = ({ world }: Run, id: string) =>
  (world.scenario.summarize?.(world.nodes, world) as Record<string, Record<string, unknown>> | undefined)?.[
    id
  ] ?? {};

describe("examples/own-service.ts", () => {
  const faults = [
    "at 2 s: hang n2:cache",
    "at 3 s: flush 50 percent of the cache on n1",
    "at 4 s: configure cache.capacity = 5",
  ];

  it.each(["", "security+serving"])(
    "serves without a hung cache and follows its setting, with %j",
    async (features) => {
      const { run } = await runPlatform(load("own-service.ts"), {
        until: "6s",
        faults,
        parameters: { with: features },
      });
      const section = sectionOf(run, "caching");
      // One request every 10 ms, or every 20 ms while each times out: about 400 on n2 since its cache hung.
      expect(section["cache.fallbacks"]).toBeGreaterThanOrEqual(300);
      expect(section["cache.fallbacks"]).toBeLessThanOrEqual(401);
      expect(section["cache.entries"]).toMatchObject({ n1: 5, n3: 5 });
      expect(section["cache.flushed"]).toBeGreaterThan(10);
      const caches = readServices(run.world.nodes).filter(({ name }) => name === "cache");
      expect(caches.map(({ status }) => status)).toEqual(["degraded", "unhealthy", "degraded"]);
      expect(outcomesOf(run).map(({ status }) => status)).toEqual(["done", "done", "done"]);
      const exported = seriesOf(
        scrape(run.world, inBaseUnit),
        (name) => name === "mabeam_cache_fallbacks_total",
      );
      expect(exported.map(({ value }) => value)).toEqual([section["cache.fallbacks"]]);
      expect(run.samples.at(-1)?.charts["cache.entries"]).toMatchObject({ n1: 5 });
    },
  );

  it("gives the page its action, which a journal keeps only together with code", async () => {
    const { run } = await runPlatform(load("own-service.ts"), { until: "1ms" });
    const plan = faultFacade.with(inputFacts(run).customActions ?? []).read(faults[1] as string);
    const inputs = [{ atUs: 3_000_000, action: { kind: "flush_cache", target: "n1", percent: 50 } }];
    expect(plan).toMatchObject({ ok: true, value: inputs });
    const journal = (parameters: object) =>
      parseJournal(
        JSON.stringify({ journal: 1, scenario: "platform", seed: 1, untilUs: 1, parameters, inputs }),
        ALL_ACTIONS,
      );
    expect(journal({ code: "own-service.ts" })).toMatchObject({ ok: true, value: { inputs } });
    expect(journal({})).toMatchObject({ ok: false });
  });

  it("names the line of a service that changes its state in place", async () => {
    const edit = (text: string) =>
      text.replace("const capacity =", "(state.entries as unknown[]).push(1); const capacity =");
    await expect(runPlatform(load("own-service.ts", edit), { until: "1s" })).rejects.toThrow(
      /own-service\.ts.*\d+.*immutable/,
    );
  });
});

describe("examples/own-agent.ts", () => {
  it.each(["", "security+agent-memory"])("lowers the rate on a plateau, with %j", async (features) => {
    const parameters = { with: features, taskEveryMs: 250 };
    const { run } = await runPlatform(load("own-agent.ts"), {
      until: "10s",
      parameters,
      faults: "at 3 s: kill n1:agent_01",
    });
    const reductions = Number(sectionOf(run, "plateau")["plateau.reductions"]);
    expect(reductions).toBeGreaterThan(0);
    expect(readTeam(run.world.nodes).variables["learning_rate"]?.value).toBeLessThanOrEqual(
      0.3 / 2 ** reductions,
    );
  });
});

describe("a hook that crashes a learning agent", () => {
  const withHook = (hook: string) =>
    loadCode({
      fileName: "books.ts",
      text: `import { defineFeature, exit } from "mabeam-live";
        import { definePlatform } from "mabeam-live/platform";
        const agent = { state: 0, only: ["agent_01"],
          ${hook} };
        export default definePlatform({ features: [defineFeature({ id: "books", agent })] });`,
    });
  const NO_LEDGER = 'no process on n1 has the name "ledger" (badarg)';

  it.each([
    ["afterTask", 'ctx.send("ledger", "done")', NO_LEDGER],
    ["mayTrain", 'ctx.send("ledger", "done")', NO_LEDGER],
    ["onStart", 'ctx.tablePut("debts", 1, 2)', 'n1 has no table "debts" (badarg)'],
    ["afterTask", 'exit("broke")', "broke"],
  ])("is named in the summary: %s with %s", async (hook, body, reason) => {
    const parameters = { nodes: 1, taskEveryMs: 100 };
    const { run } = await runPlatform(withHook(`${hook}: (ctx) => { ${body}; }`), {
      until: "1s",
      parameters,
    });
    expect(sectionOf(run, "callbackFailure")).toBe(
      `agent_01 (books) failed in ${hook} at books.ts:4: ${reason}`,
    );
  });
});
