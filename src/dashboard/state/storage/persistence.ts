/**
 * Asks the browser not to evict this site's storage, and says what it may delete.
 *
 * Invariant: only a deliberate action of the user asks, and only once in a visit, because Firefox shows a prompt.
 */

import { createStore, type StoreApi } from "zustand/vanilla";

export type Persistence = "not_asked" | "granted" | "refused" | "unsupported";

const EVICTION = "may delete saved work when space is short or after a long absence.";

export const PERSISTENCE_TEXTS: Readonly<Record<Persistence, string>> = {
  not_asked: `The browser ${EVICTION}`,
  granted: "The browser has agreed to keep saved work until you clear the site’s data.",
  refused: `The browser has refused persistent storage, so it ${EVICTION}`,
  unsupported: `The browser offers no persistent storage here, so it ${EVICTION}`,
};

export const persistenceStore: StoreApi<{ readonly status: Persistence; readonly hasAsked: boolean }> =
  createStore(() => ({
    status: "not_asked",
    hasAsked: false,
  }));

/** Plain HTTP has no `navigator.storage`. */
const isSupported = (): boolean => typeof globalThis.navigator?.storage?.persist === "function";

/** Reads what was granted on an earlier visit or in another tab. It never prompts. */
export async function readPersistence(): Promise<void> {
  if (!isSupported()) persistenceStore.setState({ status: "unsupported" });
  else if (await navigator.storage.persisted().catch(() => false))
    persistenceStore.setState({ status: "granted" });
  else if (persistenceStore.getState().status === "granted")
    persistenceStore.setState({ status: "not_asked" });
}

/** Asks even if the browser has been asked before. */
export async function requestPersistence(): Promise<void> {
  persistenceStore.setState({ hasAsked: true });
  if (!isSupported()) return persistenceStore.setState({ status: "unsupported" });
  const isGranted = await navigator.storage.persist().catch(() => false);
  persistenceStore.setState({ status: isGranted ? "granted" : "refused" });
}

/** Call when the user has chosen to save something, and never for what is saved as they type, read or play. */
export function noteDeliberateSave(): void {
  if (!persistenceStore.getState().hasAsked) void requestPersistence();
}
