// @module-tag slow
/**
 * The behaviours of this project against traces recorded from Erlang/OTP 25 and Elixir 1.14.
 *
 * A scenario that is not answered as recorded must stand in KNOWN_GAPS; one that stands there must still fail.
 */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { ConformanceCase } from "../testkit/conformance/compare.ts";
import { compareTraces } from "../testkit/conformance/compare.ts";
import { type Machine, runScenario } from "./run-case.ts";

const SUITES: Readonly<Record<string, number>> = {
  supervisor: 178,
  gen_server: 109,
  processes: 106,
  dynamic_supervisor: 32,
  task_supervisor: 52,
  registry: 39,
  agent: 9,
};

const KNOWN_GAPS: readonly string[] = [];

/** Whether the trace depends on a race: between a busy supervisor and its caller, or a child with shutdown 0 and its killer. */
function isRace({ id, scenario }: ConformanceCase, schedulers: number): boolean {
  return id === "supervisor/ggoao64" || (schedulers > 1 && /"shutdown":0\b/.test(JSON.stringify(scenario)));
}

function corpus(suite: string): readonly ConformanceCase[] {
  const file = new URL(`./corpus/${suite}.jsonl.gz`, import.meta.url);
  const lines = gunzipSync(readFileSync(file)).toString("utf8").split("\n");
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as ConformanceCase);
}

/** What is wrong with a scenario's trace, or undefined. */
function wrongWith({ scenario, expect: expected }: ConformanceCase, machine?: Machine): string | undefined {
  const difference = compareTraces(expected ?? { steps: [] }, runScenario(scenario, machine));
  if (difference === undefined) return undefined;
  const { step, where, want, have } = difference;
  const does = JSON.stringify(scenario.steps[step]);
  return `step ${step}, ${where}: want ${JSON.stringify(want)}, have ${JSON.stringify(have)}; does ${does}`;
}

describe.each(Object.entries(SUITES))("%s", (suite, count) => {
  test("behaves as recorded from OTP", { timeout: 120_000 }, () => {
    const cases = corpus(suite);
    expect(cases).toHaveLength(count);
    const wrong = cases
      .map((one) => [one.id, wrongWith(one)] as const)
      .filter(([, what]) => what !== undefined);
    const gaps = KNOWN_GAPS.filter((id) => id.startsWith(`${suite}/`));
    const unexpected = wrong.filter(([id]) => !gaps.includes(id));
    expect(unexpected).toEqual([]);
    const closed = gaps.filter((id) => !wrong.some(([wrongId]) => wrongId === id));
    expect(closed, "these pass now: take them out of KNOWN_GAPS").toEqual([]);
  });

  test.each([1, 2, 8])("and so where every turn takes time, on %i schedulers", (schedulers) => {
    const wrong = corpus(suite).flatMap((one) =>
      isRace(one, schedulers) ? [] : (wrongWith(one, { schedulers, handlerCostUs: 1 }) ?? []),
    );
    expect(wrong).toEqual([]);
  });
});

test("the comparison notices a trace that differs by one event", () => {
  const [first] = corpus("supervisor");
  const steps = first?.expect?.steps ?? [];
  const shortened = steps.map((step, index) =>
    index === 0 ? { ...step, ev: step.ev?.slice(1) ?? [] } : step,
  );
  expect(compareTraces({ steps }, { steps })).toBeUndefined();
  expect(compareTraces({ steps }, { steps: shortened })).toMatchObject({ step: 0 });
});
