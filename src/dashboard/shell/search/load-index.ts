/** Fetches the full-text index, and has the service worker keep it for use offline. */
import { loadBytes } from "#worker/load-code.ts";
import { INDEX_ADDRESS, readIndex, type TextIndex } from "./text-index.ts";

/** `dashboard` is the address of the app's own page. */
export async function loadIndex(dashboard: string): Promise<TextIndex> {
  const { href } = new URL(INDEX_ADDRESS, dashboard);
  const index = await readIndex(new TextDecoder().decode(await loadBytes(href)));
  void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage({ read: [href] }));
  return index;
}
