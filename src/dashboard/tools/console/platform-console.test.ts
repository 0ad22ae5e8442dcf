// A snippet of the roadmap in the open run, on the real session and run host.
// @vitest-environment happy-dom

import { expect, test, vi } from "vitest";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { runStore, uiStore } from "../../state/hooks.ts";
import { countOpenRequest } from "../../state/run-store.ts";
import { ROADMAP_SNIPPETS } from "../playground/roadmap-code.ts";
import { runOnPlatform } from "./platform-console.ts";

/** The run is paused before the time at which a snippet is entered. */
async function startSnippet() {
  const page = await openLivePage("platform", 1_000, { isDrawn: false });
  const { session, worker } = page;
  vi.spyOn(session.console, "stepToAnswer").mockImplementation((node) => worker.host.stepToAnswer(node));
  const [act, goOn] = [vi.spyOn(session, "act"), vi.spyOn(session, "goOn")];
  const done = runOnPlatform(session, [ROADMAP_SNIPPETS.consensus.text]);
  const showConsole = async () => {
    await session.console.mount({ view: "console", params: { node: "n1", examples: false } });
    while (runStore.getState().assigns.console === undefined) await page.pass(100);
  };
  return { ...page, act, goOn, done, showConsole };
}

test("a paused run gives the snippet's result, and stays open and paused", { timeout: 120_000 }, async () => {
  const { pass, showConsole, done } = await startSnippet();
  const { opened } = runStore.getState();
  await showConsole();
  const findResult = () => runStore.getState().assigns.console.lines.find(({ kind }) => kind === "result");
  for (let frame = 0; frame < 200 && findResult() === undefined; frame++) await pass(100);
  await done;
  await pass(100);
  expect(findResult().text).toContain("outcome:");
  expect(runStore.getState().opened).toBe(opened);
  expect(runStore.getState().assigns.run.playing).toBe(false);
});

test("a snippet is dropped if its console is closed before it has loaded", async () => {
  const { showConsole, goOn, done } = await startSnippet();
  uiStore.setState({ consoleOpen: false });
  await showConsole();
  expect(goOn).not.toHaveBeenCalled();
  await done;
});

test("a snippet is dropped if another run is opened during its seek", async () => {
  const { showConsole, goOn, act, done } = await startSnippet();
  goOn.mockImplementation(async () => countOpenRequest(runStore));
  await showConsole();
  await done;
  expect(goOn).toHaveBeenCalledOnce();
  expect(act).not.toHaveBeenCalled();
});
