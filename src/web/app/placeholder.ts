/** Removes the skeleton in index.html once the page behind it shows the run, or the reason why it cannot. */
import type { RunStore } from "../state/run-store.ts";

export function removePlaceholderWhenLive(runStore: RunStore): void {
  const still = document.getElementById("still");
  if (still === null) return;
  const isReady = (): boolean => {
    const { connection, assigns } = runStore.getState();
    if (connection.kind !== "connecting" && connection.kind !== "live") return true;
    if (document.querySelector(".load-failure, .notice-problem .button") !== null) return true;
    const page = document.querySelector("main");
    return assigns.run !== undefined && page !== null && page.querySelector(".page-waiting") === null;
  };
  const observer = new MutationObserver(() => {
    if (!isReady()) return;
    observer.disconnect();
    still.remove();
  });
  observer.observe(document.body, { childList: true, subtree: true });
}
