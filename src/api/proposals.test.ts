// @module-tag slow

import { describe, expect, it } from "vitest";
import { readTeam } from "#mabeam/platform/index.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import { type Context, defineFeature, isTagged, type Module } from "../index.ts";
import { definePlatform, proposeVariableChange, runInBackground } from "./platform.ts";
import { report, runPlatform, scripted, sleepUntil } from "./testkit/platform.ts";

const proposer: Module = {
  name: "proposer",
  functions: {
    *propose(ctx: Context, variable: string, value: number) {
      yield* sleepUntil(ctx, 1_500);
      const outcome = yield* proposeVariableChange(ctx, variable, value);
      return outcome.ok ? outcome.value.value : outcome.error.type;
    },
  },
};

/** Agent 2, or a service on n2, proposes; all agents vote as told. */
function proposing(
  by: "agent" | "service",
  variable: string,
  value: number,
  decision: "accept" | "reject" = "accept",
) {
  const start = (ctx: Context) =>
    ctx.node === 1 && runInBackground(ctx, ["proposer", "propose", [variable, value]]);
  const service = scripted(function* (ctx) {
    if (by !== "service" || ctx.node !== 1) return;
    yield* sleepUntil(ctx, 1_500);
    const outcome = yield* proposeVariableChange(ctx, variable, value, { timeoutUs: 3_000_000 });
    report(ctx, outcome.ok ? outcome.value.value : outcome.error.type);
  });
  const feature = defineFeature({
    id: "mine",
    services: [service],
    modules: [proposer],
    agent: {
      state: null,
      onStart(ctx) {
        if (by === "agent") start(ctx);
        return null;
      },
      onMessage(ctx, message) {
        if (isTagged(message, "propose")) report(ctx, message[1]);
        return null;
      },
      onVote: () => ({ decision }),
    },
  });
  return definePlatform({ features: [feature] });
}

describe("proposeVariableChange", () => {
  it.each(PROTOCOLS)("tells an agent the value that took effect under %s", async (protocol) => {
    const parameters = { protocol, nodes: 4 };
    const { run, reports } = await runPlatform(proposing("agent", "learning_rate", 0.02), {
      until: protocol === "refinement" ? "6s" : "3500ms",
      parameters,
    });
    const { variables, proposals } = readTeam(run.world.nodes);
    expect(variables["learning_rate"]?.version).toBe(2);
    expect(reports.map(({ data }) => data)).toEqual([variables["learning_rate"]?.value]);
    expect(proposals.map((one) => one.proposer)).toEqual(["agent_02"]);
  });

  it.each([
    ["service", "batch_size", 128, "", 128],
    ["service", "batch_size", 128, "security", 128],
    ["agent", "batch_size", 128, "security", 128],
    ["service", "batch_size", 9_999, "", "invalid_value"],
    ["service", "batchsize", 128, "", "unknown_variable"],
    ["service", "weight_decay", 0.01, "", 0.01],
    ["agent", "weight_decay", 0.01, "", "not_permitted"],
  ] as const)("by %s, %s = %d, with %j gives %s", async (by, variable, value, features, expected) => {
    const options = { until: "2500ms", parameters: { with: features } };
    const { reports } = await runPlatform(proposing(by, variable, value), options);
    expect(reports.map(({ data }) => data)).toEqual([expected]);
  });

  it("is refused for an agent whose role may only vote", async () => {
    const options = {
      until: "2500ms",
      parameters: { with: "security" },
      faults: "at 500 ms: grant agent_02 the role voter",
    };
    const { reports } = await runPlatform(proposing("agent", "batch_size", 128), options);
    expect(reports.map(({ data }) => data)).toEqual(["not_permitted"]);
  });

  it("takes and gives a structured value as data, as does onVote", async () => {
    const service = scripted(function* (ctx) {
      yield* sleepUntil(ctx, 1_500);
      const outcome = yield* proposeVariableChange(ctx, "retry", { tries: 2 });
      report(ctx, outcome.ok && outcome.value.value);
    });
    const feature = defineFeature({
      id: "mine",
      variables: [
        { name: "retry", type: "structured", initial: { tries: 9 }, measure: ({ tries }) => tries },
      ],
      services: [service],
      agent: { state: null, onVote: (ctx, { changes }) => report(ctx, changes) },
    });
    const options = { until: "2500ms", parameters: { nodes: 1 } };
    const { reports } = await runPlatform(definePlatform({ features: [feature] }), options);
    expect(reports.map(({ data }) => data)).toEqual([
      [{ variable: "retry", from: { tries: 9 }, to: { tries: 2 } }],
      { tries: 2 },
    ]);
  });

  it("reports a rejection", async () => {
    const { reports } = await runPlatform(proposing("service", "batch_size", 128, "reject"), {
      until: "2500ms",
    });
    expect(reports.map(({ data }) => data)).toEqual(["rejected"]);
  });

  it("times out on a node that is cut off", async () => {
    const faults = ["at 1 s: cut n2 from n1", "at 1 s: cut n2 from n3"];
    const { reports } = await runPlatform(proposing("service", "batch_size", 128), { until: "5s", faults });
    expect(reports.map(({ data, atMs }) => [data, Math.round(atMs)])).toEqual([["timeout", 4_500]]);
  });
});
