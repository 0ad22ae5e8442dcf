/** Opens the Playground, whose code is fetched on first use, and tells whether it is shown. */

import { isSessionRun } from "#worker/session-file.ts";
import { runStore, uiStore, useRunState, useUi } from "../../state/hooks.ts";
import { withCode } from "../../state/retry.ts";
import type { RunState } from "../../state/run-store.ts";
import { isLocked, showPlayground } from "../../state/ui-store.ts";
import type { PlaygroundCode } from "../playground/playground-store.ts";

const hasSession = ({ code = "" }: RunState): boolean => isSessionRun({ code });

/**
 * Without code it opens the file that was open last, or else an example. Given code never replaces one of the user's files.
 *
 *     openPlayground({ fileName: "counter.exs", text, entries: ["Counter.start_link(0)"], isTrusted: true });
 */
export async function openPlayground(code?: PlaygroundCode): Promise<void> {
  if (isLocked(uiStore, "tools") || isLocked(uiStore, "scenario")) return;
  if (code === undefined) {
    const place = uiStore.getState().playground ?? (hasSession(runStore.getState()) ? null : "draft");
    return showPlayground(uiStore, place);
  }
  await withCode(
    "The Playground",
    () => import("../playground/playground-store.ts"),
    ({ openCode }) => openCode(code),
  );
}

export function useIsPlayground(): boolean {
  const isSession = useRunState(hasSession);
  return useUi(({ playground, course }) => course === null && (isSession || playground !== null));
}
