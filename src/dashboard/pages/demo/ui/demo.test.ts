// The demo's keys, and what closing it leaves behind.
// @vitest-environment happy-dom

import { cleanup, fireEvent, renderHook } from "@testing-library/react";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore } from "../../../state/hooks.ts";
import { EMPTY_RUN } from "../../../state/run-store.ts";
import { CAPTIONS } from "./captions.ts";
import { useKeys } from "./demo.tsx";
import { createDirector } from "./director.ts";
import { SCENES } from "./scenes.ts";

afterEach(cleanup);

test("the keys turn the scenes, also in the notes' window, but the pad keeps its arrows", () => {
  const director = { takeOver: vi.fn(), postpone: vi.fn() };
  const popup = Object.assign(new EventTarget(), { closed: false });
  renderHook(() => useKeys(director, vi.fn(), vi.fn(), popup));
  const pad = document.body.appendChild(document.createElement("div"));
  pad.setAttribute("role", "application");
  fireEvent.keyDown(pad, { key: "ArrowRight" });
  fireEvent.pointerDown(pad);
  expect([director.takeOver.mock.calls, director.postpone.mock.calls.length]).toEqual([[], 2]);
  fireEvent.keyDown(document.body, { key: "ArrowLeft" });
  popup.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
  expect(director.takeOver.mock.calls).toEqual([[-1], [1]]);
});

test("Space pauses the demo, and a remote's keys for a blank screen do not reach the dashboard", () => {
  const director = { togglePause: vi.fn(), postpone: vi.fn() };
  renderHook(() => useKeys(director, vi.fn(), vi.fn(), null));
  const passedBy = (target) => [" ", "b", "B", "."].filter((key) => fireEvent.keyDown(target, { key }));
  expect(passedBy(document.body)).toEqual([]);
  expect(passedBy(document.body.appendChild(document.createElement("button")))).toEqual([" "]);
  expect(passedBy(document.body.appendChild(document.createElement("input")))).toHaveLength(4);
  expect(director.togglePause).toHaveBeenCalledOnce();
});

test("the reason claims a gain for all only of a larger size that was better in every figure", () => {
  const claims = (to, ...gains) => {
    const effects = gains.map((isGain) => ({ isGain }));
    const decision = { outcome: "accepted", changes: [{ from: "4", to }], effects };
    return CAPTIONS.reason({ decision }).includes("every interest gains");
  };
  expect(claims("12", true, true)).toBe(true);
  expect([claims("12", true, false), claims("2", true, true), claims("12")]).toEqual([false, false, false]);
});

test("closed while its run is still opening, the run plays at normal speed", async () => {
  const { subject, calls } = recordingSession();
  createDirector(subject).close();
  await vi.waitFor(() =>
    expect(calls.slice(1)).toEqual([
      ["transport", { kind: "speed", speed: 1 }],
      ["transport", { kind: "play" }],
    ]),
  );
});

test("left after the rewind, the rewound run plays on from its latest moment, and the day stays as it is", () => {
  const { subject, calls } = recordingSession();
  const director = createDirector(subject);
  runStore.setState({ assigns: { timeline: { frontierUs: 48_000_000 } } });
  onTestFinished(() => {
    director.close();
    runStore.setState(EMPTY_RUN, true);
  });
  for (const id of ["recovery", "past", "day", "end"]) {
    director.progress.setState({ index: SCENES.findIndex((scene) => scene.id === id) });
    director.resumeRun();
  }
  expect(calls.slice(1)).toEqual([
    ["transport", { kind: "seek", us: 48_000_000 }],
    ["transport", { kind: "play" }],
  ]);
});
