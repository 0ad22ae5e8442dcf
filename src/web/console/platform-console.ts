/** Runs code that calls the platform's modules in the open run. Only a run without the platform gives way to the landing run. */

import { entriesOfPaste } from "../../analysis/console/pasted-transcript.ts";
import { callsPlatform, PLATFORM_CODE_AT_US } from "../../analysis/console/platform-code.ts";
import { pagesOf } from "../navigation/index.ts";
import { untilState } from "../state/arrival.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { isLocked, setPage, setParams } from "../state/ui-store.ts";
import { evaluateAtEnd } from "./give-input.ts";
import { findProposedVariable, runOnLandingRun } from "./landing-console.ts";

export async function runOnPlatform(session: Session, texts: readonly string[]): Promise<void> {
  const { run } = runStore.getState().assigns;
  const { labs, course, playground } = uiStore.getState();
  if (run?.cluster === undefined || labs !== null || course !== null || playground !== null)
    return void (await runOnLandingRun(session, texts));
  if (isLocked(uiStore, "tools")) return;
  uiStore.setState({ consoleOpen: true, editorOpen: false });
  // The page reports a worker that fails meanwhile.
  const state = await untilState(runStore, ({ assigns }) => assigns.console !== undefined).catch(() => null);
  const shown = state?.assigns.console;
  if (shown === undefined) return;
  if (!shown.hasPlatform) return void (await runOnLandingRun(session, texts));
  const variable = findProposedVariable(texts);
  if (variable !== "") setParams(uiStore, "overview", { ...uiStore.getState().params["overview"], variable });
  if (pagesOf(run).includes("overview")) setPage(uiStore, "overview");
  if (run.nowUs < PLATFORM_CODE_AT_US) {
    await session.goOn(PLATFORM_CODE_AT_US, true);
    await untilState(runStore, ({ assigns }) => (assigns.run?.nowUs ?? 0) >= PLATFORM_CODE_AT_US).catch(
      () => null,
    );
    if (run.playing) await session.transport({ kind: "play" });
  }
  await evaluateAtEnd(session, shown.nodes.find(({ status }) => status === "up")?.name ?? shown.node, texts);
}

/** Does nothing with any other text. */
export async function runPastedCode(session: Session, pasted: string): Promise<void> {
  const entries = entriesOfPaste(pasted);
  if (callsPlatform(entries.join("\n"))) await runOnPlatform(session, entries);
}
