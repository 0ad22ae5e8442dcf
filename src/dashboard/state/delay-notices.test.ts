/** The question about a silent sandbox. Each call of `beat` is one second. */

import { expect, it, onTestFinished } from "vitest";
import { Watchdog } from "#worker/sandbox/watchdog.ts";
import { askAboutDelays, dismissNoticesWith } from "./delay-notices.ts";
import { addNotice, createUiStore } from "./ui-store.ts";

function setUp(count = 1) {
  const store = createUiStore();
  const causes: string[] = [];
  const watchdogs = Array.from({ length: count }, () => new Watchdog((cause) => causes.push(cause)));
  const reset = () => watchdogs.forEach((watchdog) => void watchdog.reset());
  onTestFinished(askAboutDelays(store));
  onTestFinished(reset);
  const pass = (seconds: number) => {
    for (let second = 0; second < seconds; second++) for (const one of watchdogs) one.beat("chat.ts", 15);
  };
  return { watchdogs, causes, pass, reset, notices: () => store.getState().notices };
}

it("asks at the limit, stops nothing, and goes when the sandbox answers", () => {
  const { causes, pass, reset, notices } = setUp();
  pass(14);
  expect(notices()).toEqual([]);
  pass(60);
  expect(notices()).toMatchObject([
    { tone: "info", text: "chat.ts has not answered for 15 s. This machine may be slow or busy." },
  ]);
  reset();
  expect([notices(), causes]).toEqual([[], []]);
});

it("waits twice as long each time, also in a later silence", () => {
  const { causes, pass, reset, notices } = setUp();
  pass(100);
  notices()[0].action.press();
  pass(99);
  expect(notices()).toEqual([]);
  pass(1);
  expect(notices()[0].text).toContain("200 s");
  reset();
  pass(199);
  expect([notices(), causes]).toEqual([[], []]);
});

it("asks once for several sandboxes, and stops them all without blaming the code", () => {
  const { watchdogs, causes, pass, notices } = setUp(2);
  pass(15);
  expect(notices()).toHaveLength(1);
  notices()[0].action.other.press();
  const cause =
    "Stopped after 15 s without an answer. This machine may be slow or busy: try again, and wait longer.";
  expect([notices(), causes]).toEqual([[], [cause, cause]]);
  expect(watchdogs.map(({ hasTimedOut }) => hasTimedOut)).toEqual([true, true]);
});

it("stops the sandbox two minutes after a question that nobody answers", () => {
  const { causes, pass, notices } = setUp();
  pass(134);
  expect(causes).toEqual([]);
  pass(1);
  expect([notices().length, causes.length]).toEqual([0, 1]);
});

it("dismisses the notices of a timeout, and no others", () => {
  const store = createUiStore();
  for (const text of ["No answer.", "The export failed: No answer.", "Unknown node."])
    addNotice(store, "problem", text);
  dismissNoticesWith(store, "No answer.");
  expect(store.getState().notices.map(({ text }) => text)).toEqual(["Unknown node."]);
});
