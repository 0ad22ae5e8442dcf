/** Gives a console its input. A paused run moves on until the answer is there, and is then paused again. */

import { entriesOfPaste } from "#elixir/console/pasted-transcript.ts";
import { bindNames, callsPlatform, listFreeNames, removeFences } from "#elixir/console/platform-code.ts";
import type { Action, Transport } from "#worker/protocol.ts";
import { approveLines } from "../../state/approved-lines.ts";
import { arriveAt } from "../../state/arrival.ts";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore } from "../../state/hooks.ts";
import type { Session } from "../../state/session.ts";
import { consoleStore } from "./console-store.ts";
import { addToHistory } from "./history.ts";
import { runOnLandingRun } from "./landing-console.ts";

/** Takes an entry or a pasted transcript. False when an entry was refused, and a notice has said why. */
export function evaluate(session: Session, node: string, typed: string): Promise<boolean> {
  const texts = entriesOfPaste(typed);
  const { assigns, code } = runStore.getState();
  // A user's own scenario may define modules of the platform's names.
  const lacksPlatform = code === undefined && assigns.console?.hasPlatform !== true;
  return lacksPlatform && callsPlatform(texts.join("\n"), readEarlierEntries())
    ? runOnLandingRun(session, texts)
    : giveEntries(bindToRun(session), node, texts);
}

/** The entries that the open console has been given. */
export function readEarlierEntries(): string {
  const lines = runStore.getState().assigns.console?.lines ?? [];
  return lines.flatMap(({ kind, text }) => (kind === "entry" ? text : [])).join("\n");
}

/** Gives entries in order. A rewound run returns to its end first, because a branch would leave the later entries behind. */
export async function evaluateAtEnd(
  session: Session,
  node: string,
  texts: readonly string[],
): Promise<boolean> {
  const bound = bindToRun(session);
  await returnToEnd(bound);
  return giveEntries(bound, node, texts);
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

/** Binds those of the roadmap's variables that the console does not have yet. */
async function bindFreeNames(session: Session, node: string, text: string, earlier: string): Promise<string> {
  const free: string[] = [];
  for (const name of listFreeNames(text, earlier)) {
    const known = await session.console.completeEntry(node, name);
    if (known.ok && !known.value.choices.includes(name)) free.push(name);
  }
  return bindNames(text, free);
}

async function giveEntries(session: Session, node: string, typed: readonly string[]): Promise<boolean> {
  const waiting = (runStore.getState().assigns.console?.lines ?? []).flatMap(({ status, text }) =>
    status === "queued" || status === "running" ? text : [],
  );
  const texts: string[] = [];
  for (const text of typed) {
    const own = callsPlatform(text) ? removeFences(text) : text;
    texts.push(await bindFreeNames(session, node, own, [...waiting, ...texts].join("\n")));
  }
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
