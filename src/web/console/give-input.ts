/** Gives a console its input. A paused run moves on until the answer is there, and is then paused again. */

import { entriesOfPaste } from "../../analysis/console/pasted-transcript.ts";
import type { Action, Transport } from "../../host/protocol.ts";
import { approveLines } from "../state/approved-lines.ts";
import { arriveAt } from "../state/arrival.ts";
import { runStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { consoleStore } from "./console-store.ts";
import { addToHistory } from "./history.ts";

/** Takes an entry or a pasted transcript. False when an entry was refused, and a notice has said why. */
export function evaluate(session: Session, node: string, typed: string): Promise<boolean> {
  return giveEntries(session, node, entriesOfPaste(typed));
}

/** Gives entries in order. A rewound run returns to its end first, because a branch would leave the later entries behind. */
export async function evaluateAtEnd(
  session: Session,
  node: string,
  texts: readonly string[],
): Promise<boolean> {
  await returnToEnd(session);
  return giveEntries(session, node, texts);
}

/** Does nothing unless the run was rewound to before a line of the console. */
export async function returnToEnd(session: Session): Promise<void> {
  const { console: shown, timeline } = runStore.getState().assigns;
  if (shown?.laterLines?.length && timeline !== undefined) {
    // The page reports a worker that fails meanwhile.
    const transport = async (command: Transport): Promise<void> =>
      void (await session.client.transport(command));
    await arriveAt(runStore, timeline.frontierUs, transport).catch(() => undefined);
  }
}

async function giveEntries(session: Session, node: string, texts: readonly string[]): Promise<boolean> {
  for (const text of texts.slice(0, -1)) if (!(await session.act(entryOf(node, text)))) return false;
  const last = texts.at(-1);
  return last === undefined || give(session, entryOf(node, last));
}

/** The user's own entry, which needs no approval and joins the history. */
function entryOf(node: string, typed: string): Action {
  // UTF-8, and so a link, cannot hold half a surrogate pair.
  const text = typed.trimEnd().replace(/\p{Surrogate}/gu, "\uFFFD");
  approveLines([text]);
  addToHistory(text);
  consoleStore.setState({ node });
  return { kind: "console", target: node, text };
}

export function interrupt(session: Session, node: string): Promise<boolean> {
  return give(session, { kind: "interrupt_console", target: node });
}

async function give(session: Session, action: Action): Promise<boolean> {
  if (!(await session.act(action))) return false;
  const wasPlaying = runStore.getState().assigns.run?.playing === true;
  const mustPlay = await session.console.stepToAnswer(action.target);
  if (mustPlay.ok && mustPlay.value && !wasPlaying) await playUntilAnswered(session, action.target);
  return true;
}

/** If the user pauses or turns to something else first, playback is theirs again. */
async function playUntilAnswered(session: Session, node: string): Promise<void> {
  let hasPlayed = false;
  const { opened } = runStore.getState();
  const stop = runStore.subscribe((state) => {
    const { run, console: shown } = state.assigns;
    const isPlaying = run?.playing === true;
    if (shown?.node !== node || state.opened !== opened || (hasPlayed && !isPlaying)) return stop();
    hasPlayed = isPlaying;
    if (!isPlaying || shown.isWaiting) return;
    stop();
    void session.transport({ kind: "pause" });
  });
  await session.transport({ kind: "play" });
}
