// @vitest-environment happy-dom
import { act, render, screen } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { closeLabs } from "#course/labs/ui/close-labs.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { isLabRun } from "#worker/user-code.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { openLabs } from "../state/open-labs.ts";
import { EMPTY_RUN } from "../state/run-store.ts";
import { SessionProvider } from "../state/session-context.tsx";
import { INITIAL_UI } from "../state/ui-store.ts";
import { LabsSlot } from "./shell.tsx";

afterEach(() => {
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

test("the Labs screen is gone when the page takes the focus, although the lab run's bar is still loading", async () => {
  openLabs();
  let wasCovered: boolean | undefined;
  render(
    <SessionProvider session={recordingSession().subject}>
      <LabsSlot />
      <main id="page" tabIndex={-1} />
    </SessionProvider>,
  );
  await screen.findByRole("main", { name: "Labs" });
  document.getElementById("page")?.addEventListener("focus", () => {
    wasCovered = document.querySelector(".labs") !== null;
  });
  const parameters = { lab: `a.lab.ts@${"0".repeat(32)}`, code: `a.ts@${"1".repeat(32)}` };
  expect(isLabRun(parameters)).toBe(true);
  act(() => runStore.setState({ assigns: { run: { ...runFixture(), playing: false, parameters } } }));
  act(closeLabs);
  expect(wasCovered).toBe(false);
});
