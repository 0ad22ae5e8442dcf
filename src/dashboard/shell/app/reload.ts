/**
 * Brings a reloaded tab back to the moment it showed. The address has the moment only while the run is paused, because
 * browsers limit how often it may change, so the moment is saved for this tab as the page goes away. What an address cannot
 * hold is kept by state/saved/, which starts here.
 */

import type { Client } from "#worker/client.ts";
import { prefetchCode } from "#worker/load-code.ts";
import type { RunState, RunStore } from "../../state/run-store.ts";
import { isInnerPage, randomId, setAtRisk, tabId } from "../../state/saved/tab.ts";
import type { Session } from "../../state/session.ts";
import type { ResumePoint } from "../../state/session-address.ts";
import { addNotice, type UiStore } from "../../state/ui-store.ts";
import { entryState } from "./address-bar.ts";

const STORAGE_KEY = "mabeam.resume";

interface Saved extends ResumePoint {
  /** What the address bar said; the point applies only to the same address. */
  readonly address: string;
  /** The page wrote that address itself. */
  readonly isOwn: boolean;
}

export function saveOnLeaving(resumePoint: () => ResumePoint | undefined): void {
  if (isInnerPage()) return;
  addEventListener("pagehide", () => {
    const point = resumePoint();
    try {
      sessionStorage.removeItem(STORAGE_KEY);
      if (point !== undefined)
        sessionStorage.setItem(
          STORAGE_KEY,
          JSON.stringify({ ...point, address: location.hash, isOwn: history.state !== null } satisfies Saved),
        );
    } catch {
      // Without storage, a reload opens what the address says.
    }
  });
}

/** Puts the saved moment into the address, and returns it. A link that is opened anew is left alone. */
export function restoreAfterReload(): ResumePoint | undefined {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  // The service worker reloads a broken copy by navigating to another query (tools/build/service-worker.js).
  const isRepaired = new URLSearchParams(location.search).has("updated");
  if (navigation?.type !== "reload" && navigation?.type !== "back_forward" && !isRepaired) return undefined;
  try {
    const saved = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null") as Saved | null;
    // If the page writes the address while a reload is starting, the browser loads the one before, without its state.
    const wasOvertaken = navigation?.type === "reload" && saved?.isOwn === true && history.state === null;
    if (saved === null || (saved.address !== location.hash && !wasOvertaken)) return undefined;
    history.replaceState(entryState(saved.runId), "", saved.hash);
    return saved;
  } catch {
    return undefined;
  }
}

/** Gives each run a new id, unless it comes with its saved branches. Otherwise it would overwrite them. */
export function withRunIds(client: Client): Client {
  return {
    ...client,
    open: (request, views) => client.open(request.branches ? request : { ...request, id: randomId() }, views),
  };
}

const NOT_SAVED =
  "Branches are not being saved, because a part of the app could not be loaded. They are lost when you reload or close this tab.";

/** The code that saves runs is fetched right after the first live event: by the time it is needed, a deploy may have removed it. */
export function keepRuns(session: Session, runStore: RunStore, uiStore: UiStore): void {
  tabId();
  let phase: "waiting" | "fetching" | "failed" = "waiting";
  const fetchSaver = async (): Promise<void> => {
    phase = "fetching";
    const saver = await prefetchCode(() => import("../../state/saved/saved-runs.ts"));
    if (saver === undefined) {
      phase = "failed";
      addEventListener("online", fetchSaver, { once: true });
      return guard(runStore.getState());
    }
    stop();
    saver.followRuns(session);
    setAtRisk(guard, false);
    uiStore.setState(({ saveProblem, notices }) => ({
      saveProblem: saveProblem === NOT_SAVED ? null : saveProblem,
      notices: notices.filter(({ text }) => text !== NOT_SAVED),
    }));
  };
  const guard = ({ hasBeenLive, assigns }: RunState): void => {
    const hasBranches = (assigns.timeline?.branchOrder.length ?? 0) > 1;
    setAtRisk(guard, hasBranches);
    if (phase === "waiting" && (hasBeenLive || hasBranches)) void fetchSaver();
    if (phase !== "failed" || !hasBranches || uiStore.getState().saveProblem !== null) return;
    uiStore.setState({ saveProblem: NOT_SAVED });
    addNotice(uiStore, "problem", NOT_SAVED);
  };
  const stop = runStore.subscribe(guard);
}
