/** Runs code that calls the platform's modules in the open run. Only a run without the platform gives way to the landing run. */

import { entriesOfPaste } from "#elixir/console/pasted-transcript.ts";
import { callsPlatform, PLATFORM_CODE_AT_US } from "#elixir/console/platform-code.ts";
import { untilState } from "../../state/arrival.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { pagesOf } from "../../state/navigation/index.ts";
import { isSameRunAs, type RunState } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { isLocked, setPage, setParams } from "../../state/ui-store.ts";
import { evaluateAtEnd } from "./give-input.ts";
import { findProposedVariable, runOnLandingRun } from "./landing-console.ts";

type Assigns = RunState["assigns"];

export async function runOnPlatform(session: Session, texts: readonly string[]): Promise<void> {
  const before = runStore.getState();
  const { run } = before.assigns;
  const { labs, course, playground } = uiStore.getState();
  if (run?.cluster === undefined || labs !== null || course !== null || playground !== null)
    return void (await runOnLandingRun(session, texts));
  if (isLocked(uiStore, "tools")) return;
  uiStore.setState({ consoleOpen: true, editorOpen: false });
  const shown = (await untilInRun(before, ({ console }) => console !== undefined))?.console;
  if (shown === undefined) return;
  if (!shown.hasPlatform) return void (await runOnLandingRun(session, texts));
  const variable = findProposedVariable(texts);
  if (variable !== "") setParams(uiStore, "overview", { ...uiStore.getState().params["overview"], variable });
  if (pagesOf(run).includes("overview")) setPage(uiStore, "overview");
  if (run.nowUs < PLATFORM_CODE_AT_US) {
    await session.goOn(PLATFORM_CODE_AT_US, true);
    if (!(await untilInRun(before, (now) => (now.run?.nowUs ?? 0) >= PLATFORM_CODE_AT_US))) return;
    if (run.playing) await session.transport({ kind: "play" });
  }
  await evaluateAtEnd(session, shown.nodes.find(({ status }) => status === "up")?.name ?? shown.node, texts);
}

/** Undefined if the user opens another run or closes the console first, or if the worker fails, which the page reports. */
async function untilInRun(
  before: RunState,
  holds: (assigns: Assigns) => boolean,
): Promise<Assigns | undefined> {
  const isLeft = (now: RunState): boolean => !isSameRunAs(before, now) || !uiStore.getState().consoleOpen;
  const state = await untilState(runStore, (now) => isLeft(now) || holds(now.assigns)).catch(() => null);
  return state === null || isLeft(state) ? undefined : state.assigns;
}

/** Does nothing with any other text. */
export async function runPastedCode(session: Session, pasted: string): Promise<void> {
  const entries = entriesOfPaste(pasted);
  if (callsPlatform(entries.join("\n"))) await runOnPlatform(session, entries);
}
