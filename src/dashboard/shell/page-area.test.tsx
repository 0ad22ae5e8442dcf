// @vitest-environment happy-dom
// What stands in for the page while a link's run is replayed.

import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { WHOLE_PAGE } from "../state/display.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { applyFrame, countOpenRequest } from "../state/run-store.ts";
import { SessionProvider } from "../state/session-context.tsx";
import type { UiState } from "../state/ui-store.ts";
import { ReplayProgress } from "./page-area.tsx";

afterEach(cleanup);

function replay(ui: Partial<UiState>) {
  const session = {
    openRun: () => countOpenRequest(runStore),
    returnTo: vi.fn(),
    client: { inputs: () => [{}] },
  };
  uiStore.setState({ ...uiStore.getInitialState(), ...ui }, true);
  runStore.setState({ opened: { id: "a" }, assigns: { run: { seekPercent: 40 } } });
  render(
    <SessionProvider session={session}>
      <ReplayProgress atUs={900_000_000} />
    </SessionProvider>,
  );
  return session;
}

const startAgain = () =>
  act(async () => fireEvent.click(screen.getByRole("button", { name: "Start again" })));

test("Start again can be undone until another run is opened", async () => {
  const session = replay({ openedLink: "#/run/platform?t=900" });
  await startAgain();
  uiStore.getState().notices[0].action.press();
  expect(session.returnTo).toHaveBeenCalledWith("#/run/platform?t=900", "a");
  countOpenRequest(runStore);
  expect(uiStore.getState().notices).toEqual([]);
});

test("a journal has no link to return to", async () => {
  replay({});
  await startAgain();
  expect(uiStore.getState().notices).toEqual([]);
});

test("a link that locks its faults gets the progress without the button", () => {
  replay({ display: { ...WHOLE_PAGE, lock: ["faults"] } });
  expect(screen.getByRole("progressbar").getAttribute("value")).toBe("40");
  expect(screen.queryByRole("button")).toBeNull();
});

test("the views of the run before are dropped", () => {
  runStore.setState({ assigns: { run: {}, timeline: {}, inspector: {}, overview: {} } });
  const patch = { kind: "merge", changed: { openingAtUs: { kind: "set", value: 1 } }, gone: [] };
  applyFrame(runStore, { patches: [{ view: "run", patch }] });
  expect(Object.keys(runStore.getState().assigns)).toEqual(["run", "timeline"]);
});
