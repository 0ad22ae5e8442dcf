/** Brings back the entries that lie after the moment at which a link or a reload has opened the run. */

import { useEffect } from "react";
import type { Transport } from "#worker/protocol.ts";
import { arriveAt } from "../../state/arrival.ts";
import { runStore, uiStore, useRunState } from "../../state/hooks.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";

/** The id of the last run that was checked. */
let checkedRun: string | undefined;

/** Run may end before React has seen its run, which must then not be taken for a link's and sent back. */
export function markOpenRunAsOwn(): void {
  checkedRun = runStore.getState().opened?.id;
}

/** The console lists only what has been simulated, so the run goes to its last answer and returns. */
async function visitLastAnswer({ client, console: worker }: Session): Promise<void> {
  const { run, console: shown } = runStore.getState().assigns;
  const last = client
    .inputs()
    .findLast(({ action }) => action.kind === "console" || action.kind === "kill_process");
  if (!run || !shown || run.playing || shown.laterLines?.length || uiStore.getState().display.loop) return;
  const lastUs = Math.max(run.nowUs, last?.atUs ?? 0);
  const transport = async (command: Transport): Promise<void> => void (await client.transport(command));
  // An idle run had stopped by itself. Played, it stops again at once, and the next entry's timers resume it.
  if (lastUs === run.nowUs && !shown.isWaiting) return shown.isIdle ? transport({ kind: "play" }) : undefined;
  await arriveAt(runStore, lastUs, transport);
  await worker.stepToAnswer(last?.action.kind === "console" ? last.action.target : shown.node);
  await transport({ kind: "seek", us: run.nowUs });
}

/** `isOwnRun`: Run has opened it, and goes to its last answer anyway. */
export function useLaterEntries(isLive: boolean, isOwnRun: boolean): void {
  const session = useSession();
  const arrivedRun = useRunState(({ assigns }) =>
    isLive && assigns.console && assigns.run?.seekPercent === null ? assigns.timeline?.runId : undefined,
  );
  useEffect(() => {
    if (arrivedRun === undefined || arrivedRun === checkedRun) return;
    checkedRun = arrivedRun;
    // The page reports a worker that fails meanwhile.
    if (!isOwnRun) visitLastAnswer(session).catch(() => undefined);
  }, [session, arrivedRun, isOwnRun]);
}
