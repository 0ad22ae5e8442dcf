/** The Elixir examples of agents, each without faults and with the one that its comment suggests. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readMessageCounts } from "#mabeam/agents/own/message-log.ts";
import type { OwnAgentReading } from "#mabeam/agents/own/readings.ts";
import { readConfig } from "#mabeam/platform/index.ts";
import { type PlayedTeam, playTeam } from "./testkit/play-team.ts";

const play = (name: string, plan = ""): Promise<PlayedTeam> =>
  playTeam(readFileSync(`examples/agents/${name}.ex`, "utf8"), { plan });

const valuesOf = (agents: readonly OwnAgentReading[], field: string): number[] =>
  agents.map(({ fields }) => Number(fields?.[field]));
const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const spreadOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);

it("the README's sensors find their highest reading", async () => {
  const [, source = ""] = /```elixir\n(.*?)```/s.exec(readFileSync("README.md", "utf8")) ?? [];
  const team = await playTeam(source, { plan: "" });
  const first = valuesOf(team.agentsAt(1.5), "highest");
  expect(spreadOf(first)).toBeGreaterThan(0);
  expect(valuesOf(team.agentsAt(8), "highest")).toEqual(Array(10).fill(Math.max(...first)));
});

describe("the traders", () => {
  it("vote for a tax, and have the same sum once trading has stopped", async () => {
    const team = await play("traders");
    const coins = valuesOf(team.agentsAt(22), "coins");
    expect([sumOf(coins), team.violation()]).toEqual([50, undefined]);
    expect(spreadOf(coins)).toBeGreaterThan(2);
    expect(team.output).toEqual([expect.stringContaining("the tax is 0.25")]);
  });

  it("lose coins when a node crashes", async () => {
    const team = await play("traders", "at 3 s: crash n5 for 2 s");
    const sum = sumOf(valuesOf(team.agentsAt(22), "coins"));
    expect(sum).toBeLessThan(50);
    expect(team.violation()).toBe(`coins_are_kept: they have ${sum} coins instead of 50`);
  });
});

describe("the sensors", () => {
  it("all end within 1% of the true mean", async () => {
    const team = await play("average");
    const agents = team.agentsAt(26);
    const mean = sumOf(valuesOf(agents, "reading")) / 10;
    expect(spreadOf(valuesOf(agents, "reading"))).toBeGreaterThan(80);
    for (const estimate of valuesOf(agents, "estimate"))
      expect(Math.abs(estimate / mean - 1)).toBeLessThan(0.01);
    expect(team.violation()).toBeUndefined();
  });

  it("drift apart in a partition, run twice, and then agree on a wrong average", async () => {
    const team = await play("average", "at 1500 ms: cut off n5 for 10 s");
    const during = team.agentsAt(11);
    const isolated = during.flatMap(({ isolatedCopies }) =>
      isolatedCopies.map(({ fields }) => Number(fields?.["estimate"])),
    );
    expect(isolated).toHaveLength(2);
    expect(Math.min(...isolated) - Math.max(...valuesOf(during, "estimate"))).toBeGreaterThan(10);
    expect(spreadOf(valuesOf(team.agentsAt(26), "estimate"))).toBeLessThan(1);
    expect(readMessageCounts(team.run.world).lost).toBeGreaterThan(0);
    expect(team.violation()).toMatch(/^estimates_are_within_one_percent: agent_\d+ estimates/);
  });
});

describe("the contract net", () => {
  it("awards each task to the cheapest bidder", async () => {
    const team = await play("contract-net");
    const awards: string[] = [];
    for (let tenths = 1; tenths <= 150; tenths++) {
      const [manager, ...bidders] = team.agentsAt(tenths / 10);
      if (manager?.fields?.["phase"] !== ":waiting") continue;
      const price = Math.min(...valuesOf(bidders, "price"));
      const cheapest = bidders.find(({ fields }) => fields?.["price"] === price)?.agent;
      const task = Number(manager.fields["task"]);
      awards[task - 1] = `Task ${task} goes to ${cheapest} for ${price}.`;
    }
    expect(awards.length).toBeGreaterThan(3);
    expect([team.output, team.violation()]).toEqual([awards, undefined]);
  });

  it("awards the task of a lost winner again, and it gets done", async () => {
    const team = await play("contract-net");
    const winner = team.agentsAt(2.5).find(({ fields }) => fields?.["busy"] === true);
    team.run.world.take({ kind: "kill_process", target: `n${(winner?.node ?? 0) + 1}:${winner?.agent}` });
    const bidders = team.agentsAt(9).slice(1);
    expect(team.output.map((line) => line.slice(0, 6))).toEqual(["Task 1", "Task 1", "Task 2"]);
    expect([sumOf(valuesOf(bidders, "done")), team.violation()]).toEqual([1, undefined]);
  });
});

it("the guide's scaler empties the example service's queues in a surge", async () => {
  const guide = readFileSync("docs/agents.md", "utf8").split("## Tune a service")[1] ?? "";
  const [scaler] = [...guide.matchAll(/```elixir\n(.*?)```/gs)].map(([, code]) => code);
  const service = readFileSync("examples/request-service.ex", "utf8");
  const team = await playTeam(service + scaler, { plan: "at 2 s: configure app.traffic = 5" });
  expect(sumOf(valuesOf(team.agentsAt(10), "queue"))).toBeLessThan(30);
  expect(team.violation()).toBeUndefined();
});

describe("the autoscaler", () => {
  const text = readFileSync("examples/agents/autoscaler.ex", "utf8");

  it("has the backend of request-service.ex", () => {
    const serviceOf = (source: string): string =>
      source
        .slice(source.indexOf("defmodule App.Backend do"), source.indexOf("{busy + length(begun), waiting}"))
        .replace("{:error, :refused}", ":refused");
    expect(serviceOf(text)).toBe(serviceOf(readFileSync("examples/request-service.ex", "utf8")));
  });

  it.each([1, 2, 3])("empties the queues in a surge and scales down after it, with seed %i", async (seed) => {
    const plan = "at 5 s: configure app.traffic = 5\nat 12 s: configure app.traffic = 1";
    const team = await playTeam(text, { plan, seed });
    const workersAt = (seconds: number): number => {
      team.agentsAt(seconds);
      const { settings } = readConfig(team.run.world.nodes);
      return Number(settings.find(({ path }) => path === "app.workers")?.value);
    };
    expect(workersAt(5)).toBe(3);
    expect(workersAt(11)).toBeGreaterThanOrEqual(6);
    expect(sumOf(valuesOf(team.agentsAt(11), "queue"))).toBeLessThan(30);
    expect([workersAt(17), team.violation()]).toEqual([3, undefined]);
  });

  it("keeps its workers when all agents restart in a surge", async () => {
    const kills = [1, 2, 3, 4, 5].map((n) => `at 11 s: kill n${n}:agent_0${n}`);
    const team = await playTeam(text, { plan: ["at 8 s: configure app.traffic = 5", ...kills].join("\n") });
    const workers = [11, 11.5, 12, 12.5, 13].map((seconds) => {
      team.agentsAt(seconds);
      return readConfig(team.run.world.nodes).settings.find(({ path }) => path === "app.workers")?.value;
    });
    expect(Math.min(...workers.map(Number))).toBe(workers[0]);
    expect(workers[0]).toBeGreaterThanOrEqual(6);
  });
});
