// Trace and span ids: equal for the same run, and disjoint between runs that differ in anything.

import { expect, test } from "vitest";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { Run } from "../run/run.ts";
import { writeOtlpTraces } from "./otlp-traces.ts";

const BASE = optionsFor("bottleneck", 1);
const slow = (factor: number, atUs = 10_000) => ({
  atUs,
  action: { kind: "slow_node", target: "n1", factor },
});

function idsOf(options, untilUs = 50_000): Set<string> {
  const run = new Run({ ...BASE, ...options });
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  const ids = new Set(writeOtlpTraces(run).match(/(?<="(traceId|spanId|parentSpanId)":")\w+/g));
  expect(ids.size).toBeGreaterThan(10);
  expect([...ids].filter((id) => !/^([0-9a-f]{16}){1,2}$/.test(id))).toEqual([]);
  return ids;
}

test("runs that differ in scenario, seed, a parameter, a seeded bug or an input share no id", () => {
  const [name, value] = Object.entries(BASE.parameters).find(([, one]) => typeof one === "number");
  const runs = [
    {},
    optionsFor("supervision-basics", 1),
    { seed: 2 },
    { parameters: { ...BASE.parameters, [name]: value + 1 } },
    { defects: ["raft_small_quorum"] },
    { inputs: [slow(10)] },
    { inputs: [slow(11)] },
    { inputs: [slow(10, 10_001)] },
  ].flatMap((options) => [...idsOf(options)]);
  expect(new Set(runs).size).toBe(runs.length);
});

test("the same run keeps its ids, however it is written down and whenever it is exported", () => {
  const reversed = (object) => Object.fromEntries(Object.entries(object).reverse());
  const input = slow(10, 60_000);
  const early = idsOf({ inputs: [input] });
  const inputs = [reversed({ ...input, action: reversed(input.action) })];
  const later = idsOf({ inputs, parameters: reversed(BASE.parameters) }, 100_000);
  expect([...early].filter((id) => !later.has(id))).toEqual([]);
});
