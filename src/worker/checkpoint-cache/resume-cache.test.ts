// @module-tag slow

import { describe, expect, test, vi } from "vitest";
import { listStored, stubStorage, visit } from "#testing/testkit/reloading-browser.ts";
import { branchesOf } from "../known-branches.ts";
import { openStore, writeState } from "./resume-store.ts";
import { freeCheckpointFiles } from "./slots.ts";

const crash = (atUs, target = "n2") => ({ atUs, action: { kind: "crash_node", target } });
const LINK = { scenario: "registers", seed: 3, inputs: [crash(400_000)], seekUs: 1_000_000 };

const replays = new WeakMap();

async function replay(request) {
  if (!replays.has(request)) replays.set(request, (await visit(request, { build: null })).readFacts());
  return replays.get(request);
}

async function expectVisit(request, fromUs, options?) {
  const tab = await visit(request, options);
  expect(tab.fromUs).toBe(fromUs);
  expect(tab.readFacts()).toEqual(await replay(request));
  return tab;
}

describe("a link that was opened before", () => {
  test("opens at its checkpoint, and so does a later moment with further inputs", async () => {
    stubStorage();
    await expectVisit(LINK, 0);
    await expectVisit(LINK, 1_000_000);
    await expectVisit(
      { ...LINK, inputs: [...LINK.inputs, crash(1_000_001, "n1")], seekUs: 1_300_000 },
      1_000_000,
    );
  });

  test("does not get the future inputs of the run that saved it", async () => {
    stubStorage();
    await visit({ ...LINK, inputs: [...LINK.inputs, crash(1_100_000, "n1")] });
    await expectVisit({ ...LINK, seekUs: 1_300_000 }, 1_000_000);
  });

  test.each([
    ["build", {}, { build: "second" }],
    ["seed", { seed: 4 }],
    ["parameter", { parameters: { keys: 2 } }],
    ["seeded bug", { defects: ["edge_ignores_battery"] }],
    ["input", { inputs: [crash(1)] }],
  ])("is replayed with another %s", async (_, change, options?) => {
    stubStorage();
    await visit({ ...LINK, inputs: [] });
    await expectVisit({ ...LINK, inputs: [], ...change }, 0, options);
  });
});

test("a playing run is saved, and after a reload a seek back starts from an older checkpoint", async () => {
  stubStorage();
  const tab = await visit(
    { ...LINK, inputs: [], seekUs: 0, playing: true, speed: 0.05 },
    { msPerReading: 5 },
  );
  await tab.host.act({ target: "n2", kind: "crash_node" });
  while (tab.run().nowUs < 2_000_000) await tab.pass(500);
  const stored = await listStored();
  const seekUs = stored.at(-1).place.nowUs + 150_000;
  expect(stored.length).toBe(6);
  expect(stored.at(-1).id, "older ones were thinned").toBeGreaterThan(6);
  const { inputs } = tab.view("timeline");
  const reloaded = await expectVisit({ ...LINK, inputs, seekUs }, stored.at(-1).place.nowUs);

  const { place } = stored[2];
  const restore = vi.spyOn(reloaded.timeline.run, "restore");
  await reloaded.send({ kind: "seek", us: place.nowUs + 1_000 });
  expect(restore.mock.calls.map(([{ world }]) => world.steps)).toEqual([place.steps]);
  const { hash, checks } = await replay({ ...LINK, inputs, seekUs: place.nowUs + 1_000 });
  expect(reloaded.readFacts()).toMatchObject({ hash, checks });
});

test("the first of several branches is resumed, and the others fork from it", async () => {
  stubStorage();
  const tab = await visit(LINK);
  await tab.send({ kind: "seek", us: 700_000 });
  await tab.host.act({ kind: "crash_node", target: "n1" });
  await tab.send({ kind: "seek", us: 1_200_000 });
  const { inputs } = tab.view("timeline");
  const branches = branchesOf(tab.view("timeline"), inputs);
  await expectVisit({ ...LINK, inputs, seekUs: 1_200_000, branches }, 1_000_000);
});

test("two tabs with different inputs each resume their own run", async () => {
  stubStorage();
  const other = { ...LINK, inputs: [crash(400_000, "n3")] };
  await Promise.all([visit(LINK), visit(other), visit(LINK)]);
  expect((await listStored()).filter(({ isPause }) => isPause).length).toBe(2);
  await expectVisit(LINK, 1_000_000);
  await expectVisit(other, 1_000_000);
});

test("a watched run opens at its moment, else at its last checkpoint, else at its start", async () => {
  stubStorage();
  const watched = { ...LINK, seekUs: 1_200_000, replayMaxUs: 500_000 };
  const arrival = async (request) => {
    const tab = await visit(request);
    return [tab.run().nowUs, tab.reply.value.isEarlier];
  };
  expect(await arrival(watched)).toEqual([0, true]);
  await visit(LINK);
  expect(await arrival({ ...watched, seekUs: 9_000_000 })).toEqual([1_000_000, true]);
  expect(await arrival(watched)).toEqual([1_200_000, undefined]);
});

test.each([
  [
    "a changed byte",
    (store, id, state) =>
      store.put("states", { ...state, bytes: state.bytes.with(-9, ~state.bytes.at(-9)) }, id),
  ],
  [
    "a changed name",
    (store, id, state) => store.put("states", { ...state, names: state.names.toReversed() }, id),
  ],
  [
    "a changed text that the run's hash does not cover",
    (store, id, state) => {
      const at = Buffer.from(state.bytes).indexOf("importance");
      expect(at).toBeGreaterThan(0);
      return store.put("states", { ...state, bytes: state.bytes.with(at, state.bytes[at] + 1) }, id);
    },
  ],
  [
    "a changed place",
    async (store, id) => {
      const entry = await store.get("entries", id);
      return store.put("entries", { ...entry, place: { ...entry.place, steps: 1 } });
    },
  ],
  ["a missing state", (store, id) => store.delete("states", id)],
  ["a state of another shape", (store, id) => store.put("states", "text", id)],
  ["an entry of another shape", (store, id) => store.put("entries", { id, place: null })],
])("after %s the run is replayed, and saved again", async (_, damage) => {
  stubStorage();
  await visit(LINK);
  const store = await openStore();
  for (const { id } of await listStored()) await damage(store, id, await store.get("states", id));
  await expectVisit(LINK, 0);
  expect((await visit(LINK)).fromUs).toBe(1_000_000);
});

test("a state that does not restore to its hash is not used", async () => {
  stubStorage();
  const tab = await visit({ ...LINK, seekUs: 0 });
  const { world } = tab.timeline.run;
  const start = world.snapshot();
  const snapshot = world.snapshot.bind(world);
  world.snapshot = () => ({ ...snapshot(), network: start.network });
  await tab.send({ kind: "seek", us: LINK.seekUs });
  expect(await listStored()).not.toEqual([]);
  await expectVisit(LINK, 0);
});

test.each([
  ["a closure", () => 1],
  ["an unknown class", new (class Unknown {})()],
  ["a function under a known name", { module: "gen_server", fn: "init", label: "x", run() {} }],
])("a state with %s is not saved", async (_, value) => {
  stubStorage();
  const tab = await visit({ ...LINK, seekUs: 0 });
  const { run } = tab.timeline;
  const capture = run.capture.bind(run);
  run.capture = () => ({ ...capture(), extra: value });
  await tab.send({ kind: "seek", us: LINK.seekUs });
  expect(await listStored()).toEqual([]);
  expect(tab.readFacts().hash).toBe((await replay(LINK)).hash);
});

test("a run that has gone past a violation stops at it again, as a replay does", async () => {
  stubStorage();
  const link = {
    scenario: "rate-limiting",
    seed: 1,
    defects: ["rate_limit_key_per_request"],
    inputs: [],
    seekUs: 20_000_000,
  };
  const tab = await visit(link);
  const stoppedUs = tab.run().nowUs;
  expect(stoppedUs).toBeLessThan(link.seekUs);
  await tab.send({ kind: "step_event" });
  await tab.send({ kind: "seek", us: link.seekUs });
  expect(tab.run().nowUs).toBe(link.seekUs);
  expect((await listStored()).filter(({ place }) => place.nowUs > stoppedUs)).toEqual([]);
  expect((await visit(link)).readFacts()).toEqual(await replay(link));
});

test("a run that stops with an error loses its checkpoints", async () => {
  stubStorage();
  const tab = await visit(LINK);
  tab.timeline.run.advance = () => {
    throw new Error("broken");
  };
  await tab.host.transport({ kind: "play" });
  await tab.pass(5_000);
  await tab.pass(5_000);
  expect(await listStored()).toEqual([]);
});

test("a run that is still reading its checkpoint does not replace a later one", async () => {
  stubStorage();
  const tab = await visit(LINK);
  const opens = [LINK, { ...LINK, seed: 9, seekUs: 0 }].map((one) =>
    tab.host.open({ ...one, playing: false }),
  );
  expect((await Promise.all(opens)).map(({ ok }) => ok)).toEqual([false, true]);
  expect((await tab.host.journal()).value.seed).toBe(9);
});

describe("storage", () => {
  test("that is nearly full is left alone", async () => {
    Object.assign(stubStorage(), { quota: 1e9, usage: 0.95e9 });
    await visit(LINK);
    expect(await listStored()).toEqual([]);
  });

  test("that refuses a write keeps what it had", async () => {
    stubStorage();
    const tab = await visit(LINK);
    const before = await listStored();
    const put = vi.spyOn(IDBObjectStore.prototype, "put").mockImplementationOnce(function () {
      this.transaction.abort();
      throw new DOMException("", "QuotaExceededError");
    });
    await tab.send({ kind: "seek", us: 2_000_000 });
    put.mockRestore();
    expect(await listStored()).toEqual(before);
    await expectVisit({ ...LINK, seekUs: 2_000_000 }, 1_000_000);
  });

  test("is given up for saved work, and the open run saves no more", async () => {
    stubStorage();
    const tab = await visit(LINK);
    expect([await freeCheckpointFiles(), await freeCheckpointFiles()]).toEqual([true, false]);
    await tab.send({ kind: "seek", us: 2_000_000 });
    expect(await listStored()).toEqual([]);
  });

  test("is bounded in bytes and in checkpoints, and the oldest go first", async () => {
    stubStorage();
    const store = await openStore();
    const write = (key, length) =>
      writeState(store, { key, place: {}, state: { bytes: new Uint8Array(length), names: [] } }, () => []);
    for (const key of "abcd") await write(key, 40e6);
    await write("too large", 50e6);
    expect((await listStored()).map(({ key }) => key)).toEqual(["b", "c", "d"]);
    for (let key = 0; key < 50; key++) await write(key, 1);
    expect([await store.count("entries"), await store.count("states"), (await listStored())[0].key]).toEqual([
      48, 48, 2,
    ]);
  });
});
