// The notice about a long replay: when it shows, and what it offers.
// @vitest-environment happy-dom

import { expect, onTestFinished, test, vi } from "vitest";
import { WHOLE_PAGE } from "../state/display.ts";
import { countOpenRequest, createRunStore } from "../state/run-store.ts";
import { createUiStore, type UiState } from "../state/ui-store.ts";
import { withReplayNotice } from "./long-replay.ts";

async function replay(ui: Partial<UiState> = {}) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [runStore, uiStore] = [createRunStore(), createUiStore(ui)];
  const session = {
    begin: () => runStore.setState({ opened: { id: "a" } }),
    openRun: () => countOpenRequest(runStore),
    returnTo: vi.fn(),
    client: { inputs: () => [{}] },
  };
  const show = (seekPercent: number | null) =>
    runStore.setState({ assigns: { run: { seekPercent }, timeline: { runId: "a" } } });
  location.hash = "#/run/platform?t=900";
  await withReplayNotice({ session, runStore, uiStore }).begin();
  show(1);
  const actions = async () => {
    await vi.advanceTimersByTimeAsync(5_000);
    return uiStore.getState().notices.map(({ action }) => action);
  };
  return { session, show, actions };
}

test("the notice ends with the replay, and a later seek brings none", async () => {
  const { show, actions } = await replay();
  expect(await actions()).toMatchObject([{ label: "Start again" }]);
  show(null);
  show(5);
  expect(await actions()).toEqual([]);
});

test("Start again can be undone", async () => {
  const { session, actions } = await replay();
  for (const label of ["Start again", "Undo"]) {
    const offered = await actions();
    expect(offered).toMatchObject([{ label }]);
    offered[0].press();
  }
  expect(session.returnTo).toHaveBeenCalledWith("#/run/platform?t=900", "a");
});

test("a link that locks its faults gets the notice without the button", async () => {
  const { actions } = await replay({ display: { ...WHOLE_PAGE, lock: ["faults"] } });
  expect(await actions()).toEqual([undefined]);
});
