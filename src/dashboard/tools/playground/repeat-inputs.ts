/** Keeps the open run's inputs with its file, and has a new run repeat those of an earlier one (worker/console/repeat.ts). */

import { createStore } from "zustand/vanilla";
import type { InputRecord } from "#worker/protocol.ts";
import { approveLines } from "../../state/approved-lines.ts";
import { untilState } from "../../state/arrival.ts";
import { runStore } from "../../state/hooks.ts";
import { liveAssigns, type RunState } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { consoleStore } from "../console/console-store.ts";
import { FIRST_NODE } from "../editor/run-elixir.ts";
import { playgroundStore, remember, rememberEntries } from "./playground-store.ts";
import { entryTextsOf, type RecordedInput, recordOf } from "./recorded-inputs.ts";

/** The run in which inputs are being repeated. */
export const repeatStore = createStore<{ readonly opened?: RunState["opened"] }>(() => ({}));

/** The open run's inputs; undefined until the worker has sent the first frame of that run. */
export function inputsOf(state: RunState): readonly InputRecord[] | undefined {
  const { timeline } = liveAssigns(state);
  return timeline?.runId === state.opened?.id ? timeline?.inputs : undefined;
}

/** The run's parameter `nodes`; undefined if it is not set. */
export function nodeCountOf({ client }: Session): number | undefined {
  const { nodes } = client.settings().parameters ?? {};
  return nodes === undefined ? undefined : Number(nodes);
}

/** Keeps the open file's record equal to the inputs of the open run. */
export function rememberInputs(session: Session): void {
  const state = runStore.getState();
  const inputs = inputsOf(state);
  if (inputs === undefined) return;
  const { entries } = playgroundStore.getState().lastRun;
  rememberEntries(
    recordOf(inputs, state.assigns.console?.reachedInputs ?? [], entries),
    nodeCountOf(session),
  );
}

/** Sends the inputs to the worker. Resolves to those that could not be repeated, or to undefined if the run did not reach the last one. */
async function giveAll(
  { client }: Session,
  inputs: readonly RecordedInput[],
  isWanted: () => boolean,
): Promise<readonly RecordedInput[] | undefined> {
  const missed: RecordedInput[] = [];
  let [count, delayUs] = [0, 0];
  while (count < inputs.length) {
    const reply = await client.repeatInputs(inputs.slice(count), delayUs);
    if (!reply.ok || !isWanted()) return undefined;
    for (const repeated of reply.value) {
      const input = inputs[count++] as RecordedInput;
      delayUs = repeated.atUs - input.atUs;
      if (repeated.whyMissed !== undefined) missed.push({ ...input, ...repeated });
    }
  }
  return missed;
}

/**
 * Repeats the previous run's inputs in the run that has just opened, and then plays it. The console offers them until all have been
 * repeated.
 */
export async function repeatEarlier(session: Session): Promise<void> {
  const [{ opened }, { openings, lastRun }] = [runStore.getState(), playgroundStore.getState()];
  const isWanted = (): boolean => {
    const now = playgroundStore.getState();
    return (
      runStore.getState().opened === opened && now.openings === openings && now.lastRun.code === lastRun.code
    );
  };
  const inputs = lastRun.earlier;
  repeatStore.setState({ opened });
  approveLines(entryTextsOf(inputs));
  const missed = await giveAll(session, inputs, isWanted);
  if (missed !== undefined) {
    const last = inputs.findLast(({ action }) => action.kind === "console");
    const node = last?.action.target ?? FIRST_NODE;
    consoleStore.setState({ node });
    await session.console.stepToAnswer(node);
    // The missed inputs are merged with the run's own by time, so this waits until the page has received the run's own.
    const count = inputs.length - missed.length;
    const isKnown = (state: RunState): boolean => !isWanted() || (inputsOf(state)?.length ?? -1) >= count;
    if (await untilState(runStore, isKnown).then(isWanted, () => false)) {
      rememberInputs(session);
      const entries = [...playgroundStore.getState().lastRun.entries, ...missed];
      remember({ entries: entries.sort((a, b) => a.atUs - b.atUs), earlier: [] });
      await session.transport({ kind: "play" });
    }
  }
  if (repeatStore.getState().opened === opened) repeatStore.setState({}, true);
}
