import { expect, test } from "vitest";
import { newMemory } from "../memory/index.ts";
import { NO_TUNING, studyOf, TUNING } from "../model/index.ts";
import { ANSWERED, STUDY } from "../testkit/index.ts";
import { stepTrial } from "./coordinate.ts";

const SIZE = { spec: { name: "size", initial: 4 }, value: 8 };
const POOL = { spec: { name: "pool", initial: 1 }, value: 1 };
const LOOP = {
  studies: [SIZE, POOL].map((one) => ({ ...STUDY, id: one.spec.name, variables: [one] })),
  ...{ interests: [], guardrails: [], slos: [] },
};

test("the windows of another study's trial are no part of a node's past", () => {
  const heard = [1, 16, 1].map((pool, node) => ({
    node,
    windows: [
      { startUs: 9_500_000, endUs: 10_000_000, point: { size: 4, pool }, changedUs: {}, values: { ms: 100 } },
    ],
  }));
  const trial = {
    number: 1,
    purpose: "probation",
    startedUs: null,
    changes: [{ variable: "size", baseValue: 4, value: 8 }],
  };
  const view = { variables: { size: SIZE, pool: POOL }, [TUNING]: NO_TUNING };
  const launch = stepTrial({ systemTimeUs: () => 10_000_000, hasDefect: () => false }, LOOP, {
    view,
    trial,
    heard,
    waitedUs: 0,
  });
  expect(launch.before.map(({ node }) => node)).toEqual([0, 2]);
});

const MEETS = { size: 8, changedUs: 0, good: 40, bad: 0 };
const BACK_FROM_TRIAL = { size: 8, changedUs: 9_400_000, good: 10, bad: 30 };

test.each([
  ["starts while the settled node misses one SLO of two", { control: { ...MEETS, bad: 40 } }, true],
  ["starts if the settled node has no events of the missed SLO", { control: { ...MEETS, good: 0 } }, true],
  ["waits if the settled node meets the SLOs", {}, false],
  ["waits until a node has settled", { control: BACK_FROM_TRIAL }, false],
  ["ignores a node that still runs a candidate", { others: { ...MEETS, size: 2, bad: 40 } }, false],
  ["does not wait out a long settling time", { control: { ...MEETS, bad: 40 }, settleUs: 20_000_000 }, true],
])(
  "the next wide trial %s",
  (_what, { control = MEETS, others = BACK_FROM_TRIAL, settleUs = 800_000 }, starts) => {
    const heard = [control, others, BACK_FROM_TRIAL].map(({ size, changedUs, good, bad }, node) => ({
      node,
      windows: [
        {
          ...{ startUs: 9_500_000, endUs: 10_000_000, point: { size }, changedUs: { size: changedUs } },
          ...{ values: { ms: 100 }, outcomes: { answered: { good, bad }, fresh: { good: 40, bad: 0 } } },
        },
      ],
    }));
    const trial = {
      ...{ number: 1, study: "size", source: "live", purpose: "search", isWide: true, leased: [] },
      ...{ startedUs: null, verdict: null, changes: [{ variable: "size", baseValue: 8, value: 2 }] },
    };
    const memory = { ...newMemory({ size: 8 }), misses: { slos: ["answered"], isSevere: true } };
    const studies = { size: { ...studyOf(NO_TUNING, "size"), memory } };
    const view = { variables: { size: SIZE }, [TUNING]: { ...NO_TUNING, trials: [trial], studies } };
    const slos = [ANSWERED, { ...ANSWERED, id: "fresh" }];
    const loop = { ...LOOP, nodes: 3, studies: [{ ...LOOP.studies[0], settleUs }], slos };
    const ctx = { systemTimeUs: () => 10_000_000, draw: () => 1, code: new Map(), hasDefect: () => false };
    const command = stepTrial(ctx, loop, { view, trial, heard, waitedUs: 0 });
    expect(command?.kind).toBe(starts ? "launch" : undefined);
  },
);

test("a node that has just recovered keeps only its windows since then", () => {
  const heard = [0, 1, 2].map((node) => ({
    node,
    windows: [0, 1, 2, 3, 4, 5].map((at) => {
      const bad = node === 0 && at >= 4 ? 0 : 30;
      return {
        ...{ startUs: 7_000_000 + at * 500_000, endUs: 7_500_000 + at * 500_000 },
        ...{ point: { size: 8, pool: 1 }, changedUs: {}, values: { ms: 100 } },
        outcomes: { answered: { good: 40 - bad, bad } },
      };
    }),
  }));
  const changes = [{ variable: "size", baseValue: 8, value: 12 }];
  const trial = { number: 1, study: "size", purpose: "vote", startedUs: null, leased: [0], changes };
  const view = { variables: { size: SIZE, pool: POOL }, [TUNING]: NO_TUNING };
  const ctx = { systemTimeUs: () => 10_000_000, draw: () => 1, hasDefect: () => false };
  const { before } = stepTrial(ctx, { ...LOOP, slos: [ANSWERED] }, { view, trial, heard, waitedUs: 0 });
  expect([0, 1, 2].map((node) => before.filter((one) => one.node === node).length)).toEqual([2, 6, 6]);
});
