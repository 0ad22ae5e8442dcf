import { describe, expect, test } from "vitest";
import { sinceRecovery } from "../judge/index.ts";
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
    verdictOn({ purpose: "holdback", proposal: "p", study: "size" }, [200, 200, 100], trials, {
      missedUs: 10_000_000,
    }),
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

const OVERLOAD = { ms: 500, bad: 30 };

test.each([
  ["a faster candidate", 30],
  ["a repair", 0],
])("in a wide trial, %s wins", (_what, bad) => {
  const levels = [OVERLOAD, { ms: 200, bad }, OVERLOAD];
  expect(verdictOn({ purpose: "search", isWide: true }, levels, [], {})).toBe("better");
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

describe.each([
  ["search", {}],
  ["wide trial", { isWide: true }],
])("in a %s", (_what, fields) => {
  /** The five nodes' levels: at first, in the last so many windows before the trial, during it, and after its lease. */
  function verdictAfter(first, windows, last, during, after = during) {
    const past = [...windowsOf(8, first).slice(0, -5 * windows), ...windowsOf(8, last).slice(-5 * windows)];
    const before = sinceRecovery([ANSWERED], past);
    const roundsAt = (count, levels) => roundsOf(count, () => [levels.slice(0, 2), levels.slice(2)]);
    const studies = { size: { memory: newMemory({ size: 4 }) } };
    const state = { variables: { size: SIZE }, proposals: [], [TUNING]: { ...NO_TUNING, studies } };
    const draft = { state, loop: { ...LOOP, interests: [], slos: [ANSWERED] }, hasDefect: () => false };
    const judgeAt = (rounds, stop = null, later = 0) => {
      const readings = { before, during: roundsAt(rounds, during), stop, after: roundsAt(later, after) };
      const trial = { ...trialOf(3, 16), study: "size", purpose: "search", rounds, roundsMax: 30, readings };
      return judge(draft, { ...trial, ...fields }, false);
    };
    const { rounds, isProvisional, ...stop } = firstVerdict(judgeAt);
    return isProvisional ? firstVerdict((later) => judgeAt(rounds, stop, later)) : stop;
  }

  const [O, MILD, STRAY] = [OVERLOAD, { ms: 100, bad: 10 }, { ms: 100, bad: 1 }];

  test.each([
    ["both nodes have recovered", [100, 100, O, O, O]],
    ["one node has recovered", [100, O, O, O, O]],
    ["they have recovered but for a stray failure", [STRAY, STRAY, O, O, O]],
  ])("a value that changes nothing does not win if %s", (_how, last) => {
    for (const windows of [2, 4, 7])
      expect(verdictAfter(O, windows, last, last)).not.toMatchObject({ verdict: "better" });
  });

  test("a recovery that begins with the trial and outlasts it gets no credit", () => {
    expect(verdictAfter(O, 4, O, [100, 100, O, O, O])).toMatchObject({
      verdict: "conditions_changed",
      finding: { kind: "recovered_anyway" },
    });
  });

  test("recovered nodes that are a little faster than the others make no winner", () => {
    for (const ms of [95, 99]) {
      const levels = [ms, ms, 100, 100, 100];
      expect(verdictAfter([O, O, 100, 100, 100], 6, levels, levels).verdict).not.toBe("better");
    }
  });

  test("a recovery of all nodes makes no loser", () => {
    const levels = [100, 100, 100, 100, 100];
    expect(verdictAfter(O, 4, levels, levels).verdict).toBe("no_gain");
  });

  test.each([
    ["had only improved", [MILD, MILD, O, O, O]],
    ["had not both recovered", [100, O, O, O, O]],
  ])("a cure wins on nodes that %s, if they relapse without it", (_how, last) => {
    expect(verdictAfter(O, 4, last, [100, 100, O, O, O], last)).toMatchObject({
      verdict: "better",
      finding: { kind: "slo", isElsewhere: false },
    });
  });
});
