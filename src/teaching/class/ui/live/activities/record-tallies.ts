/** Moves revealed tallies into the journal, each exactly once, whatever a reload or a seek interrupts. */

import { isSameAction } from "../../../../../engine/world/faults/action.ts";
import { runStore } from "../../../../../web/state/hooks.ts";
import type { ActivityContext } from "../activity.ts";
import type { PredictionState } from "./prediction-rules.ts";

type Context = ActivityContext<PredictionState>;

const RETRY_MS = 500;

let recording: Promise<void> = Promise.resolve();

export function recordTallies(context: Context): Promise<void> {
  recording = recording.then(() => recordEach(context));
  return recording;
}

/** Retries what the run could not take, for as long as the class lasts. Returns how to stop. */
export function keepRecording(context: Context): () => void {
  const timer = setInterval(() => void recordTallies(context), RETRY_MS);
  return () => clearInterval(timer);
}

async function recordEach({ session: { client }, state, update }: Context): Promise<void> {
  for (const tally of state().unrecorded) {
    // Until a reloaded run is open, its inputs are not known.
    if (runStore.getState().assigns.run?.seekPercent !== null) return;
    const isRecorded = client.inputs().some(({ action }) => isSameAction(tally, action));
    if (!isRecorded && !(await client.act(tally)).ok) return;
    update((now) => ({ ...now, unrecorded: now.unrecorded.filter((other) => other !== tally) }));
  }
}
