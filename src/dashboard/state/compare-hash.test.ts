// @vitest-environment happy-dom

import { expect, test } from "vitest";
import { journalOf } from "#beam/world/journal.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { compareHash } from "./compare-hash.ts";
import { uiStore } from "./hooks.ts";
import { countOpenRequest, createRunStore } from "./run-store.ts";
import { createUiStore } from "./ui-store.ts";

/** Steps until the run stands in the middle of an instant, and returns its journal and a way to open one. */
async function exportAfterSteps(atUs: number, eventsAtStart = 0) {
  const { session, pass, run } = await openLivePage("platform", atUs, { isDrawn: false });
  if (atUs === 0) await session.transport({ kind: "seek_count", events: eventsAtStart });
  else
    do await session.transport({ kind: "step_event" });
    while (run().world.nextTimeUs() > run().world.nowUs);
  await pass(100);
  const open = async (journal) => {
    await session.importJournal(JSON.stringify(journal));
    for (let frame = 0; frame < 30; frame++) await pass(100);
    return uiStore.getState().notices.map(({ text }) => text);
  };
  return { journal: journalOf(run().world), open, run };
}

test.each([1_000, 700_000])(
  "a journal that ends in the middle of an instant after %i µs opens there",
  async (atUs) => {
    const { journal, open, run } = await exportAfterSteps(atUs);
    expect(await open(journal)).toEqual([expect.stringContaining(`the same state, hash ${journal.hash}`)]);
    expect(run().world).toMatchObject({ nowUs: journal.untilUs, events: journal.events });
  },
);

test.each([{ hash: "0123456789abcdef" }, { events: 20 }, { events: 0 }, { events: 1e9 }])(
  "such a journal with %j is told to differ",
  async (change) => {
    const { journal, open } = await exportAfterSteps(700_000);
    expect(await open({ ...journal, ...change })).toEqual([expect.stringContaining("the state differs")]);
  },
);

test("such a journal of an earlier engine gets a note only if its hash differs, and is then replayed to its time", async () => {
  const { journal, open, run } = await exportAfterSteps(700_000);
  const stored = { ...journal, engine: "6", parameters: { ...journal.parameters, edition: 4 } };
  expect(await open(stored)).toEqual([expect.stringContaining("the same state")]);
  uiStore.setState({ notices: [] });
  await open({ ...stored, hash: "0123456789abcdef" });
  expect(uiStore.getState().notices).toMatchObject([
    { tone: "info", text: expect.stringMatching(/earlier version.*does not show that the failure is fixed/) },
  ]);
  expect(run().world.nowUs).toBe(journal.untilUs);
  expect(run().world.nextTimeUs()).toBeGreaterThan(journal.untilUs);
});

test("a user who goes past the end of an earlier engine's journal before it is compared still gets the note", () => {
  const runStore = createRunStore();
  const ui = createUiStore();
  const wanted = { untilUs: 1_000, events: 5, hash: "0123456789abcdef", inputs: [], otherEngine: "6" };
  compareHash({ client: {}, runStore, uiStore: ui }, wanted);
  runStore.setState({ assigns: { run: { seekPercent: null, invariants: {}, nowUs: 2_000, playing: true } } });
  expect(ui.getState().notices).toMatchObject([{ text: expect.stringContaining("earlier version") }]);
});

test("the note of an earlier engine's journal says that its tests are unfinished", () => {
  const [runStore, ui] = [createRunStore(), createUiStore()];
  const wanted = { untilUs: 1_000, events: 5, hash: "0123456789abcdef", inputs: [], otherEngine: "6" };
  compareHash({ client: {}, runStore, uiStore: ui }, wanted);
  const invariants = { tests_pass: { violation: null, whyIdle: "the tests are running" } };
  const run = { seekPercent: null, invariants, nowUs: 1_000, hashAtUs: 1_000, events: 5, hash: "other" };
  runStore.setState({ assigns: { run } });
  expect(ui.getState().notices).toMatchObject([{ text: expect.stringContaining("press Play") }]);
});

test("a run that is opened during the replay does not get the journal's note", () => {
  const [runStore, ui] = [createRunStore(), createUiStore()];
  const wanted = { untilUs: 1_000, events: 5, hash: "0123456789abcdef", inputs: [], otherEngine: "6" };
  compareHash({ client: {}, runStore, uiStore: ui }, wanted);
  countOpenRequest(runStore);
  runStore.setState({ assigns: { run: { seekPercent: null, invariants: {}, nowUs: 2_000, playing: true } } });
  expect(ui.getState().notices).toEqual([]);
});

test("such a journal without a hash is replayed to the end of its last instant", async () => {
  const { journal, open, run } = await exportAfterSteps(1_000);
  expect(await open({ ...journal, hash: "" })).toEqual([
    expect.stringMatching(/^Journal replayed to t \S+ s\.$/),
  ]);
  expect(run().world.nextTimeUs()).toBeGreaterThan(journal.untilUs);
});

test.each([0, 3, 20])(
  "a journal of time 0 with %i events opens there, also a second time",
  async (events) => {
    const { journal, open, run } = await exportAfterSteps(0, events);
    expect(journal).toMatchObject({ untilUs: 0, events });
    for (const _time of [1, 2]) {
      uiStore.setState({ notices: [] });
      expect(await open(journal)).toEqual([expect.stringContaining("the same state")]);
      expect(run().world.events).toBe(events);
    }
  },
);

test("a journal of time 0 without a number of events is replayed to the end of that instant", async () => {
  const { journal, open } = await exportAfterSteps(0, 20);
  expect(await open({ ...journal, events: undefined })).toEqual([expect.stringContaining("the same state")]);
});
