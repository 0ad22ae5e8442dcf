// The rules of a band, on made-up records.

import { expect, test } from "vitest";
import { readBand } from "./band.ts";
import { carryRecords, countSharedSeconds } from "./band-runs.ts";
import { planBand } from "./band-search.ts";
import { listPeriods } from "./periods.ts";
import { varyRun } from "./variation.ts";

const factor = { kind: "variable", name: "size", setting: "app.size", current: 1, choices: [1, 2, 3] };
const subject = {
  factors: [factor],
  unit: "requests",
  targets: [0.95],
  goals: [],
  ruleVariable: null,
  littleTraining: { examplesPerTask: 16 },
  isSteady: true,
  scriptUs: [],
};
const runWith = (...timesS: number[]) => ({
  scenario: "platform",
  seed: 1,
  inputs: timesS.map((atS) => ({ atUs: atS * 1_000_000, action: { kind: "crash_node", target: "n1" } })),
});
const question = { subject, run: runWith(), variable: "size", chosen: null, untilS: 4 };
const losing = (...bySecond: number[]) => ({
  seconds: bySecond.map((lost) => ({
    sent: 100,
    lost,
    outcomes: [[100 - lost, lost]],
    levels: [],
    breached: [],
  })),
});
const steadily = (lost: number) => losing(lost, lost, lost, lost);
const pendingIn = (records) => planBand(question, records).pending.map(({ id }) => id);

test("a quick run paints the band, but gives no total", () => {
  expect(pendingIn({})).toEqual(["untuned", "quick size=2", "quick size=3"]);
  const records = { untuned: steadily(50), "quick size=2": steadily(2), "quick size=3": steadily(9) };
  expect(pendingIn(records)).toEqual(["size=2"]);
  expect(readBand(question, records)).toMatchObject({
    rows: [{ works: [false] }, { works: [true] }, { works: [false] }],
    best: null,
    isComplete: false,
  });
  expect(readBand(question, { ...records, "size=2": steadily(3) })).toMatchObject({
    best: { value: 2, lost: 12 },
    isComplete: true,
  });
});

test("no value is the best while another may do clearly better, but the visitor's own run is not awaited", () => {
  const first = { untuned: steadily(90) };
  const second = { ...first, "size=2": steadily(20) };
  const all = { ...second, "quick size=3": steadily(60) };
  for (const chosen of [null, 3]) {
    const bests = [first, second, all].map(
      (records) => readBand({ ...question, chosen }, records).best?.value,
    );
    expect(bests).toEqual([undefined, undefined, 2]);
  }
});

/** Runs the whole plan for a size from 1 to 32, and returns the runs before and after the best value was named. */
function search(exact: (size: number) => number, quick = exact) {
  const sizes = {
    ...factor,
    choices: undefined,
    isWhole: true,
    min: 1,
    max: 32,
    suggested: [1, 2, 4, 8, 16, 32],
  };
  const asked = { ...question, subject: { ...subject, factors: [sizes], ruleVariable: "size" } };
  const records = {};
  const ids = { before: [], after: [] };
  const named = new Set();
  for (let band = readBand(asked, records); !band.isComplete;) {
    const [{ id }] = planBand(asked, records).pending;
    ids[band.best ? "after" : "before"].push(id);
    const size = Number(id.split("=")[1] ?? 1);
    const isQuick = id.startsWith("quick");
    const { seconds } = steadily(isQuick ? quick(size) : exact(size));
    records[id] = { seconds: seconds.map((second) => ({ ...second, isExtrapolated: isQuick })) };
    band = readBand(asked, records);
    if (ids.after.length > 0 || band.best) named.add(band.best?.value);
  }
  return { ...ids, named: [...named], finalists: ids.before.filter((id) => id.startsWith("size")) };
}

test("the search stops at a tie, and the rule and the band's edges come after the best value", () => {
  const { before, after, named } = search((size) => (size < 7 || size > 20 ? 90 : size === 8 ? 4 : 0));
  expect(before).toEqual(["untuned", "quick size=2", "quick size=4", "quick size=8", "size=8"]);
  expect(after).toEqual(expect.arrayContaining(["rule", "quick size=7", "quick size=20", "quick size=21"]));
  expect(named).toEqual([8]);
});

test("without a tie, the two best values are run exactly, because quick runs can mistake their order", () => {
  const exact = (size: number) => Math.min(100, 20 + 5 * Math.abs(size - 12));
  const { finalists, named } = search(exact, (size) => (size === 11 ? 18 : exact(size)));
  expect(finalists).toEqual(["size=11", "size=12"]);
  expect(named).toEqual([12]);
});

test("a tie that only the quick run promises does not end the search", () => {
  const quick = (size: number) => (size < 8 ? 90 : 0);
  expect(search((size) => (size === 8 ? 40 : quick(size)), quick).named).toEqual([16]);
});

const NEAR = { isNearCapacity: true };
const shortened = (lost: number, more = {}) => ({
  seconds: steadily(lost).seconds.map((second, at) => ({ ...second, ...more, isExtrapolated: at > 1 })),
});

test.each([
  [0, 9],
  [9, 0],
])("close to its capacity, a shortened run that loses %i is run again without shortening", (quick, lost) => {
  const records = {
    untuned: steadily(0),
    "quick size=2": shortened(quick, NEAR),
    "quick size=3": shortened(20),
  };
  expect(pendingIn(records)).toEqual(["unshortened quick size=2"]);
  expect(planBand({ ...question, seeksOnlyBest: true }, records).pending).toEqual([]);
  expect(readBand(question, records)).toMatchObject({ best: { value: 1 }, isComplete: false });
  expect(readBand(question, { ...records, "unshortened quick size=2": steadily(lost) })).toMatchObject({
    rows: [{ works: [true] }, { works: [lost < 5] }, { works: [false] }],
    isComplete: true,
  });
});

test("a run without shortening ends with its last doubtful period", () => {
  const seconds = [...shortened(4, NEAR).seconds, ...shortened(50).seconds];
  const untuned = losing(0, 0, 0, 0, 0, 0, 0, 0);
  const records = { untuned, "quick size=2": { seconds }, "size=3": untuned };
  const later = { ...question, run: runWith(4.5), untilS: 8 };
  const countPending = (whole) =>
    planBand(later, { ...records, "unshortened quick size=2": whole }).pending.length;
  expect([losing(4, 4, 4), steadily(4)].map(countPending)).toEqual([1, 0]);
});

test("a value whose exact run has failed is not the best, whatever its quick twin lost", () => {
  const quick = { "quick size=2": steadily(2), "quick size=3": steadily(9) };
  const records = { ...quick, untuned: steadily(50), "size=2": { ...losing(2), problem: "it threw" } };
  expect(pendingIn(records)).toEqual(["size=3"]);
  expect(readBand({ ...question, chosen: 2 }, { ...records, "size=3": steadily(9) })).toMatchObject({
    best: { value: 3, lost: 36 },
    chosen: { lost: null, problem: "it threw" },
    isComplete: true,
  });
});

test("a service that turns out to depend on the training is run with all of it", () => {
  const quick = { "quick size=2": steadily(2), "quick size=3": steadily(9) };
  const records = { ...quick, untuned: steadily(50), "size=2": steadily(40) };
  expect(pendingIn(records)).toEqual(["size=3"]);
  expect(readBand(question, records).rows.map(({ value }) => value)).toEqual([1, 2]);
});

test("a period's first second is not judged, and one that a run has not finished stays blank", () => {
  const records = { untuned: losing(90, 0, 90, 0), "size=2": losing(0, 9, 0) };
  expect(readBand({ ...question, run: runWith(2.3) }, records).rows).toEqual([
    { value: 1, works: [true, true] },
    { value: 2, works: [false, null] },
  ]);
});

test("periods end at inputs, and every five seconds where the conditions can change by themselves", () => {
  const ends = (isSteady: boolean) =>
    listPeriods({ ...subject, isSteady, scriptUs: [4e6] }, runWith(16.5), 27).map(({ toS }) => toS);
  expect([ends(true), ends(false)]).toEqual([
    [4, 16, 27],
    [4, 10, 16, 20, 25, 27],
  ]);
});

test("two runs share the seconds that end before their inputs differ", () => {
  const shared = [
    runWith(2, 7),
    runWith(2, 7.5, 9),
    runWith(2),
    { ...runWith(2, 9), seed: 2 },
    runWith(2, 9),
  ];
  expect(shared.map((other) => countSharedSeconds(runWith(2, 9), other))).toEqual([6, 7, 8, 0, Infinity]);
});

test("records are cut where the inputs first differ, and a problem beyond the cut is forgotten", () => {
  const records = { untuned: { ...losing(1, 2, 3, 4), problem: "it threw" }, "size=2": losing(5) };
  expect(carryRecords(runWith(2.5), [{ run: runWith(3.5), records }])).toEqual({
    untuned: losing(1, 2),
    "size=2": losing(5),
  });
});

test("every compared run has the visitor's faults, and none has the visitor's value", () => {
  const force = { atUs: 2_000_000, action: { kind: "force", target: "size", value: 3 } };
  const [crash] = runWith(1).inputs;
  const run = { ...runWith(), inputs: [crash, force] };
  const pending = ["size", null].flatMap((variable) => planBand({ ...question, run, variable }, {}).pending);
  expect(pending.map(({ id }) => id)).toContain("untuned");
  for (const { id, variations } of pending) {
    const { inputs } = varyRun(run, ...variations);
    expect(inputs, id).toContain(crash);
    expect(inputs, id).not.toContain(force);
  }
});
