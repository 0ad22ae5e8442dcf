/**
 * overload: the same 600 messages a second reach four servers that can each handle 500. One queues them all, one drops the
 * newest, one drops the oldest, and one applies backpressure. Who bears the cost?
 */

import { summaryIn } from "#analysis/catalog.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import type { LanePolicy } from "../model/lane.ts";
import { overloadResults } from "../readings/results.ts";
import { bootLanes, LANES_NODE } from "./lanes.ts";

const POLICIES: readonly (readonly [name: string, policy: LanePolicy])[] = [
  ["keep_all", "unbounded"],
  ["drop_newest", "drop"],
  ["drop_oldest", "drop_oldest"],
  ["hold_source", "back_pressure"],
];

const PARAMETERS = [
  {
    name: "callsPerSecond",
    title: "Messages per second to each server",
    initial: 600,
    min: 1,
    max: 2_000,
  },
  {
    name: "serviceMs",
    title: "Service time (ms)",
    initial: 2,
    min: 0.1,
    max: 1_000,
  },
  {
    name: "waitingMax",
    title: "Bounded mailbox size",
    initial: 100,
    min: 1,
    max: 10_000,
    isWhole: true,
  },
  { name: "byChance", title: "Poisson arrivals", initial: false },
] as const satisfies readonly ParameterSpec[];

type OverloadParameters = ParametersOf<typeof PARAMETERS>;

export const overload: Scenario<OverloadParameters> = {
  ...summaryIn(manifest, "overload"),
  ...LANES_NODE,
  parameters: PARAMETERS,
  campaignParameters: { callsPerSecond: 60, serviceMs: 20, waitingMax: 10 },
  checkers: SUPERVISION_CHECKERS,
  results: overloadResults,
  boot: (_node, { callsPerSecond, serviceMs, waitingMax, byChance }) =>
    bootLanes(
      POLICIES.map(([name, policy]) => ({
        name,
        ratePerSecond: Number(callsPerSecond),
        serviceUs: Math.round(Number(serviceMs) * 1_000),
        byChance: byChance === true,
        policy,
        waitingMax: Number(waitingMax),
        timeoutUs: 0,
      })),
    ),
};
