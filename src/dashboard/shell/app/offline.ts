/** Offline support: registers the service worker, offers a new version when one is ready, and switches to it. */
import { addNotice, type UiStore } from "../../state/ui-store.ts";

const READY = "A new version of the app is available. Updating reopens the current run.";

export function offerUpdate(uiStore: UiStore, update: () => void): void {
  addNotice(uiStore, "info", READY, { label: "Update", press: update });
}

export async function keepOffline(uiStore: UiStore, update: () => void): Promise<void> {
  // Plain http has no service workers. A private window, a policy or a test may refuse or answer with nothing.
  const registration = await navigator.serviceWorker?.register("./sw.js").catch(() => undefined);
  if (registration === undefined) return;
  const offer = (): void => {
    if (registration.waiting !== null && navigator.serviceWorker.controller !== null)
      offerUpdate(uiStore, update);
  };
  const watchInstall = (): void => registration.installing?.addEventListener("statechange", offer);
  offer();
  // The browser looks for an update at each navigation, so an install may be under way by now.
  watchInstall();
  registration.addEventListener("updatefound", watchInstall);
}

/** Makes the host's version the one that a reload opens. False if it could not be installed. */
export async function activateNewest(): Promise<boolean> {
  const registration = await navigator.serviceWorker?.getRegistration().catch(() => undefined);
  if (registration?.scope !== new URL(".", location.href).href) return true;
  // Offline, a version that is already waiting will do.
  await registration.update().catch(() => undefined);
  const worker = registration.installing ?? registration.waiting;
  // Another tab has activated it already.
  if (worker === null) return true;
  while (worker.state !== "activated" && worker.state !== "redundant") {
    if (worker.state === "installed") worker.postMessage("activate");
    await new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));
  }
  return worker.state === "activated";
}
