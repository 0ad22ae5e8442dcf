import { expect, test } from "vitest";
import { newMemory } from "../memory/index.ts";
import { NO_TUNING, TUNING } from "../model/index.ts";
import { ANSWERED, firstVerdict, LATENCY, roundsOf, STUDY, windowsOf } from "../testkit/index.ts";
import { caseOf, judge, sharesResource } from "./verdicts.ts";

const SIZE = {
  spec: { name: "size", type: "integer", initial: 4, min: 1, max: 256, scale: "log" },
  value: 4,
};
const SPEED = { id: "speed", goal: LATENCY };
const FRESH = { id: "fresh", goal: STUDY.constraints[0] };
const LOOP = {
  studies: [{ ...STUDY, variables: [SIZE] }],
  interests: [SPEED, FRESH],
  guardrails: [],
  slos: [],
};

const trialOf = (number, value) => ({
  ...{ number, epoch: 1, interest: "speed", readings: {}, leased: [0], nodes: [0, 1, 2] },
  changes: [{ variable: "size", baseValue: 4, value }],
});

test.each([
  ["a repeated trial starts from the earlier loss", 64, FRESH, -0.4],
  ["a smaller step starts from its share of the loss", 16, FRESH, -0.2],
  ["the interest that asks for a smaller step presumes no loss", 16, SPEED, undefined],
])("%s", (_what, value, interest, gain) => {
  const trials = [{ ...trialOf(1, 64), effects: { [interest.id]: { gain: -0.4, error: 0.05 } } }];
  const state = { variables: { size: SIZE }, [TUNING]: { ...NO_TUNING, trials } };
  const given = caseOf({ state, loop: LOOP, hasDefect: () => false }, trialOf(2, value));
  expect(given.priorFor?.(interest)?.gain).toEqual(gain && expect.closeTo(gain));
});

test.each([
  [["a"], "a"],
  [["ab"], "ab"],
  [["a", "abc"], "a"],
])("spillover in the trials of %j shows a shared resource for %s", (moved, expected) => {
  const trials = moved.map((names) => ({
    finding: { kind: "spillover" },
    changes: [...names].map((variable) => ({ variable })),
  }));
  expect([..."abc"].filter((name) => sharesResource({ trials }, [name])).join("")).toBe(expected);
});

/** The verdict on a trial whose windows keep these levels, beside the study's earlier trials and its memory. */
function verdictOn(fields, [before, ...levels], trials, remembered, { proposals = [], ...loop } = {}) {
  const studies = { size: { memory: { ...newMemory({ size: 4 }), ...remembered } } };
  const state = { variables: { size: SIZE }, proposals, [TUNING]: { ...NO_TUNING, trials, studies } };
  const draft = {
    state,
    loop: { ...LOOP, interests: [], slos: [ANSWERED], ...loop },
    hasDefect: () => false,
  };
  return firstVerdict((rounds) => {
    const readings = {
      before: windowsOf(8, before),
      during: roundsOf(rounds, () => levels),
      stop: null,
      after: [],
    };
    return judge(draft, { ...trialOf(3, 16), rounds, roundsMax: 30, readings, ...fields }, false);
  }).verdict;
}

test.each([
  ["keeps a repair from the onset of an outage", 10_500_000, "harmless"],
  ["undoes a change from before the outage", 5_000_000, "harmful"],
  ["undoes a later repair", 15_000_000, "harmful"],
])("a holdback in which the other nodes recover %s", (_what, startedUs, expected) => {
  const trials = [
    { ...trialOf(1, 16), proposal: "p", isWide: true, startedUs },
    { ...trialOf(2, 16), proposal: "p", purpose: "probation", pooled: { gain: -0.2 } },
  ];
  expect(
    verdictOn({ purpose: "holdback", proposal: "p" }, [200, 200, 100], trials, { missedUs: 10_000_000 }),
  ).toBe(expected);
});

test.each([
  ["keeps a change whose probation showed its interest a gain", 150, "harmless"],
  ["undoes a change whose probation showed its interest none", 300, "harmful"],
])("a holdback in which the other nodes recover %s", (_what, mean, expected) => {
  const samplesOf = (mean) => ({ ms: { count: 8, mean, squares: 8 } });
  const nodes = [{ node: 0, before: samplesOf(300), during: samplesOf(mean) }];
  const trials = [{ ...trialOf(2, 16), proposal: "p", purpose: "probation", pooled: { gain: -0.2 }, nodes }];
  const proposals = [{ id: "p", stakes: { priority: "limit", stances: [{ decision: "accept" }] } }];
  const run = { proposals, interests: [{ ...SPEED, studies: ["size"] }] };
  expect(verdictOn({ purpose: "holdback", proposal: "p" }, [200, 200, 100], trials, {}, run)).toBe(expected);
});

const RETURNED = { regression: { isReturning: true, targets: [{ size: 4 }] } };

test.each([
  ["a faster candidate wins", {}, 30, "better"],
  ["a faster candidate does not win while harm may be fading", RETURNED, 30, "not_sure"],
  ["a repair wins while harm may be fading", RETURNED, 0, "better"],
])("in a wide trial, %s", (_what, memory, bad, expected) => {
  const overload = { ms: 500, bad: 30 };
  expect(
    verdictOn({ purpose: "search", isWide: true }, [overload, { ms: 200, bad }, overload], [], memory),
  ).toBe(expected);
});

test.each([
  [1, "no_gain"],
  [2, "better"],
])("the evidence of %i inconclusive trials of a change adds up to %s", (count, expected) => {
  const trials = [
    { ...trialOf(1, 16), pooled: { gain: 0.2, margin: 0.002 } },
    { ...trialOf(2, 16), pooled: { gain: 0.01, margin: 0.2 } },
  ].map((one) => ({ ...one, interest: undefined, verdict: "not_sure" }));
  const search = { purpose: "search", interest: undefined };
  expect(verdictOn(search, [100, 99, 100], trials.slice(-count), {})).toBe(expected);
});

test.each([
  [[], 8, "harmless"],
  [[{ load: 80, values: { size: 4 } }], 8, "harmful"],
  [[{ load: 80, values: { size: 4 } }], 80, "harmless"],
])(
  "with the cures %j, a return to the values of a load of %i that deepens the miss is %s",
  (cures, load, expected) => {
    const levels = [5, 30, 5].map((bad) => ({ ms: 100, bad }));
    const remembered = {
      cures,
      goods: [{ values: { size: 16 }, load, missed: [] }],
      load: 80,
      regression: { isRecent: true, targets: [{ size: 16 }] },
    };
    expect(verdictOn({ purpose: "search", patienceUs: 8_000_000 }, levels, [], remembered)).toBe(expected);
  },
);

test("a search towards a value that has missed an SLO is judged with that SLO at risk", () => {
  const failures = [{ values: { size: 64 }, from: { size: 4 }, load: null, slos: ["answered"] }];
  const studies = { size: { memory: { ...newMemory({ size: 4 }), failures } } };
  const state = { variables: { size: SIZE }, [TUNING]: { ...NO_TUNING, studies } };
  const given = caseOf(
    { state, loop: LOOP, hasDefect: () => false },
    { ...trialOf(2, 16), purpose: "search" },
  );
  expect(given.slosAtRisk).toEqual(["answered"]);
});
