// The demo's keys, and what closing it leaves behind.
// @vitest-environment happy-dom

import { cleanup, fireEvent, renderHook } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { recordingSession } from "../../../../dev/testkit/session-fixture.ts";
import { createDirector } from "./director.ts";
import { useKeys } from "./use-keys.ts";

afterEach(cleanup);

test("the keys turn the scenes, also in the notes' window, but the pad keeps its arrows", () => {
  const director = { turn: vi.fn(), postpone: vi.fn() };
  const popup = Object.assign(new EventTarget(), { closed: false });
  renderHook(() => useKeys(director, vi.fn(), vi.fn(), popup));
  const pad = document.body.appendChild(document.createElement("div"));
  pad.setAttribute("role", "application");
  fireEvent.keyDown(pad, { key: "ArrowRight" });
  fireEvent.pointerDown(pad);
  expect([director.turn.mock.calls, director.postpone.mock.calls.length]).toEqual([[], 2]);
  fireEvent.keyDown(document.body, { key: "ArrowLeft" });
  popup.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
  expect(director.turn.mock.calls).toEqual([[-1], [1]]);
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
