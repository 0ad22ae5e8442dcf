// A press on a playing run acts on the state at which the run stops, or says that it missed.
// @vitest-environment happy-dom
import { act, cleanup, renderHook } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { EMPTY_RUN } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { SessionContext } from "../../state/session-context.tsx";
import { useExactPress } from "./use-exact-press.ts";

afterEach(() => {
  cleanup();
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(uiStore.getInitialState(), true);
});

/** Presses a button that aims at n1. `log` gets the commands to the clock and the nodes that were hit. */
function pressWhile(playing: boolean) {
  const log: string[] = [];
  const transport = async ({ kind }: { readonly kind: string }) => void log.push(kind);
  const session = { transport, client: { transport } } as unknown as Session;
  const setPlaying = (isOn: boolean) =>
    runStore.setState({ assigns: { run: { ...runFixture(), playing: isOn, seekPercent: null } } });
  setPlaying(playing);
  const { result, rerender } = renderHook(
    ({ label, holder }) => useExactPress({ label, onPress: () => void log.push(holder) }),
    {
      initialProps: { label: "Pause the lock holder", holder: "n1" },
      wrapper: ({ children }) => <SessionContext value={session}>{children}</SessionContext>,
    },
  );
  const press = () => act(() => result.current());
  press();
  const stopWith = (label: string, holder: string) => {
    rerender({ label, holder });
    act(() => setPlaying(false));
  };
  return { log, press, stopWith };
}

test("a playing run stops, the press hits the holder of that moment once, and the run plays on", () => {
  const { log, press, stopWith } = pressWhile(true);
  press();
  expect(log).toEqual(["pause"]);
  stopWith("Pause the lock holder", "n3");
  expect([log, uiStore.getState().notices]).toEqual([["pause", "n3", "play"], []]);
});

test("a press whose button has become another one does nothing, and says so", () => {
  const { log, stopWith } = pressWhile(true);
  stopWith("Resume n1", "n1");
  expect(log).toEqual(["pause", "play"]);
  expect(uiStore.getState().notices).toMatchObject([{ text: expect.stringContaining("missed") }]);
});

test("on a paused run it acts at once, and starts the clock", () => {
  expect(pressWhile(false).log).toEqual(["n1", "play"]);
});
