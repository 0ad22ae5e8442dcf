/**
 * Offline support: registers the service worker, and offers a new version when one is ready. The update happens only
 * when the user asks for it.
 *
 * Loaded some time after the first live event, so it does not slow the first load.
 */
import { addNotice, type UiStore } from "../state/ui-store.ts";

const READY = "A new version of the app is available. Updating reopens the current run.";

export async function keepOffline(uiStore: UiStore): Promise<void> {
  if (!("serviceWorker" in navigator)) return;
  const { serviceWorker } = navigator;
  // A private window, a policy or a test may refuse or answer with nothing: the page then works with network only.
  const registration = await register(serviceWorker);
  if (registration === undefined) return;
  const press = (): void => {
    // Another tab may have activated the new version already.
    if (registration.waiting === null) location.reload();
    else {
      serviceWorker.addEventListener("controllerchange", () => location.reload(), { once: true });
      registration.waiting.postMessage("activate");
    }
  };
  const offer = (): void => {
    if (registration.waiting !== null && serviceWorker.controller !== null)
      addNotice(uiStore, "info", READY, { label: "Update", press });
  };
  const watchInstall = (): void => registration.installing?.addEventListener("statechange", offer);
  offer();
  // The browser looks for an update at each navigation, so an install may be under way by now.
  watchInstall();
  registration.addEventListener("updatefound", watchInstall);
}

async function register(container: ServiceWorkerContainer): Promise<ServiceWorkerRegistration | undefined> {
  try {
    return await container.register("./sw.js", { scope: "./" });
  } catch {
    return undefined;
  }
}
