/**
 * Brings a reloaded tab back to the moment it showed. The address has the moment only while the run is paused, because
 * browsers limit how often it may change, so the moment is saved for this tab as the page goes away.
 */

import type { ResumePoint } from "../state/session-address.ts";

const STORAGE_KEY = "mabeam.resume";

interface Saved extends ResumePoint {
  /** What the address bar said; the point applies only to the same address. */
  readonly address: string;
}

export function saveOnLeaving(resumePoint: () => ResumePoint | undefined): void {
  addEventListener("pagehide", () => {
    const point = resumePoint();
    try {
      sessionStorage.removeItem(STORAGE_KEY);
      if (point !== undefined)
        sessionStorage.setItem(
          STORAGE_KEY,
          JSON.stringify({ ...point, address: location.hash } satisfies Saved),
        );
    } catch {
      // Without storage, a reload opens what the address says.
    }
  });
}

/** Puts the saved moment into the address, and says whether the run was playing. A link that is opened anew is left alone. */
export function restoreAfterReload(): boolean | undefined {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (navigation?.type !== "reload" && navigation?.type !== "back_forward") return undefined;
  try {
    const saved = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null") as Saved | null;
    if (saved?.address !== location.hash) return undefined;
    history.replaceState(history.state, "", saved.hash);
    return saved.isPlaying;
  } catch {
    return undefined;
  }
}
