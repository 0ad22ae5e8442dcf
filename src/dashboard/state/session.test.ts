// @module-tag slow
// Tests the session's commands: the requests to the worker, the URL, and the notices for refusals.

import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { FIXTURE_SCENARIOS } from "#testing/testkit/assigns/facts.ts";
import { inspectorFixture } from "#testing/testkit/assigns/inspector.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingClient } from "#testing/testkit/session-fixture.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { attach } from "#worker/attachments/attach.ts";
import { WHOLE_PAGE } from "./display.ts";
import { INPUTS_MAX } from "./input-codec.ts";
import { createRunStore } from "./run-store.ts";
import { createSession, type Session } from "./session.ts";
import { CATALOG_IDS, defaultAddress, LANDING_RUN, resolveLink } from "./session-address.ts";
import { createUiStore, select, setPage, setParams } from "./ui-store.ts";
import { writeAddress } from "./url-state.ts";

function setUp(hash = "", replies: Parameters<typeof recordingClient>[0] = {}) {
  const { subject: client, calls } = recordingClient(replies);
  const runStore = createRunStore();
  const uiStore = createUiStore();
  const bar = { hash, entries: 1 };
  const onLinkRefused = vi.fn();
  const session = createSession({
    onLinkRefused,
    client,
    runStore,
    uiStore,
    drawTimeUs: () => 0,
    readHash: () => bar.hash,
    writeHash: (next, isNavigation) => {
      bar.hash = next;
      if (isNavigation) bar.entries++;
    },
  });
  const show = (run: Partial<RunAssigns> = {}) => {
    const { assigns } = runStore.getState();
    const before = assigns.run ?? { ...runFixture(5_000_000), speed: 1, untilUs: null, inputs: [] };
    runStore.setState({ assigns: { ...assigns, run: { ...before, ...run } } });
  };
  return { session, client, calls, runStore, uiStore, bar, show, onLinkRefused };
}

const named = (calls: readonly (readonly unknown[])[], name: string) =>
  calls.filter(([called]) => called === name).map(([, argument]) => argument);
const texts = (uiStore: ReturnType<typeof createUiStore>) =>
  uiStore.getState().notices.map((notice) => notice.text);

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test("opening a run dismisses the refusals of the run before, and keeps the problems of its own link", async () => {
  const { session, uiStore, bar } = setUp("", { act: { ok: false, error: "no such agent" } });
  await session.begin();
  await session.act({ kind: "crash_node", target: "n1" });
  expect(texts(uiStore)).toEqual(["no such agent"]);
  bar.hash = "#/run/partition-3-2?seed=many";
  await session.openAddressBar();
  expect(texts(uiStore)).toEqual([expect.stringContaining("seed")]);
  await session.openRun({ seed: 2 });
  expect(texts(uiStore)).toEqual([]);
});

describe.each(["at the first load", "in an open tab"])("a link that is refused %s", (route) => {
  const REFUSING = { open: { ok: false, error: "this version does not have it" } } as const;
  test.each([
    ["#/run/platform?seed=7&t=11&set=later:99;nodes:3", REFUSING],
    ["#/run/bottleneck?set=later:1", REFUSING],
    ["#/run/platform?v=99", {}],
    ["#/run/platform?lens=later", {}],
    ["#/run/platform?x=AAAA", {}],
    ["#/course/raft?later=1", {}],
    ["#/later", {}],
  ])("%s is reported, and stays until the user goes elsewhere", async (link, replies) => {
    const { session, uiStore, bar, show, onLinkRefused } = setUp(
      route === "in an open tab" ? "" : link,
      replies,
    );
    await session.begin();
    show();
    if (route === "in an open tab") {
      onLinkRefused.mockClear();
      bar.hash = link;
      await session.openAddressBar();
    }
    show({ playing: false, nowUs: 6_000_000 });
    vi.runOnlyPendingTimers();
    expect(bar).toEqual({ hash: link, entries: 1 });
    expect(onLinkRefused).toHaveBeenCalled();
    uiStore.setState({ lens: "events", course: null });
    vi.runOnlyPendingTimers();
    expect(bar).toEqual({ hash: expect.stringContaining("lens=events"), entries: 2 });
  });
});

test("an action during a seek is given on arrival, and a notice says so until then", async () => {
  const { session, calls, runStore, uiStore, show } = setUp();
  const crash = { kind: "crash_node", target: "n1" };
  runStore.setState({ connection: { kind: "live" } });
  show({ seekPercent: 10 });
  const kept = session.act(crash);
  show({ seekPercent: 90 });
  expect(named(calls, "act")).toEqual([]);
  expect(texts(uiStore)).toEqual([expect.stringContaining("will be applied")]);
  show({ seekPercent: null });
  expect(await kept).toBe(true);
  expect(texts(uiStore)).toEqual([]);
  expect(named(calls, "act")).toEqual([crash]);
});

test("opening another run closes Why? and keeps the filter of the events", async () => {
  const { session, uiStore } = setUp("#/run/partition-3-2?lens=events");
  await session.begin();
  setParams(uiStore, "events", { select: "n1#5", filter: "raft" });
  await session.openRun({ scenario: "platform" });
  expect(uiStore.getState().params.events).toMatchObject({ select: null, filter: "raft" });
});

test("a chosen scenario opens on its own page, and another seed stays on the open one", async () => {
  const { session, uiStore } = setUp("#/run/platform?lens=coordination");
  await session.begin();
  await session.openRun({ seed: 2 });
  expect(uiStore.getState().lens).toBe("coordination");
  await session.openRun({ scenario: "serving" });
  expect(uiStore.getState().lens).toBe("serving");
});

test("a zoom of Telemetry stays with another seed, and ends with another scenario or a link without it", async () => {
  const link = "#/run/platform?lens=telemetry";
  const { session, uiStore, show, bar } = setUp(`${link}&show=range:10-30`);
  await session.begin();
  show({ scenario: "platform" });
  await session.openRun({ seed: 2 });
  expect(uiStore.getState().params).toEqual({ telemetry: { range: "10-30" } });
  await session.openRun({ scenario: "serving" });
  expect(uiStore.getState().params).toEqual({ telemetry: {} });
  for (const hash of [link, "#/run/platform?seed=9"]) {
    setParams(uiStore, "telemetry", { range: "10-30" });
    bar.hash = hash;
    await session.navigate();
    expect(uiStore.getState().params, hash).toEqual({ telemetry: {} });
  }
});

const presetOf = (id) => SCENARIO_OUTLINES.find((one) => one.id === id).preset;

test("a scenario that is chosen on the page gets its preset", async () => {
  const { session, calls } = setUp("#/run/partition-3-2");
  await session.begin();
  await session.openRun({ scenario: "platform" });
  expect(named(calls, "open").at(-1).parameters).toEqual(presetOf("platform"));
});

test.each([
  ["", presetOf("platform")],
  ["#/run/platform", presetOf("platform")],
  ["#/run/platform?seed=7&lens=events&do=1:kill:n2&needs=4&since=0.7", presetOf("platform")],
  ["#/run/edge", presetOf("edge")],
  ["#/run/platform?v=6", undefined],
  [`#/run/platform?v=${ENGINE_VERSION}`, undefined],
  ["#/run/platform?set=edition:latest", { edition: "latest" }],
  ["#/run/platform?with=security", { with: "security" }],
])("only a bare address opens the preset: %j", async (link, parameters) => {
  const { session, calls, uiStore } = setUp(link);
  await session.begin();
  expect(named(calls, "open").at(-1).parameters).toEqual(parameters);
  expect(uiStore.getState().notices.filter(({ tone }) => tone === "problem")).toEqual([]);
});

test("the link of a run with default parameters does not open the preset", async () => {
  const link = writeAddress(defaultAddress(["platform"]));
  expect(resolveLink(link, CATALOG_IDS).address).not.toHaveProperty("parameters");
});

describe("a stored link", () => {
  const GONE = { open: { ok: true, value: { specs: [], note: "edition=2 is ignored" } } } as const;
  const noticesOf = async (link, replies = {}) => {
    const { session, uiStore } = setUp(link, replies);
    await session.begin();
    return uiStore.getState().notices.map(({ tone, text }) => `${tone}: ${text}`);
  };

  test.each([
    ["v=6&set=edition:2", GONE, /^info: This run was saved by an earlier version[^=]*$/],
    ["set=edition:2", GONE, /^info: edition=2 is ignored$/],
    ["v=4&do=1.5:kill:n1.30", {}, /^info: .*names a pid.*<n1\.30> at 1\.5 s/],
    ["v=6&plant=auction_ignores_budget", {}, /^info: .*earlier version.*without auction_ignores_budget/],
    ["v=6&plant=tuning_forgets_cures", {}, /^info: .*earlier version.*without tuning_forgets_cures/],
  ])("gets one note: %s", async (fields, replies, note) => {
    expect(await noticesOf(`#/run/platform?${fields}`, replies)).toEqual([expect.stringMatching(note)]);
  });

  test("of this version gets none", async () => {
    expect(await noticesOf(`#/run/platform?v=${ENGINE_VERSION}&do=1.5:kill:n1.30`)).toEqual([]);
  });
});

describe("begin", () => {
  test("opens the run of the address bar and mounts what is on the screen", async () => {
    const { session, calls, uiStore } = setUp(
      "#/run/partition-3-2?v=8&seed=7&lens=events&sel=n3&until=60&do=12.1:kill:n3",
    );
    await session.begin();
    expect(named(calls, "open")).toEqual([
      {
        scenario: "partition-3-2",
        seed: 7,
        inputs: [{ atUs: 12_100_000, action: { kind: "crash_node", target: "n3" } }],
        seekUs: 0,
        showsOnlyProgress: true,
        playing: true,
        speed: 0.5,
        untilUs: 60_000_000,
      },
    ]);
    expect(calls.find(([name]) => name === "open")?.[2]).toEqual([
      { view: "run", params: { level: "operator" } },
      { view: "events", params: {} },
      { view: "timeline", params: {} },
      { view: "inspector", params: { target: "n3", level: "operator" } },
    ]);
    expect(uiStore.getState()).toMatchObject({ lens: "events", selection: "n3" });
  });

  test("the front door asks for its run before the worker has said anything", async () => {
    const { session, calls } = setUp();
    void session.begin();
    expect(calls.map(([name]) => name)).toEqual(["start", "open"]);
    expect(named(calls, "open")).toMatchObject([{ scenario: "platform", seed: 42, playing: true }]);
  });

  test("so does a link to another view of it, and what is odd about the link is told once", async () => {
    const { session, calls, uiStore } = setUp("#/run/learning-cluster?seed=7&lens=events&v=6");
    void session.begin();
    expect(calls.map(([name]) => name)).toEqual(["start", "open"]);
    await vi.runAllTimersAsync();
    expect(named(calls, "open")).toMatchObject([{ seed: 7 }]);
    expect(texts(uiStore)).toHaveLength(1);
  });

  test("the page stands as the link wants it before the worker has said anything", () => {
    const { session, uiStore } = setUp("#/run/partition-3-2?lens=events&slide=2");
    void session.begin();
    expect(uiStore.getState()).toMatchObject({ lens: "events", carried: { slide: "2" } });
  });

  test("a lesson's link opens the course, but a run that was saved beside a lesson opens as a run", async () => {
    const link =
      "#/run/partition-3-2?v=6&seed=9&lens=events&lesson=two-halves&step=run&guess=wait:200&do=1:kill:n2";
    const { session, uiStore, calls } = setUp(link);
    await session.begin();
    expect(uiStore.getState().course.lesson).toMatchObject({ id: "two-halves", guesses: { wait: "200" } });
    await session.returnTo(link, undefined);
    expect(uiStore.getState().course).toBeNull();
    expect(calls.findLast(([name]) => name === "open")[1]).toMatchObject({
      scenario: "partition-3-2",
      seed: 9,
      inputs: [{ action: { kind: "crash_node", target: "n2" } }],
    });
  });

  test("a link to a moment opens there, paused", async () => {
    const { session, calls } = setUp("#/run/learning-cluster?seed=1&t=12.345678");
    await session.begin();
    expect(named(calls, "open")).toMatchObject([{ seekUs: 12_345_678, playing: false }]);
  });

  test("a broken address opens the default run and says what was wrong", async () => {
    const { session, calls, uiStore } = setUp("#/run/nonsense?seed=x");
    await session.begin();
    expect(named(calls, "open")).toMatchObject([{ scenario: "platform", seed: 42 }]);
    expect(texts(uiStore)).toHaveLength(2);
  });

  test("a refusal of the worker is told in its own words", async () => {
    const { session, uiStore, calls } = setUp("#/run/platform?v=8", {
      open: { ok: false, error: "the resource file is missing" },
    });
    await session.begin();
    expect(texts(uiStore)).toEqual(["the resource file is missing"]);
    expect(calls.map(([name]) => name)).toEqual(["start", "open"]);
  });
});

describe("views follow the screen", () => {
  test("another page leaves one view and mounts the other with its parameters", () => {
    const { calls, uiStore, show } = setUp();
    show();
    setParams(uiStore, "processes", { sort: "mailbox" });
    setPage(uiStore, "processes");
    expect(calls).toEqual([
      ["unmount", "stage"],
      ["mount", { view: "processes", params: { sort: "mailbox" } }],
    ]);
  });

  test("new parameters of the open page are mounted at once", () => {
    const { calls, uiStore, show } = setUp();
    show();
    setParams(uiStore, "stage", { zoom: 2 });
    expect(calls).toEqual([["mount", { view: "stage", params: { zoom: 2 } }]]);
  });

  test("the inspector is mounted only once something is selected, and is told when that ends", async () => {
    const { session, calls, uiStore, show } = setUp();
    await session.begin();
    expect(calls.find(([name]) => name === "open")?.[2].map(({ view }) => view)).not.toContain("inspector");
    show();
    uiStore.setState({ level: "novice" });
    select(uiStore, "n3");
    select(uiStore, null);
    const mounts = named(calls, "mount").filter(({ view }) => view === "inspector");
    expect(mounts.map(({ params }) => params.target)).toEqual(["n3", null]);
  });

  test("a selection asks the inspector about its target", () => {
    const { calls, uiStore, show } = setUp();
    show();
    select(uiStore, "<n3.17>");
    expect(calls).toEqual([
      ["mount", { view: "inspector", params: { target: "<n3.17>", level: "operator" } }],
    ]);
  });
});

describe("address bar", () => {
  test("is written a moment after page, selection or pause change, and not per frame", () => {
    const { bar, uiStore, show } = setUp();
    show();
    vi.runAllTimers();
    const first = bar.hash;
    expect(first).toBe("#/run/learning-cluster?v=8&seed=42&lens=stage&speed=1");
    show({ nowUs: 6_000_000, events: 1 });
    show({ nowUs: 6_016_000, events: 2 });
    vi.runAllTimers();
    expect(bar.hash).toBe(first);
    select(uiStore, "n3");
    setPage(uiStore, "events");
    show({ playing: false, nowUs: 7_000_000 });
    expect(bar.hash).toBe(first);
    vi.runAllTimers();
    expect(bar.hash).toBe("#/run/learning-cluster?v=8&seed=42&lens=events&sel=n3&t=7&speed=1");
  });

  test("does not say a moment that the run only passes on its way to another", () => {
    const { bar, uiStore, show } = setUp();
    show({ playing: false, nowUs: 300_000, seekPercent: 6 });
    setPage(uiStore, "events");
    vi.advanceTimersByTime(1_000);
    expect(bar.hash).toBe("");
    show({ nowUs: 5_000_300, seekPercent: null });
    vi.runAllTimers();
    expect(bar.hash).toContain("t=5.0003");
  });

  test("holds the interventions that were accepted", async () => {
    const { bar, session, show } = setUp();
    show();
    await session.act({ kind: "crash_node", target: "n3" });
    show({ inputs: [{ id: "i1", atUs: 1_000, text: "crash n3" }] });
    vi.runAllTimers();
    expect(bar.hash).toContain("do=0.001:kill:n3");
  });

  test("a copied link holds the very moment, also while the run plays", () => {
    const { session, show } = setUp();
    show({ nowUs: 5_123_456 });
    expect(session.linkHash()).toContain("t=5.123456");
  });
});

test("an edited address bar opens what it says now, in the same worker", async () => {
  const { session, calls, bar } = setUp();
  await session.begin();
  bar.hash = "#/run/who-noticed?seed=3&t=2";
  await session.openAddressBar();
  expect(named(calls, "open").at(-1)).toMatchObject({ scenario: "who-noticed", seed: 3, seekUs: 2_000_000 });
  expect(named(calls, "start")).toHaveLength(1);
});

test("more interventions than a link can hold are said once, and the bar is not made wrong", async () => {
  const { session, bar, uiStore, show } = setUp();
  show();
  vi.runAllTimers();
  const before = bar.hash;
  for (let i = 0; i <= INPUTS_MAX; i++) await session.act({ kind: "crash_node", target: "n3" });
  show({ inputs: [{ id: "i", atUs: 1, text: "crash n3" }] });
  vi.runAllTimers();
  expect(bar.hash).toBe(before);
  expect(texts(uiStore)[0]).toContain("download the journal");
});

describe("what the link locks is refused in words, whoever asks", () => {
  test.each([
    ["faults", (session: Session) => session.act({ kind: "crash_node", target: "n3" })],
    ["faults", (session: Session) => session.transport({ kind: "undo" })],
    ["time", (session: Session) => session.transport({ kind: "step_event_back" })],
    ["speed", (session: Session) => session.transport({ kind: "speed", speed: 5 })],
    ["seed", (session: Session) => session.openRun({ seed: 7 })],
    ["scenario", (session: Session) => session.openRun({ scenario: "unsupervised" })],
  ] as const)("%s", async (lock, ask) => {
    const { session, calls, bar, uiStore } = setUp();
    bar.hash = `#/run/learning-cluster?seed=3&lock=${lock}`;
    await session.begin();
    const before = calls.length;
    await ask(session);
    expect(calls.length).toBe(before);
    expect(texts(uiStore)).toEqual([expect.stringContaining("The author of this link has locked")]);
  });

  test("playing is not locked, and the whole page opens again from another link", async () => {
    const { session, calls, bar, uiStore } = setUp();
    bar.hash = "#/run/learning-cluster?embed=1&lock=time,speed,faults,lens";
    await session.begin();
    await session.transport({ kind: "play" });
    expect(named(calls, "transport")).toHaveLength(1);
    setPage(uiStore, "events");
    expect(uiStore.getState().lens).toBe("stage");
    bar.hash = "#/run/learning-cluster?seed=3";
    await session.openAddressBar();
    expect(uiStore.getState().display).toEqual(WHOLE_PAGE);
  });
});

describe("another run", () => {
  test("a new seed starts from the beginning without the old interventions", async () => {
    const { session, calls, uiStore, show } = setUp();
    await session.begin();
    show();
    select(uiStore, "n3");
    await session.openRun({ seed: 7 });
    expect(named(calls, "open").at(-1)).toMatchObject({
      scenario: "learning-cluster",
      seed: 7,
      inputs: [],
      seekUs: 0,
    });
    expect(uiStore.getState().selection).toBe("n3");
  });

  test("another scenario forgets the selection, which has no meaning there", async () => {
    const { session, uiStore, show } = setUp();
    await session.begin();
    show();
    select(uiStore, "n3");
    await session.openRun({ scenario: "unsupervised" });
    expect(uiStore.getState().selection).toBeNull();
  });
});

describe("journal", () => {
  const journal = {
    journal: 1,
    scenario: "partition-3-2",
    seed: 9,
    inputs: [{ atUs: 5, action: { kind: "crash_node", target: "n1" } }],
    untilUs: 8_000_000,
    hash: "abc",
  };

  test("is replayed to its last moment, and the hash is compared aloud", async () => {
    const { session, calls, uiStore, show } = setUp();
    await session.begin();
    await session.importJournal(JSON.stringify(journal));
    expect(named(calls, "open").at(-1)).toMatchObject({ seed: 9, inputs: journal.inputs, seekUs: 8_000_000 });
    show({ seekPercent: 50, nowUs: 4_000_000 });
    show({ seekPercent: null, nowUs: 8_000_000, playing: false, hash: "abc", hashAtUs: 8_000_000 });
    expect(texts(uiStore)).toEqual(["Journal replayed to t 8 s: the same state, hash abc."]);
  });

  test.each([
    [4_000_000, "problem"],
    [8_000_000, "info"],
  ])("with a violation at %i µs gives one notice, of the tone %s", async (atUs, tone) => {
    const { session, uiStore, show } = setUp();
    await session.begin();
    await session.importJournal(JSON.stringify(journal));
    const invariants = { one: { violation: { atUs, text: "lost" } } };
    show({ seekPercent: null, nowUs: atUs, playing: false, hash: "abc", hashAtUs: atUs, invariants });
    expect(uiStore.getState().notices).toMatchObject([{ tone, text: expect.stringContaining("violates") }]);
  });

  test.each([
    ["kubernetes+serving", "pods"],
    ["serving", "overview"],
  ])("with the features %s, imported on the Pods page, opens on %s", async (features, page) => {
    const { session, uiStore } = setUp("#/run/kubernetes");
    await session.begin();
    const parameters = { with: features };
    await session.importJournal(JSON.stringify({ ...journal, scenario: "platform", parameters }));
    expect(uiStore.getState().lens).toBe(page);
  });

  test("a different state is not hidden", async () => {
    const { session, uiStore, show } = setUp();
    await session.begin();
    await session.importJournal(JSON.stringify(journal));
    show({ seekPercent: null, nowUs: 8_000_000, playing: false, hash: "xyz", hashAtUs: 8_000_000 });
    expect(texts(uiStore)[0]).toContain("the state differs");
  });

  test.each([
    ["hello", "the file is not JSON"],
    ["[]", "this is not a journal"],
    [JSON.stringify({ ...journal, journal: 2 }), "journal version 2 cannot be read"],
    [JSON.stringify({ ...journal, scenario: 1 }), "journal.scenario"],
    [JSON.stringify({ ...journal, seed: 1.5 }), "journal.seed"],
    [JSON.stringify({ ...journal, inputs: null }), "journal.inputs must be a list"],
    [JSON.stringify({ ...journal, inputs: [{}] }), "journal.inputs[0].atUs"],
    [JSON.stringify({ ...journal, untilUs: null }), "journal.untilUs"],
  ])("%s is refused in plain words", async (text, sentence) => {
    const { session, calls, uiStore } = setUp();
    await session.importJournal(text);
    expect(texts(uiStore)[0]).toContain(sentence);
    expect(named(calls, "open")).toEqual([]);
  });
});

test("a run waits while its tab is hidden, and only if it was playing", () => {
  const { session, calls, show, uiStore } = setUp();
  show({ playing: false });
  session.setHidden(true);
  session.setHidden(false);
  expect(calls).toEqual([]);
  show({ playing: true });
  session.setHidden(true);
  session.setHidden(false);
  expect(named(calls, "transport")).toEqual([{ kind: "pause" }, { kind: "play" }]);
  expect(texts(uiStore)).toEqual(["The run was paused while this tab was hidden."]);
});

test("reopening starts afresh when no run was open before", async () => {
  const { session, calls } = setUp("", { reopen: { ok: false, error: "No run was open yet." } });
  await session.reopen();
  expect(calls.map(([name]) => name).slice(0, 3)).toEqual(["reopen", "start", "open"]);
});

test("an inspector's action is handed back unchanged", async () => {
  const { session, calls } = setUp();
  const entry = inspectorFixture().actions[2];
  if (entry === undefined) throw new Error("the fixture has three actions");
  await session.actFromInspector(entry);
  expect(named(calls, "act")).toEqual([entry.action]);
});

describe("the browser's history", () => {
  const tick = () => vi.advanceTimersByTime(300);

  test("has an entry for another page and another run, and none for time, selection and interventions", () => {
    const { uiStore, show, bar } = setUp();
    show({ playing: false });
    tick();
    show({ nowUs: 6_000_000 });
    tick();
    select(uiStore, "n2");
    tick();
    expect(bar.entries).toBe(1);
    setPage(uiStore, "events");
    tick();
    expect(bar.entries).toBe(2);
    show({ seed: 7 });
    tick();
    expect(bar.entries).toBe(3);
  });

  test("keeps a page's parameter that was set just before the page is left", () => {
    const { uiStore, show, bar } = setUp();
    setPage(uiStore, "roadmap");
    show({ playing: false });
    tick();
    setParams(uiStore, "roadmap", { step: "calls" });
    setPage(uiStore, "events");
    expect(bar).toEqual({ hash: expect.stringMatching(/lens=roadmap.*step:calls/), entries: 1 });
    tick();
    expect(bar).toEqual({ hash: expect.stringContaining("lens=events"), entries: 2 });
  });

  test("has an entry for a run that is left before its first address was written", async () => {
    const { session, show, bar } = setUp();
    show({ playing: false });
    await session.openRun({ seed: 7 });
    show({ seed: 7 });
    tick();
    expect(bar.entries).toBe(2);
  });

  test.each([
    ["at rest", null, expect.stringContaining("lens=stage")],
    ["during a seek", 40, ""],
  ])("has an entry for a page that is left %s before its address was written", (_, seekPercent, left) => {
    const { uiStore, show, bar } = setUp();
    show({ playing: false, seekPercent });
    setPage(uiStore, "events");
    expect(bar).toEqual({ hash: left, entries: 1 });
    show({ seekPercent: null });
    tick();
    expect(bar).toEqual({ hash: expect.stringContaining("lens=events"), entries: 2 });
  });

  test("going back within a run changes page and selection and leaves the moment alone", async () => {
    const { session, runStore, uiStore, show, calls, bar } = setUp();
    runStore.setState({ scenarios: FIXTURE_SCENARIOS });
    show({ playing: false });
    setPage(uiStore, "events");
    bar.hash = "#/run/learning-cluster?seed=42&lens=supervision&sel=n3&t=1";
    await session.navigate();
    expect(uiStore.getState()).toMatchObject({ lens: "supervision", selection: "n3" });
    expect(named(calls, "open")).toEqual([]);
    expect(named(calls, "transport")).toEqual([]);
  });

  test("going back makes no entry, which would drop the way forward", async () => {
    const { session, runStore, uiStore, show, bar } = setUp();
    runStore.setState({ scenarios: FIXTURE_SCENARIOS });
    show({ playing: false });
    tick();
    const first = bar.hash;
    setPage(uiStore, "events");
    tick();
    bar.hash = first;
    await session.navigate();
    tick();
    expect(bar).toEqual({ hash: first, entries: 2 });
  });

  test("the run that is being left neither overwrites the bar nor counts as open", async () => {
    const { session, runStore, show, calls, bar } = setUp();
    runStore.setState({ scenarios: FIXTURE_SCENARIOS });
    show({ playing: false });
    bar.hash = "#/run/learning-cluster?seed=9";
    const back = session.navigate();
    tick();
    expect(bar.hash).toBe("#/run/learning-cluster?seed=9");
    bar.hash = "#/run/learning-cluster?seed=42";
    await Promise.all([back, session.navigate()]);
    expect(named(calls, "open")).toMatchObject([{ seed: 9 }, { seed: 42 }]);
  });

  test("going back to another run opens it", async () => {
    const { session, show, calls, bar } = setUp();
    show({ playing: false });
    bar.hash = "#/run/learning-cluster?seed=9&lens=stage";
    await session.navigate();
    expect(named(calls, "open")).toMatchObject([{ seed: 9 }]);
  });
});

describe("the Playground", () => {
  test("keeps its address until another run is opened", async () => {
    const { session, uiStore, bar, show } = setUp("#/playground");
    await session.begin();
    show();
    vi.runOnlyPendingTimers();
    expect([uiStore.getState().playground, bar.hash, texts(uiStore)]).toEqual(["draft", "#/playground", []]);
    await session.openRun({ scenario: "bottleneck" });
    expect(uiStore.getState().playground).toBeNull();
  });

  test.each([{ playground: "draft" }, { labs: {} }, { course: {} }])(
    "%j leaves the link of the run behind it alone",
    async (cover) => {
      const { session, uiStore, show } = setUp();
      await session.begin();
      show();
      const link = session.linkHash();
      uiStore.setState(cover);
      expect(session.linkHash()).not.toMatch(/^#\/run\//);
      expect(session.runHash()).toBe(link);
    },
  );

  test("is offered a link's code with its entries, and neither reaches the worker before approval", async () => {
    const { session, uiStore, calls } = setUp();
    const parameters = { code: attach("offered.iex.exs", ":offered") };
    const inputs = [{ atUs: 1, action: { kind: "console", target: "n1", text: "1 + 1" } }] as const;
    const opening = session.openLink({ ...defaultAddress(["elixir-application"]), parameters, inputs }, true);
    await vi.waitUntil(() => uiStore.getState().codeOffer);
    expect(uiStore.getState()).toMatchObject({
      playground: "opening",
      editorOpen: false,
      codeOffer: { inputs: [{ action: { text: "1 + 1" } }] },
    });
    expect(named(calls, "open")).toMatchObject([{ scenario: "supervision-basics", inputs: [] }]);
    uiStore.getState().codeOffer?.decide(true);
    expect(await opening).toBe(true);
    expect(named(calls, "open").at(-1)).toMatchObject({ parameters, inputs });
    expect(uiStore.getState().playground).toBeNull();
  });
});

test("a link whose code is neither approved nor declined stays in the address bar, and can be offered again", async () => {
  const parameters = { code: attach("postponed.ts", "export default 1") };
  const link = writeAddress({ ...defaultAddress(["platform"]), parameters });
  const { session, uiStore, bar, show, calls, onLinkRefused } = setUp(link);
  const opening = session.begin();
  await vi.waitUntil(() => uiStore.getState().codeOffer);
  show();
  uiStore.getState().codeOffer?.postpone();
  await opening;
  await vi.runAllTimersAsync();
  expect([bar.hash, texts(uiStore)]).toEqual([
    link,
    [expect.stringContaining("postponed.ts was not opened")],
  ]);
  expect(onLinkRefused).not.toHaveBeenCalled();
  uiStore.getState().notices[0].action?.press();
  (await vi.waitUntil(() => uiStore.getState().codeOffer)).decide(true);
  await vi.waitFor(() => expect(named(calls, "open").at(-1)).toMatchObject({ parameters }));
});

test.each([
  ["that is long and untouched", false, {}],
  ["that is short", true, { run: { nowUs: 29_000_000 } }],
  ["that is paused", true, { run: { playing: false } }],
  ["with another seed", true, { run: { seed: 7 } }],
  ["with another parameter", true, { set: { nodes: 3 } }],
  ["with an action", true, { inputs: [{ atUs: 1, action: { kind: "crash_node", target: "n1" } }] }],
  ["with a branch", true, { branchOrder: ["main", "other"] }],
])(
  "a reload of a landing run %s returns to its moment even without a checkpoint: %s",
  (_, returns, { run, set, inputs = [], branchOrder = ["main"] }) => {
    const settings = { parameters: { ...LANDING_RUN.parameters, ...set } };
    const { session, client, runStore, show } = setUp();
    Object.assign(client, { inputs: () => inputs, settings: () => settings });
    runStore.setState({ connection: { kind: "live" }, assigns: { timeline: { branchOrder } } });
    show({ ...LANDING_RUN, playing: true, nowUs: 90_000_000, ...run });
    expect(session.resumePoint().hash.includes("&t=")).toBe(returns);
    expect(session.resumePoint().watchedUs).toBe(returns ? undefined : 90_000_000);
    expect(session.resumePoint().isPlaying).toBe(run?.playing ?? true);
  },
);
