/** What an agent reads of its node's metrics, and a team's variable that is bound to a setting. */

import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { defineFeature, defineServer, noreply, started } from "../index.ts";
import { clusterOf } from "./define-checker.ts";
import { openScenario, settingsOf } from "./options.ts";
import { definePlatform, propose, readMetric, recordMetric, sendToSelf } from "./platform.ts";

const metrics = {
  "shop.orders": { kind: "counter" },
  "shop.ms": { kind: "histogram" },
  "shop.size": { kind: "gauge" },
  "shop.unused": { kind: "gauge" },
};
const settings = { "shop.size": { initial: 2, min: 1, max: 9, isWhole: true } };
const variables = [{ name: "size", setting: "shop.size" }];

/** Node n takes 100 n orders a second. Each takes 100 ms in the first 2 s, and 10 ms afterwards. */
const shop = {
  server: defineServer("shop", {
    init(ctx) {
      ctx.sendAfter(10_000, ctx.self, "order");
      return started(0);
    },
    handleInfo(ctx, _message, size) {
      ctx.sendAfter(10_000, ctx.self, "order");
      recordMetric(ctx, "shop.orders", ctx.node + 1);
      recordMetric(ctx, "shop.ms", ctx.now() < 2e6 ? 100 : 10);
      recordMetric(ctx, "shop.size", size);
      return noreply(size);
    },
  }),
  onConfig: (_ctx, values) => values["shop.size"],
};

const featureOf = (options) => defineFeature({ id: "shop", services: [shop], metrics, settings, ...options });

async function play(seconds, behaviour, { faults = "", ...options } = {}) {
  const features = [featureOf({ agents: { watcher: { count: 3, ...behaviour } }, ...options })];
  const parameters = { nodes: 3 };
  const scenario = await openScenario(definePlatform({ features }), parameters);
  const run = new Run(settingsOf(scenario, { parameters, faults, until: `${seconds}s` }));
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  const cluster = clusterOf(run.world, undefined);
  return { cluster, states: cluster.agentStates("shop"), violation: run.checks.firstViolation?.text };
}

/** Keeps what `read` gives at each step. */
const logging = (read) => ({ state: [], step: (ctx, log) => [...log, read(ctx)] });
const near = (value) => expect.closeTo(value / 100, 1);

describe("readMetric", () => {
  it("gives the rate on the agent's own node, from the first read on", async () => {
    const { states } = await play(
      3,
      logging((ctx) => readMetric(ctx, "shop.orders") / 100),
    );
    expect(states.agent_01.slice(0, 3)).toEqual(Array(3).fill(near(100)));
    expect(states.agent_02.slice(0, 3)).toEqual(Array(3).fill(near(200)));
  });

  it("covers only the time since the last read, and the same time for all reads of one callback", async () => {
    const read = (ctx) => [undefined, "p99", "count", "count"].map((one) => readMetric(ctx, "shop.ms", one));
    const { states } = await play(4, logging(read));
    const [fifty, ten] = [expect.closeTo(50, -0.5), expect.closeTo(10, 0)];
    expect(states.agent_01[0].slice(0, 2)).toEqual([100, 100]);
    expect(states.agent_01.at(-1)).toEqual([10, ten, fifty, fifty]);
  });

  it("gives null where there is no value, and 0 for a rate over no time", async () => {
    const { states } = await play(2, {
      state: null,
      onStart(ctx) {
        readMetric(ctx, "shop.ms");
        sendToSelf(ctx, 0, "again");
      },
      onMessage: (ctx) => [
        readMetric(ctx, "shop.unused"),
        ...["mean", "p50", "rate"].map((one) => readMetric(ctx, "shop.ms", one)),
      ],
    });
    expect(states.agent_01).toEqual([null, null, null, 0]);
  });

  it("adds up the labels of a built-in metric", async () => {
    const { states } = await play(
      4,
      {
        state: 0,
        onStart: (ctx, _votes, { index }) => void (index === 0 && propose(ctx, "size", 5)),
        // The vote needs all three ballots, and each has another value of the label `decision`.
        onVote: (_ctx, _ballot, _votes, { index }) => ({ decision: ["accept", "reject", "abstain"][index] }),
        step: (ctx, votes) => votes + readMetric(ctx, "proposals.votes", "count"),
      },
      { variables },
    );
    expect(Object.values(states).reduce((sum, votes) => sum + votes)).toBe(3);
  });

  it.each([
    ["its agent is killed", "at 4 s: kill n3:agent_03"],
    ["its agent moves", "at 4 s: crash n3"],
    ["the telemetry server restarts", "at 4 s: kill n3:telemetry"],
  ])("does not reach back into the past when %s", async (_name, faults) => {
    const read = (ctx) => [ctx.now(), readMetric(ctx, "shop.ms"), readMetric(ctx, "shop.orders", "count")];
    const { states, violation } = await play(9, logging(read), { faults });
    const later = states.agent_03.filter(([atUs]) => atUs > 4e6);
    expect([violation, later.length > 2]).toEqual([undefined, true]);
    expect(later.filter(([, ms, orders]) => (ms ?? 10) !== 10 || orders < 0 || orders > 160)).toEqual([]);
  });

  it.each([
    [["shop.order"], 'there is no metric "shop.order"; did you mean shop.orders?'],
    [["shop.orders", "p95"], 'the counter shop.orders has no statistic "p95"; it has rate, count'],
  ])("names the mistake in %j", async (args, reason) => {
    const { violation } = await play(
      2,
      logging((ctx) => readMetric(ctx, ...args)),
    );
    expect(violation).toContain(reason);
  });
});

describe("a variable with a setting and no objective", () => {
  const proposing = { onStart: (ctx, _state, { index }) => void (index === 0 && propose(ctx, "size", 5)) };

  it("reaches the service on every node after the vote, also on one that restarts", async () => {
    const faults = "at 3 s: crash n2 for 1 s";
    const defaults = { examplesPerTask: 16, taskEveryMs: 1_000 };
    const { cluster, violation } = await play(7, proposing, { variables, faults, defaults });
    expect([cluster.statesOf("shop"), violation]).toEqual([[5, 5, 5], undefined]);
  });

  it("stays as it is if the team rejects the change", async () => {
    const { cluster } = await play(
      3,
      { ...proposing, onVote: () => ({ decision: "reject" }) },
      { variables },
    );
    expect(cluster.statesOf("shop")).toEqual([2, 2, 2]);
  });

  it("needs a team, which may be another feature's", () => {
    const service = featureOf({ variables });
    expect(() => definePlatform({ features: [service] })).toThrow(
      /size has a setting, so it needs an objective/,
    );
    const team = defineFeature({ id: "team", agents: { watcher: proposing } });
    expect(definePlatform({ features: [service, team] }).variables).toMatchObject([{ name: "size" }]);
  });

  it("takes none of the options of trials", () => {
    const leftOver = [{ ...variables[0], load: "shop.orders", metric: "cost" }];
    expect(() => featureOf({ variables: leftOver })).toThrow("give it one, or remove load, metric");
  });
});
