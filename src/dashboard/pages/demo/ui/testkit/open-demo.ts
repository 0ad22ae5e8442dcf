/** The demo's director on the real session and run host, with a manual clock. */

import { onTestFinished, vi } from "vitest";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { runStore, uiStore } from "../../../../state/hooks.ts";
import { type Bookmark, createDirector } from "../director.ts";
import { factsOf } from "../facts.ts";
import { SCENES } from "../scenes.ts";

export const TICK_MS = 500;

/** With one frame a tick, the run falls behind to half its speed, as on a slow machine. */
export async function openDemo(framesPerTick: number, from?: Bookmark) {
  const { session, pass, run } = await openLivePage("platform", 1_000, {
    isDrawn: false,
    // Work that takes no time gets no checkpoints, so each rewind would replay the whole run.
    msPerReading: 0.05,
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  uiStore.setState({ demoOpen: true });
  const director = createDirector(session, from);
  onTestFinished(() => {
    director.close();
    uiStore.setState({ demoOpen: false });
    vi.useRealTimers();
  });
  const tick = async () => {
    for (let frame = 0; frame < framesPerTick; frame++) await pass(TICK_MS / framesPerTick);
    await vi.advanceTimersByTimeAsync(TICK_MS);
    return [SCENES[director.progress.getState().index], factsOf(runStore.getState())] as const;
  };
  return { session, director, tick, run };
}
