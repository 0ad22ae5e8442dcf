// Tests the overview strip with pointer, keyboard and screen reader.
// @vitest-environment happy-dom

import { act, cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { timelineFixture } from "#testing/testkit/assigns/timeline.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import type { TimelineAssigns } from "#worker/assigns/views.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { EMPTY_RUN } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { SessionProvider } from "../state/session-context.tsx";
import { INITIAL_UI } from "../state/ui-store.ts";
import { useShortcuts } from "../tools/shortcuts/use-shortcuts.ts";
import { NarrationLine } from "./narration-line.tsx";
import { REST_MS } from "./scrubber.ts";
import { keyTargetUs } from "./strip-slider.tsx";
import { TransportBar } from "./transport-bar.tsx";

// The app loads these lazily; the tests preload them.
await import("./menus/index.tsx");
await import("./strip-slider.tsx");

const PATIENT = { timeout: 60_000 };
/** The axis of a 30 s branch ends at 50 s and is 1000 px long, 10 px from the edge: 20 px are one second. */
const STRIP_WIDTH = 1020;
const xOfSecond = (second: number) => 10 + 20 * second;

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(STRIP_WIDTH);
  HTMLElement.prototype.setPointerCapture = () => undefined;
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

async function show(timeline: Partial<TimelineAssigns> = {}) {
  const { subject, calls } = recordingSession();
  const transport: Session["client"]["transport"] = async (command) => {
    await subject.transport(command);
    return { ok: true, value: null };
  };
  const session = { ...subject, client: { ...subject.client, transport } };
  const full = { ...timelineFixture(10 * SECOND_US), frontierUs: 24 * SECOND_US, ...timeline };
  const run = { ...runFixture(), playing: false, nowUs: full.nowUs };
  runStore.setState({ connection: { kind: "live" }, assigns: { run, timeline: full } });
  await act(async () => renderFor(session));
  await act(() => import("./strip-slider.tsx"));
  return calls;
}

/** The bottom of the shell, with keyboard shortcuts enabled. */
function LowerEdge() {
  useShortcuts();
  return (
    <>
      <NarrationLine />
      <TransportBar />
    </>
  );
}

const renderFor = (session: Session) =>
  render(
    <SessionProvider session={session}>
      <LowerEdge />
    </SessionProvider>,
  );

const change = (timeline: Partial<TimelineAssigns>, playing = false) =>
  act(() => {
    const { assigns } = runStore.getState();
    const run = { ...runFixture(), ...assigns.run, playing };
    const before = assigns.timeline ?? timelineFixture(10 * SECOND_US);
    runStore.setState({ assigns: { ...assigns, run, timeline: { ...before, ...timeline } } });
  });
const strip = () => screen.getByRole("slider", { name: "Timeline position" });
const seeks = (calls: readonly (readonly unknown[])[]) =>
  calls.map(([, command]) => (command as { kind: string; us: number }).us / SECOND_US);
const pace = () => act(() => vi.advanceTimersByTimeAsync(REST_MS));
const plain = (text: string | null) => (text ?? "").replaceAll("\u00a0", " ");
const pointer = (kind: "pointerDown" | "pointerMove" | "pointerUp", second: number, y = 20) =>
  fireEvent[kind](strip(), { clientX: xOfSecond(second), clientY: y, button: 0, pointerId: 1 });

describe("as a slider", () => {
  test("it says where one is, in words", async () => {
    await show();
    expect(plain(strip().getAttribute("aria-valuetext"))).toBe(
      "t 10.000 s of 24 s simulated, branch after kill n3",
    );
    expect(strip().getAttribute("aria-valuenow")).toBe("10");
    expect(strip().getAttribute("aria-valuemax")).toBe("24");
  });

  test("it does not speak into a running clock while it has the focus, and does so when that stands", async () => {
    await show();
    strip().focus();
    change({ nowUs: 12 * SECOND_US }, true);
    expect(strip().getAttribute("aria-valuenow")).toBe("10");
    change({ nowUs: 13 * SECOND_US }, false);
    expect(strip().getAttribute("aria-valuenow")).toBe("13");
  });

  test.each([
    ["ArrowLeft", 9.9],
    ["ArrowRight", 10.1],
    ["PageDown", 8.8],
    ["PageUp", 11.2],
    ["Home", 0],
    ["End", 24],
  ])("%s goes to %d s", async (key, second) => {
    const calls = await show();
    fireEvent.keyDown(strip(), { key });
    expect(seeks(calls)).toEqual([second]);
  });

  test("held, a key counts from where it wants to be, and asks at the pace of the worker", async () => {
    const calls = await show();
    for (let presses = 0; presses < 5; presses++)
      fireEvent.keyDown(strip(), { key: "ArrowLeft", repeat: presses > 0 });
    await pace();
    expect(seeks(calls)).toEqual([9.9, 9.5]);
  });

  test("a key never leaves what is known, and a page is never less than a second", async () => {
    expect(keyTargetUs("ArrowLeft", 50_000, 24 * SECOND_US)).toBe(0);
    expect(keyTargetUs("PageUp", 23.5 * SECOND_US, 24 * SECOND_US)).toBe(24 * SECOND_US);
    expect(keyTargetUs("PageDown", 5 * SECOND_US, 6 * SECOND_US)).toBe(4 * SECOND_US);
    expect(keyTargetUs("a", 5 * SECOND_US, 6 * SECOND_US)).toBeNull();
  });
});

describe("by hand", () => {
  test("a press goes there, a drag follows at the pace of the worker and ends at its last moment", async () => {
    const calls = await show();
    pointer("pointerDown", 20);
    for (const second of [19, 17, 14, 12]) pointer("pointerMove", second);
    expect(seeks(calls)).toEqual([20]);
    await pace();
    pointer("pointerMove", 11);
    pointer("pointerMove", 8);
    pointer("pointerUp", 8);
    pointer("pointerMove", 2);
    await pace();
    await pace();
    expect(seeks(calls)).toEqual([20, 12, 8]);
  });

  test("no recorded frame stays when the strip is removed during a drag", async () => {
    await show();
    pointer("pointerDown", 20);
    pointer("pointerMove", 12);
    expect(runStore.getState().scrub?.us).toBe(12 * SECOND_US);
    cleanup();
    expect(runStore.getState().assigns.run?.seekPercent).toBeNull();
  });

  test("a press on a mark goes to exactly its moment, with an unsteady hand too", async () => {
    const calls = await show();
    pointer("pointerDown", 5.2);
    pointer("pointerMove", 5.1);
    await pace();
    expect(seeks(calls)).toEqual([5]);
  });

  test("a drag stops at what is known; a press beyond it runs on to there", async () => {
    const calls = await show();
    pointer("pointerDown", 20);
    pointer("pointerMove", 40);
    await pace();
    pointer("pointerUp", 40);
    await pace();
    await pace();
    pointer("pointerDown", 40);
    pointer("pointerMove", 39);
    await pace();
    expect(seeks(calls)).toEqual([20, 24, 40]);
  });

  test("a drag that begins in the future follows the pointer into the past", async () => {
    const calls = await show();
    pointer("pointerDown", 40);
    pointer("pointerMove", 8);
    await pace();
    expect(seeks(calls)).toEqual([40, 8]);
  });

  test("the tip names the moment, the mark there, and what a press beyond would do", async () => {
    await show();
    const tip = () => plain(document.querySelector(".strip-tip")?.textContent ?? null);
    pointer("pointerMove", 20);
    expect(tip()).toBe("t 20.000 s");
    pointer("pointerMove", 5.1);
    expect(tip()).toBe("t 5.000 s: crash node n3");
    pointer("pointerMove", 40);
    expect(tip()).toBe("t 40.000 s, not simulated yet: click to run to here");
  });
});

describe("in the past", () => {
  test("one is told, once, what acting would do, and led back", async () => {
    const calls = await show();
    expect(plain(screen.getByText(/In the past/).textContent)).toBe("In the past: 14 s behind;");
    expect(screen.getByText("acting here starts a new branch").getAttribute("role")).toBe("status");
    fireEvent.click(screen.getByRole("button", { name: /return to the latest time/ }));
    expect(calls).toEqual([["transport", { kind: "seek", us: 24 * SECOND_US }]]);
  });

  test("at the latest moment nothing is said", async () => {
    await show({ nowUs: 24 * SECOND_US });
    expect(screen.queryByText(/In the past/)).toBeNull();
    expect(screen.queryByRole("button", { name: /return to the latest/ })).toBeNull();
  });
});

describe("step back, undo, redo", () => {
  test("each has a button of its own", async () => {
    const calls = await show({ redo: "cut link n1–n2" });
    for (const name of ["Step back", "Back 100 ms", "Undo: crash node n3", "Redo: cut link n1–n2"])
      fireEvent.click(screen.getByRole("button", { name }));
    expect(calls.map(([, command]) => command)).toEqual([
      { kind: "step_event_back" },
      { kind: "step_time", us: -100_000 },
      { kind: "undo" },
      { kind: "redo" },
    ]);
  });

  test("what cannot be done cannot be pressed", async () => {
    await show({ nowUs: 0, undo: null, redo: null });
    for (const name of ["Step back", "Back 100 ms", "No intervention to undo"])
      expect(screen.getByRole("button", { name }).hasAttribute("disabled")).toBe(true);
    expect(screen.queryByRole("button", { name: /redo/i })).toBeNull();
  });

  test("by key, also while the strip has the focus", async () => {
    const calls = await show();
    fireEvent.keyDown(strip(), { key: "z", ctrlKey: true });
    fireEvent.keyDown(strip(), { key: "," });
    expect(calls.map(([, command]) => command)).toEqual([
      { kind: "undo" },
      { kind: "seek_mark", direction: -1, importance: 2 },
    ]);
  });
});

test("a held key waits for its answer, so that letting go of it stops at once", async () => {
  const { subject, calls } = recordingSession();
  const answers: (() => void)[] = [];
  const transport: typeof subject.transport = (command) => {
    calls.push(["transport", command]);
    return new Promise((resolve) => answers.push(resolve));
  };
  renderFor({ ...subject, transport });
  const hold = (repeat: boolean) => fireEvent.keyDown(document.body, { key: "ArrowLeft", repeat });
  for (const repeat of [false, true, true]) hold(repeat);
  expect(calls).toHaveLength(1);
  await act(async () => answers.shift()?.());
  hold(true);
  expect(calls).toHaveLength(2);
});

describe("the list of moments", () => {
  async function open() {
    vi.useRealTimers();
    // Without the navigation, the list has a button in the bar.
    uiStore.setState(({ display }) => ({ display: { ...display, hide: ["rail"] } }));
    const calls = await show();
    fireEvent.click(screen.getByRole("button", { name: "Key events: 2" }));
    return { calls, list: await screen.findByRole("list", { name: "Key events, oldest first" }, PATIENT) };
  }

  test("has a button for every mark, and shows where one is", async () => {
    const { calls, list } = await open();
    const [first, second] = within(list).getAllByRole("button");
    expect(plain(first?.textContent ?? null)).toContain("election: n2 leads term 1");
    expect(second?.getAttribute("aria-current")).toBe("time");
    if (first !== undefined) fireEvent.click(first);
    expect(calls).toEqual([["transport", { kind: "seek", us: 300_000 }]]);
  });

  test("can be kept to one kind", async () => {
    const { list } = await open();
    fireEvent.change(screen.getByLabelText("Show"), { target: { value: "input" } });
    expect(within(list).getAllByRole("button")).toHaveLength(1);
    expect(list.textContent).toContain("crash node n3");
  });
});
