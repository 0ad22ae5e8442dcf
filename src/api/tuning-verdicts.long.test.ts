// Two verdicts that chance makes easy to get wrong: a value just beyond a constraint, and a fault that passes during a trial.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { summarizePlatform } from "#mabeam/platform/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { openTuned } from "#testing/testkit/sim/tuned-platform.ts";
import { defineFeature, defineServer, noreply, started } from "../index.ts";
import { recordMetric, recordOutcome } from "./platform.ts";
import { playTeam } from "./user-code/elixir/testkit/play-team.ts";

describe("the constraint of tuned-cache.ex", () => {
  const CACHE = readFileSync("examples/tuned-cache.ex", "utf8");
  /** A tenth of the reads are stale at about this time to live, and barely more at 1,000 ms, which the agents try. */
  const LIMIT_MS = 900;
  /** So slight a breach can take a whole probation and a whole holdback, of 15 s each, to show. */
  const DECIDED_S = 35;

  function summarizeAt({ run, violation }, seconds) {
    run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
    expect(violation()).toBeUndefined();
    return summarizePlatform(run.world.nodes);
  }

  test.each(testSeeds([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 2))(
    "no value stays beyond it (seed %i)",
    async (seed) => {
      const played = await playTeam(CACHE, { seed });
      let ttlMs = 0;
      let beyondS = 0;
      for (let atS = 1; atS <= 40 || beyondS > 0; atS++) {
        ttlMs = summarizeAt(played, atS).variables.cache_ttl_ms.value;
        beyondS = ttlMs > LIMIT_MS ? beyondS + 1 : 0;
        expect(beyondS, `${ttlMs} ms at ${atS} s`).toBeLessThan(DECIDED_S);
      }
      expect(ttlMs).toBeGreaterThan(250);
    },
  );

  test("a value that breaks it only after its probation is undone", async () => {
    const text = CACHE.replace("377, 3000)", "377, Application.get_env(:cache, :change_ms))").replace(
      "settings: [",
      '$&"cache.change_ms": [title: "Life of the data", initial: 3000, min: 100, max: 3000], ',
    );
    // About 12% of the reads are then stale.
    const played = await playTeam(text, { plan: "at 25 s: configure cache.change_ms = 1700" });
    const { trials, variables } = summarizeAt(played, 25);
    const values = { cache_ttl_ms: variables.cache_ttl_ms.value };
    expect(trials).toContainEqual(
      expect.objectContaining({ purpose: "probation", values, verdict: "harmless" }),
    );
    const { rollbacks } = summarizeAt(played, 35);
    expect(rollbacks).toMatchObject([{ values, reason: expect.stringContaining("a constraint was broken") }]);
    expect(rollbacks[0].restored.cache_ttl_ms).toBeLessThan(500);
  });
});

/** Answers take 20 ms, and ten times as long on a node while it is slow. `slowMs` gives that time for a size. */
function slowFeature({ fromS, untilS, slowMs = () => 200 }) {
  const server = defineServer("backend", {
    init(ctx) {
      ctx.sendAfter(25_000, ctx.self, "request");
      return started(4);
    },
    handleInfo(ctx, _request, size) {
      ctx.sendAfter(25_000, ctx.self, "request");
      const isSlow = ctx.now() >= fromS * 1e6 && ctx.now() < untilS[ctx.node] * 1e6;
      const ms = ((isSlow ? slowMs(size) : 20) * ctx.drawBetween("noise", 80, 120)) / 100;
      recordMetric(ctx, "app.sent");
      recordMetric(ctx, "app.latency_ms", ms);
      recordOutcome(ctx, "in_time", ms <= 100);
      return noreply(size);
    },
  });
  return defineFeature({
    id: "app",
    services: [{ server, onConfig: (_ctx, settings) => settings["app.size"] }],
    settings: { "app.size": { title: "Size", initial: 4, min: 1, max: 64, isWhole: true } },
    metrics: {
      "app.sent": { kind: "counter", title: "Requests sent" },
      "app.latency_ms": { kind: "histogram", title: "Response time", unit: "ms" },
    },
    objectives: { in_time: { title: "Answers within 100 ms", target: 0.95 } },
    variables: [
      {
        name: "size",
        setting: "app.size",
        scale: "log",
        load: "app.sent",
        trialEveryTasks: 2,
        objective: { metric: "app.latency_ms" },
      },
    ],
  });
}

describe("nodes that are slow for a while", () => {
  // At 5 s the trials begin at once. At 14 s the values have done well for long enough that the agents first wait for 12 s.
  const cases = [
    [5, 7.3],
    [5, 8.1],
    [14, 27.3],
    [14, 28.1],
  ].flatMap((times) => [0, 0.4, 1.1].map((stepS) => [...times, stepS]));

  test.each(cases)(
    "from %d s until %d s, and each %d s longer than the last, give no value the credit",
    async (fromS, firstS, stepS) => {
      const untilS = [2, 0, 4, 1, 3].map((place) => firstS + place * stepS);
      const { at } = await openTuned([slowFeature({ fromS, untilS })], {
        seed: Math.round(10 * firstS),
        parameters: { nodes: 5 },
      });
      const { trials, results, proposals } = at(Math.max(...untilS) + 6);
      const meetsRecovery = ({ nodes, startedAtUs, endedAtUs }) =>
        untilS.some(
          (atS, node) =>
            nodes.includes(`n${node + 1}`) && (atS + 1) * 1e6 > startedAtUs && atS * 1e6 < endedAtUs,
        );
      expect(trials.filter(meetsRecovery), "a node recovers in its trial, or just before").not.toEqual([]);
      expect(results).not.toContain("search better");
      expect(proposals).toEqual([]);
    },
  );

  test.each([
    [5, 10],
    [14, 29],
  ])("from %d s on are repaired by %d s, by a value that does help", async (fromS, repairedS) => {
    const untilS = Array(5).fill(Number.POSITIVE_INFINITY);
    const feature = slowFeature({ fromS, untilS, slowMs: (size) => 20 + 720 / size });
    const { at } = await openTuned([feature], { parameters: { nodes: 5 } });
    const countLate = ({ objectives }) => objectives.find(({ id }) => id === "in_time").total.bad;
    const repaired = at(repairedS);
    expect(repaired.values.size).toBeGreaterThan(11);
    const later = at(repairedS + 6);
    expect([countLate(later), later.rollbacks]).toEqual([countLate(repaired), []]);
  });
});
