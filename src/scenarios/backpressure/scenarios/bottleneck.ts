/**
 * bottleneck: one process to serve them all. It needs 2 ms for a call, so it can never do more than 500 a second; by
 * default 600 come. Nothing looks wrong until callers begin to give up, half a minute later.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { bottleneckResults } from "../readings/results.ts";
import { bootLanes, LANES_NODE } from "./lanes.ts";

const PARAMETERS = [
  { name: "callsPerSecond", title: "Calls per second", initial: 600, min: 1, max: 2_000 },
  { name: "serviceMs", title: "Service time (ms)", initial: 2, min: 0.1, max: 1_000 },
  { name: "timeoutMs", title: "Call timeout (ms)", initial: 5_000, min: 1, max: 60_000 },
  { name: "byChance", title: "Poisson arrivals", initial: false },
] as const satisfies readonly ParameterSpec[];

type BottleneckParameters = ParametersOf<typeof PARAMETERS>;

export const bottleneck: Scenario<BottleneckParameters> = {
  ...summaryIn(manifest, "bottleneck"),
  ...LANES_NODE,
  parameters: PARAMETERS,
  campaignParameters: { callsPerSecond: 300, timeoutMs: 200 },
  checkers: SUPERVISION_CHECKERS,
  results: bottleneckResults,
  boot: (_node, { callsPerSecond, serviceMs, timeoutMs, byChance }) =>
    bootLanes([
      {
        name: "counter",
        ratePerSecond: Number(callsPerSecond),
        serviceUs: Math.round(Number(serviceMs) * 1_000),
        byChance: byChance === true,
        policy: "unbounded",
        waitingMax: 0,
        timeoutUs: Math.round(Number(timeoutMs) * 1_000),
      },
    ]),
};
