// Tests the shell as a user sees it: text, controls and error handling.
// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { afterEach, describe, expect, test } from "vitest";
import { GALLERY } from "#catalog/gallery.ts";
import { FIXTURE_SCENARIOS } from "#testing/testkit/assigns/facts.ts";
import { inspectorFixture } from "#testing/testkit/assigns/inspector.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { EMPTY_RUN } from "../state/run-store.ts";
import { INITIAL_UI, select } from "../state/ui-store.ts";
import { Shell } from "./shell.tsx";

// The page fetches them on demand; here they are loaded before the first test waits for one.
await import("./menus/index.tsx");

const FRONT_SENTENCE = runFixture().headline;

afterEach(() => {
  cleanup();
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

function show(run: Partial<RunAssigns> | null = {}) {
  const { subject: session, calls } = recordingSession();
  runStore.setState({
    connection: { kind: "live" },
    scenarios: FIXTURE_SCENARIOS,
    assigns:
      run === null
        ? {}
        : { run: { ...runFixture(), outcome: null, inputs: [], ...run }, inspector: inspectorFixture() },
  });
  // The events page has no assigns in these tests, so only the shell renders.
  uiStore.setState({ lens: "events" });
  render(<Shell session={session} />);
  return calls;
}

const update = (run: Partial<RunAssigns>) =>
  act(() => {
    const { assigns } = runStore.getState();
    runStore.setState({ assigns: { ...assigns, run: { ...runFixture(), ...assigns.run, ...run } } });
  });
const pressKey = (key: string, target: Element | Window = window) =>
  act(() => fireEvent.keyDown(target, { key }));
const openPopover = (name: string | RegExp) => {
  fireEvent.click(screen.getByRole("button", { name }));
  return screen.findByRole("dialog", { name });
};
const openTool = async (name: string) => {
  fireEvent.click(screen.getByRole("button", { name: "Tools" }));
  fireEvent.click(await screen.findByRole("menuitem", { name: new RegExp(`^${name}`) }));
  return screen.findByRole("dialog", { name });
};
const plain = (text: string | null) => (text ?? "").replaceAll("\u00a0", " ");

describe("first contact", () => {
  test("the sentence stands there until the first intervention, then what came of it", () => {
    show();
    expect(screen.getByText(FRONT_SENTENCE)).toBeDefined();
    const { outcome } = runFixture();
    update({ inputs: [{ id: "i1", atUs: 1, text: "crash n3" }], outcome });
    expect(screen.queryByText(FRONT_SENTENCE)).toBeNull();
    expect(screen.getByText(/New leader n1 after 203 ms/)).toBeDefined();
  });

  test("an intervention whose outcome waits for a paused run says to press Play", () => {
    const { outcome } = runFixture();
    const hint = () => screen.queryByText("Paused: press Play to go on.");
    show({ playing: false, outcome: { ...outcome, pending: true } });
    expect(hint()).not.toBeNull();
    update({ playing: true });
    expect(hint()).toBeNull();
    update({ playing: false, outcome: { ...outcome, pending: false } });
    expect(hint()).toBeNull();
  });

  test("a run that waits for the class to vote does not say to press Play, which would close the ballot", () => {
    show({ playing: false, outcome: { ...runFixture().outcome, pending: true } });
    const classroom = { holds: true, held: { proposal: 1 } };
    act(() => runStore.setState(({ assigns }) => ({ assigns: { ...assigns, classroom } })));
    expect(screen.getByText("Paused while the class votes.")).toBeDefined();
    expect(screen.queryByText(/press Play/)).toBeNull();
  });

  test("nobody is told to press Play during a seek", () => {
    const hint = () => screen.queryByText("Paused: press Play to go on.");
    show({ playing: false, seekPercent: 40, outcome: { ...runFixture().outcome, pending: true } });
    expect(hint()).toBeNull();
    update({ seekPercent: null });
    expect(hint()).not.toBeNull();
  });

  test("what has happened can be seen again slowly, from just before it", async () => {
    const calls = show();
    const { outcome } = runFixture();
    update({ inputs: [{ id: "i1", atUs: 1, text: "crash n3" }], outcome });
    fireEvent.click(await screen.findByRole("button", { name: "Slow motion" }));
    const us = Math.max(0, (outcome?.atUs ?? 0) - 20_000);
    await waitFor(() => expect(calls).toHaveLength(3));
    expect(calls).toEqual([
      ["transport", { kind: "seek", us }],
      ["transport", { kind: "speed", speed: 0.1 }],
      ["transport", { kind: "play" }],
    ]);
  });

  test("another scenario says what it is about itself", () => {
    show();
    update({ inputs: [], outcome: null, headline: "One node, three supervisors." });
    expect(screen.getByText("One node, three supervisors.")).toBeDefined();
    expect(screen.queryByText(FRONT_SENTENCE)).toBeNull();
  });

  test("before the first frame the frame is there and nothing can be pressed that needs a run", async () => {
    show(null);
    expect(screen.getByRole("button", { name: "Play" }).hasAttribute("disabled")).toBe(true);
    fireEvent.click(screen.getByRole("button", { name: "Share" }));
    expect((await screen.findByRole("menuitem", { name: /^Copy link/ })).getAttribute("aria-disabled")).toBe(
      "true",
    );
  });
});

describe("transport", () => {
  test("shows virtual time with its unit, and plays, steps and changes speed", () => {
    const calls = show({ nowUs: 12_345_000, playing: false });
    expect(plain(screen.getByLabelText("Virtual time").textContent)).toBe("t 12.345 s");
    fireEvent.click(screen.getByRole("button", { name: "Play" }));
    fireEvent.click(screen.getByRole("button", { name: "Step forward" }));
    fireEvent.change(screen.getByLabelText(/^Speed/), { target: { value: "Infinity" } });
    expect(calls).toEqual([
      ["transport", { kind: "play" }],
      ["transport", { kind: "step_event" }],
      ["transport", { kind: "speed", speed: Number.POSITIVE_INFINITY }],
    ]);
  });

  test.each([
    [{}, undefined, /^Speed/],
    [{ slowMotion: 0.04 }, "0.04×", /^Slow motion: the run plays at 0.04×/],
    [{ speed: 5, reachedSpeed: 1.2 }, "1.2×", /^This computer cannot keep up/],
    [{ slowMotion: 0.25, reachedSpeed: 0.1 }, "0.1×", /^This computer cannot keep up/],
  ])("the speed control shows the effective speed, and keeps the chosen one: %o", (run, shown, hint) => {
    show({ speed: 1, ...run });
    const list = screen.getByLabelText<HTMLSelectElement>(/^Speed/);
    expect(screen.queryByLabelText("Effective speed")?.textContent).toBe(shown);
    expect([list.value, list.title]).toEqual(["speed" in run ? "5" : "1", expect.stringMatching(hint)]);
    expect(screen.queryByText("lagging") !== null).toBe("reachedSpeed" in run);
  });

  test("run until takes seconds and refuses anything else in words", async () => {
    const calls = show({ untilUs: null });
    const field = within(await openTool("Run details")).getByLabelText("Run until");
    fireEvent.change(field, { target: { value: "soon" } });
    fireEvent.submit(field);
    expect(screen.getByRole("alert").textContent).toContain('"soon" is not a time');
    fireEvent.change(field, { target: { value: "20.5" } });
    fireEvent.submit(field);
    expect(calls).toEqual([["transport", { kind: "run_until", us: 20_500_000 }]]);
  });
});

describe("invariants", () => {
  test("the light counts, and the list says what was checked and what broke", async () => {
    const { invariants } = runFixture();
    const violation = { atUs: 9_000_000, text: "n1 and n3 both lead term 4", event: "n1#2077" };
    const broken = { title: "At most one leader per term", checked: 99, violation };
    show({ invariants: { ...invariants, leaderPerTerm: broken } });
    const panel = await openPopover("Invariants: 1 violated");
    expect(plain(panel.textContent)).toContain("t 9.000 s: n1 and n3 both lead term 4");
    expect(plain(panel.textContent)).toContain("checked 1 204 times");
    fireEvent.click(within(panel).getByRole("button", { name: "show event n1#2077" }));
    expect(uiStore.getState()).toMatchObject({ lens: "events", selection: "n1#2077" });
  });

  test("an invariant with nothing to check is not counted as holding, and a user's says why", async () => {
    const light = { title: "A rule", checked: 78, violation: null };
    const idle = { ...light, applicable: false } as const;
    show({
      invariants: { a: light, b: idle, c: { ...idle, whyIdle: 'no node ran a server named "stocks"' } },
    });
    const text = plain((await openPopover("Invariants: 1 hold, 1 unchecked, 1 not applicable")).textContent);
    expect(text).toMatch(/^Invariants: 1 hold/);
    expect(text).toContain("not applicable: nothing to check so far");
    expect(text).toContain('not checked yet: no node ran a server named "stocks"');
  });

  test("escape closes the list and leaves the selection alone", async () => {
    show();
    uiStore.setState({ selection: "n1" });
    pressKey("Escape", await openPopover(/^Invariants/));
    expect(screen.queryByRole("dialog")).toBeNull();
    expect(uiStore.getState().selection).toBe("n1");
  });
});

describe("run", () => {
  test("the picker opens another scenario", async () => {
    const calls = show();
    fireEvent.click(screen.getByRole("button", { name: "Scenario: Learning cluster" }));
    fireEvent.click(await screen.findByRole("button", { name: "2 Supervision" }));
    expect(screen.getByRole("link", { name: "Read the chapter" }).getAttribute("href")).toBe(
      "#/course/supervision",
    );
    const variants = within(screen.getByRole("group", { name: /^Variants of Supervision/ }));
    fireEvent.click(variants.getByRole("button", { name: /^\d variants?/ }));
    fireEvent.click(await screen.findByRole("menuitem", { name: /^Supervised and unsupervised processes/ }));
    expect(calls).toEqual([["openRun", { scenario: "who-noticed" }]]);
  });

  test("a variant leads to its entry and to the other variants", async () => {
    const calls = show({ scenario: "raft-basics" });
    fireEvent.click(screen.getByRole("button", { name: "Variants" }));
    const items = await screen.findAllByRole("menuitem");
    expect(items.map((item) => item.dataset.key)).toEqual([
      "Raft under a network partition",
      "Asymmetric partition",
      "Flapping link",
      "Garbage-collection pause of the leader",
      "Torn writes and crash recovery",
      "Changing the batch size by consensus",
    ]);
    fireEvent.click(items[1]);
    expect(calls).toEqual([["openRun", { scenario: "asymmetric-cut" }]]);
  });

  test("the gallery's chapters leave out a duplicate, which its filter finds", async () => {
    show();
    fireEvent.click(screen.getByRole("button", { name: "Scenario: Learning cluster" }));
    fireEvent.click(await screen.findByRole("button", { name: "6 Raft" }));
    fireEvent.click(
      within(screen.getByRole("group", { name: /^Variants of Raft under/ })).getByRole("button"),
    );
    const variant = await screen.findByRole("menuitem", { name: /^Changing the batch size by consensus/ });
    expect(screen.queryByText(/^Flapping link/)).toBeNull();
    pressKey("Escape", variant);
    fireEvent.change(screen.getByRole("searchbox"), { target: { value: "flapping" } });
    expect(screen.getByRole("button", { name: /^Flapping link/ })).toBeDefined();
  });

  test("the gallery's tabs are its chapters, without one for moments", async () => {
    show();
    fireEvent.click(screen.getByRole("button", { name: "Scenario: Learning cluster" }));
    const tabs = (await screen.findByRole("button", { name: "6 Raft" })).parentElement;
    const titles = within(tabs)
      .getAllByRole("button")
      .map(({ textContent }) => textContent.replace(/^\d*\s*/, ""));
    expect(titles).toEqual(GALLERY.map(({ title }) => title));
    expect(titles.join()).not.toMatch(/moments/i);
  });

  test("the gallery's filter opens its best match on Enter", async () => {
    const calls = show();
    fireEvent.click(screen.getByRole("button", { name: "Scenario: Learning cluster" }));
    const filter = await screen.findByRole("searchbox", { name: "Filter scenarios" });
    fireEvent.change(filter, { target: { value: "circuit breaker" } });
    fireEvent.keyDown(filter, { key: "Enter" });
    expect(calls).toEqual([["openRun", { scenario: "fail-fast" }]]);
  });

  test("the seed field opens another seed, and says what a seed is", async () => {
    const calls = show();
    const field = within(await openTool("Run details")).getByLabelText("Seed");
    fireEvent.change(field, { target: { value: "-3" } });
    fireEvent.submit(field);
    expect(screen.getByRole("alert").textContent).toContain("a whole number from 0 to 4294967295");
    expect(calls).toEqual([]);
    fireEvent.change(field, { target: { value: "7" } });
    fireEvent.submit(field);
    expect(calls).toEqual([["openRun", { seed: 7 }]]);
    expect(screen.queryByRole("alert")).toBeNull();
  });
});

describe("inspector", () => {
  test("is closed until something is selected, and a selection opens it again after it was closed", () => {
    show();
    const inspector = () => screen.queryByRole("complementary", { name: "Inspector" });
    expect(inspector()).toBeNull();
    act(() => select(uiStore, "n1"));
    fireEvent.click(screen.getByRole("button", { name: "Close the inspector" }));
    expect(inspector()).toBeNull();
    act(() => select(uiStore, "n1"));
    expect(inspector()).not.toBeNull();
  });

  test("shows facts, actions with their keys, and the chain of causes", async () => {
    const calls = show();
    act(() => uiStore.setState({ selection: "n1" }));
    const inspector = screen.getByRole("complementary", { name: "Inspector" });
    expect(await within(inspector).findByText("131 of 131")).toBeDefined();
    expect(within(inspector).getByText("You crashed n3")).toBeDefined();
    fireEvent.click(within(inspector).getByRole("button", { name: /Crash node/ }));
    expect(calls).toEqual([["actFromInspector", inspectorFixture().actions[0]]]);
    fireEvent.click(within(inspector).getByRole("button", { name: "<n1.11>" }));
    expect(uiStore.getState().selection).toBe("<n1.11>");
  });

  test("never shows the old content for a new selection", () => {
    show();
    act(() => uiStore.setState({ selection: "n4" }));
    const inspector = screen.getByRole("complementary", { name: "Inspector" });
    expect(within(inspector).queryByText("131 of 131")).toBeNull();
  });

  test("its width follows the arrow keys", () => {
    show();
    act(() => select(uiStore, "n1"));
    const edge = screen.getByRole("separator", { name: "Width of the inspector" });
    fireEvent.keyDown(edge, { key: "ArrowLeft" });
    expect(edge.getAttribute("aria-valuenow")).toBe("360");
    fireEvent.keyDown(edge, { key: "Home" });
    expect(edge.getAttribute("aria-valuenow")).toBe("320");
  });
});

describe("narration", () => {
  test("speaks the latest sentence that matters, and falls silent when sentences come too fast", () => {
    const narration = [
      ...runFixture().narration,
      { id: "z", atUs: 12_000_000, text: "heartbeat", importance: 1, event: null } as const,
    ];
    show({ narration, speed: 1 });
    const line = screen.getByText(/agent_05 moved/);
    expect(line.closest("[aria-live]")?.getAttribute("aria-live")).toBe("polite");
    update({ speed: Number.POSITIVE_INFINITY });
    expect(line.closest("[aria-live]")?.getAttribute("aria-live")).toBe("off");
  });

  test("History leads to the narration on the Events page", () => {
    show();
    act(() => uiStore.setState({ lens: "stage" }));
    fireEvent.click(screen.getByRole("button", { name: "History" }));
    expect(uiStore.getState()).toMatchObject({ lens: "events", params: { events: { tab: "narration" } } });
  });

  test("where a link locks the page, History lists everything over it, newest first", async () => {
    show();
    act(() =>
      uiStore.setState(({ display }) => ({ lens: "stage", display: { ...display, lock: ["lens"] } })),
    );
    const history = within(await openPopover(/^History/));
    expect(history.getByLabelText("Narration style")).toBeDefined();
    const rows = history.getAllByRole("listitem");
    expect(rows).toHaveLength(runFixture().narration.length);
    expect(rows[0]?.textContent).toContain("agent_05 moved");
    expect(uiStore.getState().lens).toBe("stage");
  });
});

describe("help", () => {
  test("lists every shortcut and switches single keys off", async () => {
    show();
    pressKey("?");
    const sheet = await screen.findByRole("dialog", { name: "Help and keyboard" });
    expect(within(sheet).getByText("Shift →")).toBeDefined();
    fireEvent.click(within(sheet).getByLabelText("Single-key shortcuts"));
    expect(uiStore.getState().keyboardEnabled).toBe(false);
    pressKey("Escape", document.body);
    expect(screen.queryByRole("dialog")).toBeNull();
    pressKey("3");
    expect(uiStore.getState().lens).toBe("events");
  });
});

describe("trouble", () => {
  test("a halted run shows message, seed, time and last events, and leads to the moment before", async () => {
    const calls = show();
    const halt = {
      kind: "halt",
      message: "commitIndex must not go back",
      seed: 42,
      atUs: 12_345_678,
      lastEvents: ["n1 commit 118"],
    } as const;
    act(() => runStore.setState({ connection: { kind: "halted", halt } }));
    const panel = await screen.findByRole("alert");
    for (const text of [/commitIndex must not go back/, /n1 commit 118/])
      expect(within(panel).getByText(text)).toBeDefined();
    expect(plain(panel.textContent)).toContain("Seed 42, at t 12.346 s");
    fireEvent.click(within(panel).getByRole("button", { name: "Reopen just before the failure" }));
    expect(calls).toEqual([["reopen", 12_345_677]]);
  });

  test("a lost worker names the cause and reopens the run where it was", () => {
    const calls = show();
    act(() =>
      runStore.setState({
        connection: { kind: "lost", cause: "The worker failed: out of memory", lastEvents: [] },
      }),
    );
    expect(screen.getByText("The worker failed: out of memory")).toBeDefined();
    fireEvent.click(screen.getByRole("button", { name: "Reopen the run where it was" }));
    expect(calls).toEqual([["reopen", undefined]]);
  });

  test("a notice stays until it is dismissed when it tells of a problem", () => {
    show();
    act(() => uiStore.setState({ notices: [{ id: 1, tone: "problem", text: "There is no scenario “x”." }] }));
    const notices = screen.getByRole("log", { name: "Notices" });
    expect(notices.textContent).toContain("There is no scenario");
    fireEvent.click(within(notices).getByRole("button", { name: "Dismiss" }));
    expect(notices.textContent).toBe("");
  });
});
