// A topic asks its question only while the run is the one that the gallery opens, untouched.
// @vitest-environment happy-dom
import { act, cleanup, renderHook } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { SUMMARIES } from "#catalog/summaries.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { uiStore } from "../../state/hooks.ts";
import { INITIAL_UI } from "../../state/ui-store.ts";
import { endQuestion, useQuestion } from "./page-topic.tsx";

const { question, preset } = SUMMARIES.find(({ id }) => id === "overload");

afterEach(() => {
  cleanup();
  uiStore.setState(INITIAL_UI, true);
});

function open({ given = {}, defects = [], lens = "queues" } = {}) {
  const { subject: session } = recordingSession();
  const parameters = { ...preset, ...given };
  session.client.settings = () => ({ parameters });
  uiStore.setState({ isFresh: true, lens });
  const run = { ...runFixture(), scenario: "overload", question, parameters, defects };
  return { session, ...renderHook(() => useQuestion(session, run)) };
}

test("the first use of a control ends the question", () => {
  const { result } = open();
  expect(result.current).toMatch(/^What should a consumer do/);
  act(endQuestion);
  expect(result.current).toBeUndefined();
});

test("an action from outside the topic ends it too", async () => {
  const { session, result, rerender } = open();
  await session.client.act({ kind: "crash_node", target: "n1" });
  rerender();
  expect(result.current).toBeUndefined();
});

test.each([
  ["another value than the preset's", { given: { callsPerSecond: 9 } }],
  ["a parameter beyond the preset", { given: { nodes: 3 } }],
  ["a seeded bug", { defects: ["any"] }],
  ["another page", { lens: "events" }],
])("a run with %s has no question", (_what, options) => {
  expect(open(options).result.current).toBeUndefined();
});
