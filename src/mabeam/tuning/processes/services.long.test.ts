// The tuning rules on services with real queues, each loaded as a user's file and run with all invariants.

import { expect, test } from "vitest";
import { scoreService } from "#testing/testkit/sim/tuned-service.ts";

async function scored(service, seed, seconds, options = {}) {
  const score = await scoreService({ service, seed, seconds, ...options });
  expect(score.violation).toBeUndefined();
  return score;
}

test("a retry storm undoes a change however old it is, and costs at most a tenth more than without tuning", async () => {
  const { isMet, lateOrFailed, values, trials } = await scored("retries", 1, 85);
  const untuned = await scored("retries", 1, 85, { tuning: "off", checks: false });
  expect(trials.find(({ purpose }) => purpose === "probation").endedUs).toBeLessThan(40e6);
  expect([isMet, values]).toEqual([true, { attempts: 2 }]);
  expect(lateOrFailed).toBeLessThanOrEqual(1.1 * untuned.lateOrFailed);
});

test.each([
  ["autoscale", 250],
  ["compaction", 100],
  ["shards", 50],
])("the search on %s, which does well untuned, costs at most %i requests", async (service, most) => {
  const { isMet, lateOrFailed, trials } = await scored(service, 33_002, 120);
  expect([isMet, trials.length > 0]).toEqual([true, true]);
  expect(lateOrFailed).toBeLessThanOrEqual(most);
});

test("a limit on p99 is kept, and the ballots quote the p99 of the telemetry", async () => {
  const { p99Ms, trials } = await scored("tail-limit", 1, 27);
  const vetoed = trials.find(({ stakes }) => stakes?.priority === "veto");
  const untuned = await scored("tail-limit", 1, 12, { tuning: "off" });
  expect(p99Ms).toBeLessThanOrEqual(300);
  expect(Math.abs(vetoed.effects.tail.current / untuned.p99Ms - 1)).toBeLessThan(0.15);
  expect(vetoed.effects.tail.candidate).toBeGreaterThan(vetoed.changes[0].value);
});

test("a p99 of over 400 ms is reported as past its limit", async () => {
  const edit = (text) => text.replace("initial: 100", "initial: 1_000");
  const { p99Ms, pastLimit } = await scored("tail-limit", 1, 12, { edit, tuning: "off" });
  expect([p99Ms > 400, pastLimit]).toEqual([true, ["tail"]]);
});

test("a load that one node counts does not change when that node is in a trial", async () => {
  const { trials } = await scored("prefetch", 2, 40);
  expect(trials.filter(({ leased }) => leased.includes(0)).length).toBeGreaterThan(0);
  expect(trials.filter(({ epoch }) => epoch > 0)).toEqual([]);
});

test("a holdback does not clear a timeout that is several times worse", async () => {
  const { trials, values } = await scored("lost-replies", 11, 70, { parameters: {} });
  expect(trials.find(({ purpose }) => purpose === "holdback")).toMatchObject({
    changes: [{ value: 8_000 }],
    verdict: "harmful",
  });
  expect(values.wait_ms).toBeLessThanOrEqual(400);
});

const earlySurge = (text) => text.replace("30e6", "6e6");
const inverted = (text) =>
  earlySurge(text)
    .replace("initial: 30", "initial: 3")
    .replace('Number(settings["app.pool_size"])', "Math.round(100 / $&)");

test.each([
  ["down", earlySurge, [4, 6]],
  ["up", inverted, [16, 28]],
])(
  "trials on all nodes relieve a shared database whose setting must go %s",
  async (_, edit, [least, most]) => {
    const { isMet, lateOrFailed, values, trials } = await scored("pool", 1, 65, { edit });
    expect(trials.filter(({ verdict }) => verdict === "better")).toMatchObject([
      { isClusterWide: true, leased: [0, 1, 2, 3, 4] },
    ]);
    expect([isMet, values.pool_size >= least && values.pool_size <= most]).toEqual([true, true]);
    expect(lateOrFailed).toBeLessThanOrEqual(15_000);
  },
);

// With one connection a node drops its queue after a second, which lowers its p95 although no more requests are in time.
test("a value that only fails sooner is rolled back, and trials on all nodes then find the cure", async () => {
  const { isMet, lateOrFailed, values, trials } = await scored("pool", 3, 65, { edit: inverted });
  expect(trials.find(({ purpose }) => purpose === "holdback")).toMatchObject({
    changes: [{ value: 100 }],
    verdict: "harmful",
  });
  expect(trials.findLast(({ verdict }) => verdict === "better").isClusterWide).toBe(true);
  expect([isMet, values.pool_size >= 16 && values.pool_size <= 28]).toEqual([true, true]);
  expect(lateOrFailed).toBeLessThanOrEqual(15_000);
});

test("an outside outage that ends during a trial on all nodes leaves the old value", async () => {
  const edit = (text) =>
    text.replace("30e6", "999e6").replace("ms <= 400", "$& && (ctx.now() < 6e6 || ctx.now() > 25e6)");
  const { values, trials } = await scored("pool", 1, 35, { edit });
  expect(trials.findLast(({ isClusterWide }) => isClusterWide).finding).toEqual({ kind: "unconfirmed" });
  expect(values).toEqual({ pool_size: 30 });
});

test.each([
  [["delay", "batch", "copies"], 2],
  [["delay", "copies", "batch"], 2],
  [["copies", "delay", "batch"], 3],
  [["copies", "batch", "delay"], 2],
])("a rescue reaches the one helpful variable of %j", async (order, seed) => {
  const edit = (text) => text.replace('["delay", "batch", "copies"]', JSON.stringify(order));
  const { isMet, lateOrFailed } = await scored("batcher", seed, 50, { edit });
  expect(isMet).toBe(true);
  expect(lateOrFailed).toBeLessThan(4_000);
});
