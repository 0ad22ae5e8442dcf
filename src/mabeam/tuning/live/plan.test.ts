import { expect, test } from "vitest";
import { newMemory } from "../memory/index.ts";
import { NO_INTEREST_STATE, NO_TUNING, TUNING } from "../model/index.ts";
import { ANSWERED, LATENCY, STUDY } from "../testkit/index.ts";
import { landscapeAround } from "./landscape.ts";
import { planLive } from "./plan.ts";
import { sceneOf } from "./scene.ts";

const S = 1_000_000;
const spec = { name: "size", type: "integer", initial: 50, min: 0, max: 100 };
const study = { ...STUDY, variables: [{ spec, definition: {} }] };
const SPEAKER = { interest: { id: "speed", goal: LATENCY }, hasLimit: false, isPastLimit: false };

const lossOf = (mean) => ({ count: 20, mean, squares: 20 });
const seen = (size, mean, fields = {}) => ({ values: { size }, loss: lossOf(mean), ...fields });
const trialOf = (value, fields = {}) => ({
  ...{ study: "size", purpose: "search", epoch: 1, proposal: null },
  changes: [{ variable: "size", baseValue: 50, value }],
  ...fields,
});

/** An agent's view at 30 s, with an agreed size of 50. Without an SLO, its steps may be large. */
function samplerOf({ trials = [], observations = [], slos = [], ...remembered }) {
  const memory = { ...newMemory({ size: 50 }), baseline: lossOf(100), load: 80, ...remembered };
  return {
    loop: { nodes: 5, interests: [], studies: [study], slos },
    sampling: { nowUs: 30 * S },
    view: {
      variables: { size: { spec, value: 50, isFrozen: false } },
      [TUNING]: { ...NO_TUNING, trials, studies: { size: { epoch: 1, memory, observations } } },
    },
  };
}

function plannedSizes(known) {
  const plan = planLive(samplerOf(known), study, []);
  return plan === undefined ? [] : [plan.tryValues, ...plan.further].map(({ size }) => size);
}

const landscapeOf = (known, speaker) =>
  landscapeAround({ ...sceneOf(samplerOf(known), study), speaker }, undefined);

const MILD = { slos: ["answered"], isSevere: false };
const ROLLBACK = { kind: "rollback", from: { size: 50 }, values: { size: 90 }, load: 80, atUs: 20 * S };

const OUTAGE = {
  misses: { ...MILD, isSevere: true },
  missedUs: 15 * S,
  changedUs: 20 * S,
  failures: [ROLLBACK],
};

test.each([
  ["gets a wide trial short of the failed value", {}, [80, 20, 40, 60]],
  ["first gets time to pass after an undo", { waitUntilUs: 32 * S }, []],
  ["gets one candidate if it is mild", { misses: MILD }, [25]],
  ["gets one with a shared resource", { trials: [trialOf(90, { finding: { kind: "spillover" } })] }, [25]],
])("an outage that outlasts a rollback %s", (_what, known, sizes) => {
  expect(plannedSizes({ ...OUTAGE, ...known })).toEqual(sizes);
});

test.each([
  ["goes on while it has cost less than tuning has saved", { balance: 0 }, true],
  ["stops when it has cost more", { balance: -1 }, false],
  ["still repairs a miss then", { balance: -1, misses: MILD }, true],
  ["pauses after an undo", { holdUntilUs: 31 * S }, false],
  ["does not pause in an outage", { holdUntilUs: 31 * S, misses: OUTAGE.misses }, true],
])("the search %s", (_what, known, isOn) => {
  expect(plannedSizes(known).length > 0).toBe(isOn);
});

const leftAt = (size, atS) => ({ earlier: [{ values: { size }, leftUs: atS * S, isFirm: false }] });

test.each([
  ["near the agreed value", {}, [40, 60]],
  ["near the value before a recent change", leftAt(40, 15), [30, 40]],
  ["near the agreed value once that has lasted 20 s", leftAt(40, 5), [40, 60]],
  [
    "also near a value without any effect",
    { observations: [seen(63, 100, { verdict: "no_gain" })] },
    [40, 60, 70],
  ],
  ["also up to a value that was undone as a precaution", { withdrawn: { size: 70 } }, [40, 60, 70]],
  ["anywhere while an SLO is missed", { misses: MILD }, [10, 30, 40, 60, 70, 90]],
  ["anywhere while a constraint is broken", { breached: ["stale"] }, [10, 30, 40, 60, 70, 90]],
  [
    "anywhere for an interest past its limit",
    {},
    [10, 30, 40, 60, 70, 90],
    { ...SPEAKER, isPastLimit: true },
  ],
  ["anywhere if no SLO counts requests", { slos: [] }, [10, 30, 40, 60, 70, 90]],
])("a candidate may lie %s", (_what, known, sizes, speaker = undefined) => {
  const { isOpen } = landscapeOf({ slos: [ANSWERED], ...known }, speaker);
  expect([10, 30, 40, 60, 70, 90].filter((size) => isOpen({ size }))).toEqual(sizes);
});

test("the first step for a gain is a small one where an SLO counts requests", () => {
  expect([[ANSWERED], []].flatMap((slos) => plannedSizes({ slos }))).toEqual([63, 75]);
});

test.each([
  [0.5, true],
  [0.9, false],
])("after a partial repair, a winner with %f of its excess is tried again: %s", (excess, isTried) => {
  const observations = [seen(50, 100, { excess: 1 }), seen(83, 100, { excess, verdict: "better" })];
  expect(plannedSizes({ misses: MILD, observations }).includes(83)).toBe(isTried);
});

test.each([
  ["is tried against the agreed one", seen(70, 90), [], [70]],
  ["is left if it was slower", seen(70, 120), [], []],
  ["is left if it was refused", seen(70, 90, { refusal: "vote" }), [], []],
  ["is left after two trials", seen(70, 90), [trialOf(70), trialOf(70)], []],
])("an interest's winner that was not agreed %s", (_what, point, trials, sizes) => {
  const observations = [seen(50, 100), { ...point, verdict: "better" }];
  expect(landscapeOf({ observations, trials }, SPEAKER).retries.map(({ size }) => size)).toEqual(sizes);
});

test.each([
  ["stays in the search after a joint win", "better", 1],
  ["rests after a joint loss", "worse", 0],
])("a variable without an effect of its own %s", (_what, verdict, count) => {
  const flat = [25, 75].map((size) => trialOf(size, { verdict: "no_gain", pooled: { gain: 0 } }));
  const joint = trialOf(70, { verdict, changes: [...trialOf(70).changes, { variable: "other" }] });
  expect(landscapeOf({ trials: [...flat, joint] }, { ...SPEAKER, hasLimit: true }).dimensions).toHaveLength(
    count,
  );
});

test.each([
  ["limit", SPEAKER, [60]],
  ["limit", { ...SPEAKER, isPastLimit: true }, [60, 70, 80]],
  ["load", SPEAKER, [60, 70, 80]],
])("a veto of 70 after a restart for the %s, case %#", (cause, speaker, open) => {
  const sampler = samplerOf({
    trials: [trialOf(70, { epoch: 0, stakes: { priority: "veto", stances: [] } })],
  });
  sampler.view[TUNING].studies.size.cause = cause;
  const { isOpen } = landscapeAround({ ...sceneOf(sampler, study), speaker }, undefined);
  expect([60, 70, 80].filter((size) => isOpen({ size }))).toEqual(open);
});

test.each([
  [undefined, "tryValues"],
  [{ kind: "spillover" }, "propose"],
])("a winner with the finding %j leads to %s", (finding, step) => {
  const winner = trialOf(70, { number: 1, verdict: "better", startedUs: 27 * S, finding });
  const sampler = samplerOf({ trials: [winner], observations: [seen(50, 100), seen(70, 60)] });
  expect(planLive(sampler, study, [winner])).toHaveProperty(step);
});

const SPEED = { id: "speed", goal: LATENCY, limit: null, share: 1, studies: ["size"] };
const COST = { ...SPEED, id: "cost", goal: { ...LATENCY, key: "cost" } };
const effectOf = (gain) => ({ gain, error: 0.01, current: 100, candidate: 100 * Math.exp(-gain) });
const wonFor = (speed, cost) => ({
  ...{ verdict: "better", interest: "speed" },
  effects: { speed: effectOf(speed), cost: effectOf(cost) },
});

/** The first agent speaks for speed. */
function speakerOf(known, interests) {
  const sampler = samplerOf(known);
  return { ...sampler, loop: { ...sampler.loop, interests }, sampling: { nowUs: 30 * S, agent: "agent_01" } };
}

test.each([
  ["is tried first", wonFor(0.3, 0), 13],
  ["is left if another interest would oppose it", wonFor(0.3, -0.3), 75],
  ["is tried first if another interest's trial found it", { ...wonFor(0.3, 0), interest: "cost" }, 13],
  ["is left if it was only another interest's gain", { ...wonFor(0, 0.3), interest: "cost" }, 75],
  ["is left if it has had its vote", { ...wonFor(0.3, 0), proposal: 4 }, 75],
])("a winner from before a change of load %s", (_what, fields, size) => {
  const sampler = speakerOf({ trials: [trialOf(13, { ...fields, epoch: 0, basis: {} })] }, [SPEED, COST]);
  expect(planLive(sampler, study, []).tryValues).toEqual({ size });
});

test("an interest past its limit, with a veto on each variable, trades the costly one for the cheap one", () => {
  const [from, cache] = [
    { size: 50, cache: 50 },
    { ...spec, name: "cache" },
  ];
  const trials = Object.entries({ size: -0.08, cache: -0.045 }).map(([variable, cost]) => ({
    ...trialOf(51, { ...wonFor(0.08, cost), from, proposal: 1, stakes: { priority: "veto", stances: [] } }),
    changes: [{ variable, baseValue: 50, value: 51 }],
  }));
  const observations = [{}, { size: 51 }, { cache: 51 }].map((moved, at) => ({
    ...{ values: { ...from, ...moved }, loss: lossOf(at === 0 ? 100 : 92) },
    ...(at > 0 && { refusal: "veto" }),
  }));
  const limited = [
    { ...SPEED, limit: 90 },
    { ...COST, limit: 101 },
  ];
  const sampler = speakerOf({ trials, observations, values: from }, limited);
  const both = { ...study, variables: [...study.variables, { spec: cache, definition: {} }] };
  sampler.loop.studies = [both];
  sampler.view.variables.cache = { spec: cache, value: 50, isFrozen: false };
  sampler.view[TUNING].interests = { ...NO_INTEREST_STATE, pastLimit: ["speed"] };
  expect(planLive(sampler, both, []).tryValues).toEqual({ size: 39, cache: 65 });
});

test.each([
  ["a winner with a better objective", [seen(83, 70, { excess: 1.2, verdict: "better" })], []],
  ["a candidate whose node was lost", [], [trialOf(83, { isWide: true, verdict: "no_data" })]],
])("after a partial repair, %s is tried while the miss stays severe", (_what, others, arms) => {
  const known = {
    observations: [seen(50, 100, { excess: 1 }), ...others],
    trials: [trialOf(50, { verdict: "better", proposal: 1 }), ...arms],
  };
  const isTried = (isSevere) => plannedSizes({ ...known, misses: { ...MILD, isSevere } }).includes(83);
  expect([true, false].map(isTried)).toEqual([true, false]);
});

test.each([
  [0.2, 1],
  [0.05, 0],
])("two unclear trials with a gain of %f leave %i variables in an interest's search", (gain, count) => {
  const unclear = { verdict: "not_sure", pooled: { gain: 0 }, effects: { speed: { gain, error: 0.15 } } };
  const trials = [25, 75].map((size) => trialOf(size, unclear));
  expect(landscapeOf({ trials }, { ...SPEAKER, hasLimit: true }).dimensions).toHaveLength(count);
});

test("an overload tries values that cost an interest its reserve, because slower machines may need them", () => {
  const trials = [trialOf(45, { ...wonFor(0, -0.3), verdict: "worse" })];
  const missed = { misses: { ...MILD, isSevere: true, followsLoad: true }, missedUs: 25 * S };
  const plan = planLive(speakerOf({ ...missed, trials }, [{ ...COST, limit: 101 }]), study, []);
  expect([plan.tryValues, ...plan.further].map(({ size }) => size)).toEqual([80, 20, 40, 60]);
});

test.each([
  [0, true],
  [0.01, false],
])(
  "a slower candidate of a wide trial with an excess of %f gets a trial of its own: %s",
  (excess, isTried) => {
    const observations = [seen(50, 100, { excess: 0.05 }), seen(83, 150, { excess, verdict: "worse" })];
    const trials = [trialOf(83, { isWide: true, verdict: "worse" })];
    expect(plannedSizes({ misses: MILD, observations, trials }).includes(83)).toBe(isTried);
  },
);

test.each([
  ["is tried again once the best one has been rolled back", { failures: [ROLLBACK] }, [70]],
  ["is left without a rollback", {}, []],
  [
    "is left with a shared resource",
    { failures: [ROLLBACK], trials: [trialOf(90, { finding: { kind: "spillover" } })] },
    [],
  ],
])("the second best winner %s", (_what, known, sizes) => {
  const observations = [seen(50, 100), seen(70, 60, { verdict: "better" })];
  expect(landscapeOf({ observations, ...known }).retries.map(({ size }) => size)).toEqual(sizes);
});

test.each([
  [70, 1, false],
  [70, 0.8, true],
  [30, 1, true],
])(
  "after a slower size of %i with an excess of %f, a lost candidate of 83 is tried: %s",
  (size, excess, isTried) => {
    const known = {
      observations: [seen(50, 100, { excess: 1 }), seen(size, 150, { excess })],
      trials: [
        trialOf(50, { verdict: "better", proposal: 1 }),
        trialOf(83, { isWide: true, verdict: "no_data" }),
      ],
      misses: { ...MILD, isSevere: true },
    };
    expect(plannedSizes(known).includes(83)).toBe(isTried);
  },
);

/** The first agent speaks for speed, which is past its limit in the epoch 1. */
function pastLimitSampler(known) {
  const sampler = speakerOf(known, [{ ...SPEED, limit: 50 }, COST]);
  sampler.view[TUNING].interests = { ...NO_INTEREST_STATE, pastLimit: ["speed"] };
  return sampler;
}

test.each([
  ["searches on for a value within the limit", [], "tryValues"],
  ["proposes it if a change of load has discarded its earlier winners", [null], "propose"],
  ["searches on if one of its earlier winners has had its vote", [null, 4], "tryValues"],
])("an interest whose winner leaves it past its limit %s", (_what, proposals, step) => {
  const won = { ...wonFor(0.2, -0.2), from: { size: 50 }, basis: {} };
  const earlier = proposals.map((proposal, number) => trialOf(70, { ...won, number, epoch: 0, proposal }));
  const winner = trialOf(70, { ...won, number: 9 });
  const known = { trials: [...earlier, winner], observations: [seen(50, 100), seen(70, 82)] };
  expect(planLive(pastLimitSampler(known), study, [winner])).toHaveProperty(step);
});

test.each([
  ["goes last after a change of load", {}, "cache"],
  ["keeps its place under the same load", { epoch: 1 }, "size"],
  ["keeps its place if other values have been agreed since", { from: { size: 50, cache: 9 } }, "size"],
  ["keeps its place once the interest is within its limit", {}, "size", false],
])(
  "a variable that an interest past its limit has tried in vain %s",
  (_what, fields, first, isPastLimit = true) => {
    const from = { size: 50, cache: 50 };
    const trials = [trialOf(75, { interest: "speed", verdict: "worse", epoch: 0, from, ...fields })];
    const sampler = pastLimitSampler({ trials, values: from });
    const cache = { ...spec, name: "cache" };
    sampler.view.variables.cache = { spec: cache, value: 50, isFrozen: false };
    const both = { ...study, variables: [...study.variables, { spec: cache, definition: {} }] };
    const speaker = { ...SPEAKER, isPastLimit };
    expect(landscapeAround({ ...sceneOf(sampler, both), speaker }, undefined).dimensions[0].spec.name).toBe(
      first,
    );
  },
);

const OVERLOAD = {
  misses: { ...MILD, isSevere: true, followsLoad: true },
  ...{ missedUs: 25 * S, rise: { from: 20, atUs: 25 * S } },
};
const BOTH = { size: 50, wait: 50 };
const waveOf = (variable, endedUs = 28 * S) =>
  trialOf(20, {
    isWide: true,
    verdict: "no_gain",
    rounds: 4,
    basis: {},
    endedUs,
    changes: [{ variable, baseValue: 50, value: 20 }],
  });

test.each([
  ["begins with the first variable", {}, "size"],
  ["goes on with the next variable", { trials: [waveOf("size")] }, "wait"],
  ["comes before trials on all nodes", { trials: [{ ...waveOf("size"), endedInOutage: true }] }, "wait"],
  ["ignores the waves of an earlier miss", { trials: [waveOf("size", 10 * S)] }, "size"],
])("a rescue %s", (_what, known, variable) => {
  const wait = { ...spec, name: "wait" };
  const sampler = samplerOf({ ...OVERLOAD, values: BOTH, ...known });
  sampler.view.variables.wait = { spec: wait, value: 50, isFrozen: false };
  const plan = planLive(
    sampler,
    { ...study, variables: [...study.variables, { spec: wait, definition: {} }] },
    [],
  );
  expect(plan && Object.keys(BOTH).find((name) => plan.tryValues[name] !== 50)).toBe(variable);
});
